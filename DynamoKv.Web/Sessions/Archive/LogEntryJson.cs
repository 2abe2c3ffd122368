using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// Serializes log events as JSON for the archive. Unlike the canonical log format, this format includes stored values,
/// so a run can be displayed without being simulated again. Unknown properties are ignored.
/// </summary>
internal static partial class LogEntryJson
{
    private static readonly Type[] PolymorphicBaseTypes =
    [
        typeof(TraceEvent), typeof(Message), typeof(ClientRequest), typeof(ClientResponse), typeof(NodeCommand),
        typeof(CommandAnswer), typeof(NodeEffect),
    ];

    public static JsonSerializerOptions Options { get; } = new(LiveJson.Options)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { ConfigurePolymorphism } },
        Converters = { new MembershipViewConverter() },
    };

    /// <summary>Serializes an event as one line of JSON, without a line terminator.</summary>
    public static string Serialize(LogEntry entry) => JsonSerializer.Serialize(entry, Options);

    /// <summary>Deserializes an event. Returns null if this version cannot read the line.</summary>
    public static LogEntry? TryDeserialize(string line)
    {
        try
        {
            return JsonSerializer.Deserialize<LogEntry>(line, Options) is { } entry ? RestoreEffect(entry) : null;
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Restores the effect of a fault, which 0.11.0 and earlier stored only in its description.</summary>
    public static LogEntry RestoreEffect(LogEntry entry)
    {
        if (entry.What is not WorldEvent.FaultInjected { Effect: null, LinkEffect: null } fault)
        {
            return entry;
        }

        if (fault.Link is not null)
        {
            return entry with { What = fault with { LinkEffect = ReadLinkEffect(fault.Description) } };
        }

        if (SlowFault().Match(fault.Description) is { Success: true, Groups: var words }
            && NodeId.TryParse(words["node"].Value, out var slowNode))
        {
            var effect = new NodeEffect.VariableSlowdown(slowNode, words["disk"].Success);
            return entry with { What = fault with { Effect = effect } };
        }

        if (ClockFault().Match(fault.Description) is not { Success: true, Groups: var parts }
            || !NodeId.TryParse(parts["node"].Value, out var node))
        {
            return entry;
        }

        var skew = new NodeEffect.ClockSkew(node, ReadDuration(parts), ReadNumber(parts["ppm"]));
        return entry with { What = fault with { Effect = skew } };
    }

    private static LinkEffect? ReadLinkEffect(string description)
    {
        if (LinkFault().Match(description) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        var isConstant = parts["s"].Success || parts["ms"].Success;
        return new LinkEffect(
            isConstant ? ReadDuration(parts) : null, !isConstant, ReadNumber(parts["loss"]), ReadNumber(parts["copy"]));
    }

    private static TimeSpan ReadDuration(GroupCollection parts) =>
        TimeSpan.FromMilliseconds(ReadNumber(parts["ms"]) + (ReadNumber(parts["s"]) * 1_000));

    private static double ReadNumber(Group part) =>
        double.TryParse(part.Value, CultureInfo.InvariantCulture, out var number) ? number : 0;

    [GeneratedRegex(@": delay (\{ dist: constant, value: ((?<s>\d{1,11})s|(?<ms>[\d.]{1,14})ms) \}|.+), "
        + @"loss (?<loss>\S+), duplicates (?<copy>\S+)$")]
    private static partial Regex LinkFault();

    [GeneratedRegex(@"^a wrong clock at (?<node>\S+): ((?<s>-?\d{1,11})s|(?<ms>-?[\d.]{1,14})ms)( and (?<ppm>\S+) ppm)?$")]
    private static partial Regex ClockFault();

    [GeneratedRegex(@"^a (slow node|slowdown of node|(?<disk>slow disk at)) (?<node>\S+): ")]
    private static partial Regex SlowFault();

    private static void ConfigurePolymorphism(JsonTypeInfo info)
    {
        if (!PolymorphicBaseTypes.Contains(info.Type))
        {
            return;
        }

        info.PolymorphismOptions = new JsonPolymorphismOptions { TypeDiscriminatorPropertyName = "$kind" };
        foreach (var derivedType in GetDerivedTypes(info.Type))
        {
            info.PolymorphismOptions.DerivedTypes.Add(new JsonDerivedType(derivedType, derivedType.Name));
        }
    }

    private static IEnumerable<Type> GetDerivedTypes(Type baseType) =>
        baseType.Assembly.GetTypes().Where(type => !type.IsAbstract && baseType.IsAssignableFrom(type)).OrderBy(type => type.Name, StringComparer.Ordinal);
}
