using System.Text.RegularExpressions;
using System.Web;

namespace DynamoKv.Engine.Lessons;

/// <summary>Converts the `code` and *emphasis* in the text of a lesson or a challenge.</summary>
internal static partial class InlineMarkup
{
    public static string ToHtml(string text) => Pattern().Replace(HttpUtility.HtmlEncode(text), match =>
        match.Groups[1].Success ? $"<code>{match.Groups[1].Value}</code>" : $"<em>{match.Groups[2].Value}</em>");

    public static string ToPlainText(string text) => Pattern().Replace(text, "$1$2");

    [GeneratedRegex(@"`([^`]+)`|\*([^*]+)\*")]
    private static partial Regex Pattern();
}
