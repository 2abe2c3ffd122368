namespace DynamoKv.Engine.Texts;

/// <summary>Escapes text for a Markdown paragraph, heading or table cell, so that a viewer shows it as typed.</summary>
internal static class MarkdownText
{
    private const string SpecialCharacters = @"\`*_[]<>&|#~$";

    /// <summary>Escapes inline markup. Line breaks become spaces, so that the text cannot start a block.</summary>
    public static string Escape(string text)
    {
        var line = text.ReplaceLineEndings(" ");
        var escaped = new StringBuilder(line.Length);
        for (var index = 0; index < line.Length; index++)
        {
            var isMarkup = SpecialCharacters.Contains(line[index], StringComparison.Ordinal) && !IsInsideName(line, index);
            escaped.Append(isMarkup ? "\\" : "").Append(line[index]);
        }

        return escaped.ToString();
    }

    // An underscore inside a word is never markup, and field names are easier to read without backslashes.
    private static bool IsInsideName(string line, int index) => line[index] == '_' && index > 0 && index < line.Length - 1
        && char.IsLetterOrDigit(line[index - 1]) && char.IsLetterOrDigit(line[index + 1]);
}
