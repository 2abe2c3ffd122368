using System.Collections;
using System.Reflection;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Tests.Scenarios.Generated;

/// <summary>
/// Dumps an object graph as text so that tests can compare two objects deeply. Record equality does not compare the
/// elements of collections.
/// </summary>
internal static class ObjectDumper
{
    public static string Dump(object? value) => value switch
    {
        null => "-",
        string text => $"'{text}'",
        NodeId or Key or Instant or Latency => value.ToString()!,
        NodeSelector.Several { Parts: [var only] } => Dump(only), // A single-element list is equivalent to its element.
        NodeSelector selector => selector.ToScenarioText(),
        VersionRules rules => rules.Mode.ToString(),
        // Ignore source positions and quoting.
        SweepAxis axis => $"{axis.Path}: {string.Join(", ", axis.Values.Select(YamlFlowFormatter.Format)).Replace("\"", "", StringComparison.Ordinal)}",
        byte[] bytes => Convert.ToHexString(bytes),
        ReadOnlyMemory<byte> bytes => Convert.ToHexString(bytes.Span),
        IEnumerable list when !IsDefaultImmutableArray(list) => $"[{string.Join(", ", list.Cast<object?>().Select(Dump))}]",
        IEnumerable => "[]",
        _ when value.GetType() is var type && (type.IsPrimitive || type.IsEnum || value is TimeSpan or decimal) => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        _ => $"{value.GetType().Name} {{ {string.Join(", ", DumpMembers(value))} }}",
    };

    private static IEnumerable<string> DumpMembers(object value) => value.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(property => property.GetIndexParameters().Length == 0)
        .Select(property => $"{property.Name}: {Dump(property.GetValue(value))}")
        // Tuples expose fields instead of properties.
        .Concat(value.GetType().GetFields(BindingFlags.Public | BindingFlags.Instance).Select(field => $"{field.Name}: {Dump(field.GetValue(value))}"));

    private static bool IsDefaultImmutableArray(IEnumerable list) => list.GetType().GetProperty("IsDefault")?.GetValue(list) is true;
}
