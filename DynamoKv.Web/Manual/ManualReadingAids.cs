using System.Text.RegularExpressions;
using Markdig.Extensions.Tables;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace DynamoKv.Web.Manual;

/// <summary>Adds the markup that manual.css needs to keep a page readable in any window.</summary>
internal static partial class ManualReadingAids
{
    /// <summary>Code up to this length fits a phone, so it is never split, not even at an option's dashes.</summary>
    private const int MaxUnbrokenCodeLength = 24;

    /// <summary>A table cell with more characters gets a minimum width, instead of one word per line.</summary>
    private const int MaxNarrowCellLength = 50;

    /// <summary>Call this before the document is rendered.</summary>
    public static void Annotate(MarkdownDocument document)
    {
        foreach (var node in document.Descendants().ToList())
        {
            switch (node)
            {
                case HeadingBlock { Level: > 1 } heading:
                    var anchor = ManualLayout.Encode(heading.GetAttributes().Id!);
                    heading.Inline!.AppendChild(new HtmlInline(
                        $"<a class=\"anchor\" href=\"#{anchor}\" aria-label=\"Link to this section\"></a>"));
                    break;
                case CodeInline { Content.Length: <= MaxUnbrokenCodeLength }:
                    node.GetAttributes().AddClass("unbroken");
                    break;
                case TableCell { LastChild: ParagraphBlock text }
                    when text.GetPlainText().Length > MaxNarrowCellLength:
                    node.GetAttributes().AddClass("prose");
                    break;
            }
        }
    }

    /// <summary>
    /// Lets the keyboard scroll wide tables and code, and links each picture to its full size. This works on the HTML,
    /// because some pictures are written as HTML. Tags inside code are escaped, so they do not match.
    /// </summary>
    public static string FitWideContent(string html) => PictureRegex()
        .Replace(html, "<a class=\"picture\" href=\"${source}\">$0</a>")
        .Replace("<table>", "<div class=\"table\" tabindex=\"0\"><table>", StringComparison.Ordinal)
        .Replace("</table>", "</table></div>", StringComparison.Ordinal)
        .Replace("<pre>", "<pre tabindex=\"0\">", StringComparison.Ordinal);

    [GeneratedRegex("""(<picture>\s*(<source [^>]*>\s*)*)?<img [^>]*?src="(?<source>[^"]+)"[^>]*>(\s*</picture>)?""")]
    private static partial Regex PictureRegex();
}
