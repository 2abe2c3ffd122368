using System.Text.Unicode;

namespace DynamoKv.Web.Cli.Data;

/// <summary>Formats keys and values so that they cannot control a terminal, split a line or run in a shell.</summary>
internal static class DataText
{
    private const string BinaryPrefix = "base64:";

    /// <summary>Returns the text itself, or a JSON string if the text would be ambiguous on a line.</summary>
    public static string FormatLine(string text) =>
        text is "" or ['"', ..] || text != text.Trim() || HasInvisible(text) ? Quote(text) : text;

    /// <summary>Formats a value as one line. A value that is not UTF-8 is shown in base64, after a prefix.</summary>
    public static string FormatLine(BinaryData value) => !Utf8.IsValid(value)
        ? BinaryPrefix + Convert.ToBase64String(value)
        : value.ToString() is var text && text.StartsWith(BinaryPrefix, StringComparison.Ordinal)
            ? Quote(text)
            : FormatLine(text);

    /// <summary>Returns true if a value is UTF-8 whose only control characters are tabs and line breaks.</summary>
    public static bool IsSafeForTerminal(BinaryData value) => Utf8.IsValid(value) && !value.ToString()
        .Replace("\r\n", "\n", StringComparison.Ordinal)
        .Any(character => char.IsControl(character) && character is not ('\n' or '\t'));

    /// <summary>Formats text as a JSON string.</summary>
    public static string Quote(string text) => '"' + EscapeInvisible(
        text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)) + '"';

    /// <summary>Replaces control characters and other invisible characters with JSON escape sequences.</summary>
    public static string EscapeInvisible(string text) => !HasInvisible(text)
        ? text
        : string.Concat(text.Select(character => character switch
        {
            '\n' => @"\n",
            '\r' => @"\r",
            '\t' => @"\t",
            _ when IsInvisible(character) => $@"\u{(int)character:x4}",
            _ => character.ToString(),
        }));

    /// <summary>Formats text as one argument for a POSIX shell.</summary>
    public static string QuoteForShell(string text)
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

    // Octal escapes have a fixed length, so the next character cannot become part of one.
    private static string EscapeByteForShell(byte value) =>
        (char)value is >= ' ' and <= '~' and not ('\'' or '\\' or '!')
            ? ((char)value).ToString()
            : @"\" + Convert.ToString(value, 8).PadLeft(3, '0');

    private static bool HasInvisible(string text) => text.Any(IsInvisible);

    private static bool IsInvisible(char character) => char.GetUnicodeCategory(character) is UnicodeCategory.Control
        or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
}
