using System.Text.Encodings.Web;
using System.Text.Json;
using Markdig.Extensions.Tables;
using Markdig.Renderers.Html;
using Markdig.Syntax;

namespace DynamoKv.Web.Manual;

/// <summary>
/// Builds the file that search.js loads. It contains only the text of the manual's pages, so the search reveals nothing
/// that a reader could not open.
/// </summary>
internal static class ManualSearchIndex
{
    public const string Path = "search-index.json";

    // The file is never embedded in HTML, and escaping quotes and symbols would only enlarge it.
    private static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Divides a document at every heading below its title.</summary>
    public static ImmutableArray<ManualPassage> Split(MarkdownDocument document)
    {
        var passages = ImmutableArray.CreateBuilder<ManualPassage>();
        var lines = new List<string>();
        ManualHeading? current = null;
        foreach (var block in document)
        {
            if (block is HeadingBlock { Level: > 1 } heading)
            {
                passages.Add(new ManualPassage(current, [.. lines]));
                current = new ManualHeading(heading.GetAttributes().Id!, heading.GetPlainText());
                lines.Clear();
            }
            else
            {
                lines.AddRange(GetLines(block).Select(line => line.Trim()).Where(line => line.Length > 0));
            }
        }

        passages.Add(new ManualPassage(current, [.. lines]));
        return passages.ToImmutable();
    }

    /// <summary>Leaves out the table of contents, which would match most queries and answer none.</summary>
    public static byte[] Serialize(IEnumerable<ManualPage> pages) => JsonSerializer.SerializeToUtf8Bytes(
        from page in pages.OrderBy(page => page.Path, StringComparer.Ordinal)
        where page.Path != ManualPaths.Index
        from passage in page.Passages
        let address = passage.Heading is null ? page.Path : $"{page.Path}#{passage.Heading.Anchor}"
        select new Entry(address, page.Title, passage.Heading?.Text, passage.Lines),
        Json);

    private static IEnumerable<string> GetLines(Block block) => block switch
    {
        TableRow row => [string.Join(" · ", row.SelectMany(GetLines).Where(cell => cell.Length > 0))],
        ContainerBlock container => container.SelectMany(GetLines),
        CodeBlock code => code.Lines.ToString().Split('\n'),
        ParagraphBlock paragraph => [paragraph.GetPlainText()],
        _ => [],
    };

    private sealed record Entry(string Address, string Page, string? Heading, ImmutableArray<string> Lines);
}
