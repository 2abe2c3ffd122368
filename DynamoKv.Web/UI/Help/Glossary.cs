// The glossary shown on the Help page.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;

namespace DynamoKv.Web.UI.Help;

/// <summary>A glossary term and its definition.</summary>
/// <param name="Definition">The definition, with Markdown for code and emphasis.</param>
/// <param name="PaperSections">The related Dynamo paper sections, or "-" for a project-specific term.</param>
public sealed record GlossaryEntry(string Section, string Term, string Definition, string PaperSections);

/// <summary>Loads the glossary from the embedded Markdown document.</summary>
public static partial class Glossary
{
    private const int MaxResults = 5;
    private const string ResourceName = "glossary.md";
    private static readonly Lazy<IReadOnlyList<GlossaryEntry>> LazyEntries = new(Load);

    /// <summary>All entries, in document order.</summary>
    public static IReadOnlyList<GlossaryEntry> All => LazyEntries.Value;

    /// <summary>Returns the best matches for a text. A match in the term ranks above one in a definition.</summary>
    public static IReadOnlyList<GlossaryEntry> Search(string text)
    {
        bool Matches(string field) => field.Contains(text.Trim(), StringComparison.OrdinalIgnoreCase);

        var byTerm = All.Where(entry => Matches(entry.Term)).OrderBy(entry => entry.Term.Length);
        var byDefinition = All.Where(entry => Matches(entry.Definition));
        return string.IsNullOrWhiteSpace(text) ? [] : [.. byTerm.Union(byDefinition).Take(MaxResults)];
    }

    public static IReadOnlyList<GlossaryEntry> Parse(string markdown)
    {
        var section = "";
        var entries = new List<GlossaryEntry>();
        foreach (var line in markdown.ReplaceLineEndings("\n").Split('\n'))
        {
            if (line.StartsWith("## ", StringComparison.Ordinal))
            {
                section = line[3..].Trim();
            }
            else if (TableRowPattern().Match(line) is { Success: true } row)
            {
                entries.Add(new GlossaryEntry(section, row.Groups[1].Value, row.Groups[2].Value.Replace("\\|", "|", StringComparison.Ordinal), row.Groups[3].Value));
            }
        }

        return entries;
    }

    /// <summary>Converts a definition to HTML. Only inline code and emphasis are supported.</summary>
    public static MarkupString ToHtml(string definition) => new(InlineMarkup.ToHtml(definition));

    private static IReadOnlyList<GlossaryEntry> Load()
    {
        using var stream = typeof(Glossary).Assembly.GetManifestResourceStream(ResourceName)
            ?? throw new InvalidOperationException($"The embedded resource {ResourceName} is missing.");
        using var reader = new StreamReader(stream);
        return Parse(reader.ReadToEnd());
    }

    [GeneratedRegex(@"^\| \*\*(.+?)\*\* \| (.+) \| (.+?) \|$")]
    private static partial Regex TableRowPattern();
}
