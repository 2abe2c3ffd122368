using System.Text.RegularExpressions;
using System.Web;

namespace DynamoKv.Engine.Lessons;

/// <summary>Converts the `code` and *emphasis* in the text of a lesson or a challenge.</summary>
internal static partial class InlineMarkup
{
    /// <summary>Matches code in group 1, or emphasis in group 2.</summary>
    /// <remarks>Emphasis cannot start or end with a space. An asterisk between letters or digits is text.</remarks>
    public const string SpanPattern = $@"`([^`]+)`|{Delimiter}(?!\s)((?:[^*]|{InnerAsterisk})+)(?<!\s){Delimiter}";

    private const string InnerAsterisk = @"(?<=[\p{L}\p{N}])\*(?=[\p{L}\p{N}])";
    private const string Delimiter = $@"(?!{InnerAsterisk})\*";

    public static string ToHtml(string text) => Pattern().Replace(HttpUtility.HtmlEncode(text), match =>
        match.Groups[1].Success ? $"<code>{match.Groups[1].Value}</code>" : $"<em>{match.Groups[2].Value}</em>");

    public static string ToPlainText(string text) => Pattern().Replace(text, "$1$2");

    [GeneratedRegex(SpanPattern)]
    private static partial Regex Pattern();
}
