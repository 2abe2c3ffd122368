using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace DynamoKv.Web.Manual;

/// <summary>Reads Markdig's syntax tree.</summary>
internal static class MarkdownExtensions
{
    /// <summary>Returns the text of a heading or paragraph without its formatting.</summary>
    public static string GetPlainText(this LeafBlock block) =>
        string.Concat(block.Inline?.Descendants<LeafInline>().Select(GetText) ?? []);

    private static string GetText(LeafInline inline) => inline switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline code => code.Content,
        AutolinkInline link => link.Url,
        HtmlEntityInline entity => entity.Transcoded.ToString(),
        LineBreakInline => " ",
        _ => "",
    };
}
