using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Generates docs/reference/scenario-fields.md from the grammar.</summary>
internal static class ScenarioFieldReference
{
    private const string LanguagePage = "scenario-language.md";

    private const string Introduction = """
        # Scenario fields

        This page lists every field of a scenario. The [language reference](scenario-language.md) has examples, and \
        explains the [types](scenario-language.md#types). In a table, `links[].from` means the field `from` in each \
        item of `links`.

        """;

    /// <summary>The mappings that get a section, each with the range of its fields that exclude each other.</summary>
    private static readonly (string Title, (string, string)? Actions)[] Sections =
    [
        ("scenario", null), ("cluster", null), ("network", null), ("workload", null),
        ("workload.script", ("get", "delete")), ("background", null), ("faults", ("partition", "forget")), ("hunt", null),
    ];

    /// <summary>The mappings that get only an outline, because the Lab usually writes them.</summary>
    private static readonly string[] Outlines = ["by_hand", "by_hand.command"];

    public static string ToMarkdown()
    {
        var text = new StringBuilder(GrammarMarkdownWriter.JoinContinuedLines(Introduction));
        var links = Sections.Select(section => section.Title).Concat(Outlines)
            .Select(title => (title, "#" + title.Replace(".", "", StringComparison.Ordinal)))
            .Append((AssertionGrammar.Assertion.Mappings.First().Title, "#assert"))
            .Append(("hunt.max_per_kind", "../experiment/hunt.md#choose-the-faults"));
        var tables = ScenarioReference.CreateWriter(text, LanguagePage, links);
        foreach (var (title, actions) in Sections)
        {
            tables.WriteMapping(title, ScenarioReference.FindMapping(title), actions);
        }

        foreach (var title in Outlines)
        {
            tables.WriteOutline(title, ScenarioReference.FindMapping(title));
        }

        tables.WriteUnionCases(
            "assert", "[Assertions](measures.md#assertions) defines each kind.", AssertionGrammar.Assertion,
            describesKinds: false);
        tables.WriteUnionCases("Distributions", "A distribution describes a latency.", LatencyGrammar.Latency);
        return text.ToString();
    }
}
