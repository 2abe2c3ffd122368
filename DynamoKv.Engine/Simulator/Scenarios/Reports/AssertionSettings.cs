using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Exports assertion settings as name/value pairs, so that checking a run needs no YAML parser.</summary>
internal static class AssertionSettings
{
    private static readonly string[] CommonFields = ["id", "kind", "expect"];

    /// <summary>Returns each assertion's non-default settings in file order, except id, kind and expect.</summary>
    public static ImmutableArray<ImmutableSortedDictionary<string, string>> Of(ScenarioFile file) =>
        YamlText.Parse(ScenarioWriter.Write(file)) is TextNode.Mapping root
            && root.Find("assert") is TextNode.Sequence list
            ? [.. list.Items.OfType<TextNode.Mapping>().Select(ExtractSettings)]
            : [];

    private static ImmutableSortedDictionary<string, string> ExtractSettings(TextNode.Mapping assertion) => assertion.Entries
        .Select(entry => (Word: YamlFlowFormatter.Format(entry.Name), entry.Value)).Where(entry => !CommonFields.Contains(entry.Word))
        .ToImmutableSortedDictionary(entry => entry.Word, entry => entry.Value is TextNode.Scalar { } scalar ? scalar.Value : YamlFlowFormatter.Format(entry.Value), StringComparer.Ordinal);
}
