using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Text;

/// <summary>Formats syntax tree nodes as flow-style YAML.</summary>
internal static class YamlFlowFormatter
{
    /// <summary>Returns text that parses back to the same node.</summary>
    public static string Format(TextNode node) => node switch
    {
        TextNode.Scalar { IsQuoted: true } quoted => ScenarioValueFormatter.FormatString(quoted.Value),
        TextNode.Scalar plain => CanOmitQuotes(plain.Value) ? plain.Value : ScenarioValueFormatter.FormatString(plain.Value),
        TextNode.Sequence list => $"[{string.Join(", ", list.Items.Select(Format))}]",
        TextNode.Mapping map => $"{{ {string.Join(", ", map.Entries.Select(entry => $"{Format(entry.Name)}: {Format(entry.Value)}"))} }}",
    };

    private static bool CanOmitQuotes(string text) => text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' or '/' or '%');
}
