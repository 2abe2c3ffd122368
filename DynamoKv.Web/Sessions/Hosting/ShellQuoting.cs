namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Formats the arguments of commands that users copy into a shell.</summary>
public static class ShellQuoting
{
    /// <summary>Formats text as one argument for a POSIX shell.</summary>
    public static string Quote(string text)
    {
        if (text is not ("" or ['=', ..])
            && text.All(character => char.IsAsciiLetterOrDigit(character) || "-_./:,=+@%".Contains(character)))
        {
            return text;
        }

        return HasInvisible(text)
            ? $"$'{string.Concat(Encoding.UTF8.GetBytes(text).Select(EscapeByteForShell))}'"
            : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    /// <summary>Formats a path as one argument that a command cannot mistake for an option.</summary>
    public static string QuotePath(string path) => Quote(path.StartsWith('-') ? $"./{path}" : path);

    /// <summary>Returns true if text has a character that a terminal would not show as it is.</summary>
    public static bool HasInvisible(string text) => text.Any(IsInvisible);

    /// <summary>Returns true for a control character, a format character or a line separator.</summary>
    public static bool IsInvisible(char character) => char.GetUnicodeCategory(character) is UnicodeCategory.Control
        or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;

    // Octal escapes have a fixed length, so the next character cannot become part of one.
    private static string EscapeByteForShell(byte value) =>
        (char)value is >= ' ' and <= '~' and not ('\'' or '\\' or '!')
            ? ((char)value).ToString()
            : @"\" + Convert.ToString(value, 8).PadLeft(3, '0');
}
