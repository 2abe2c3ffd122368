using System.Text.Unicode;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>Formats keys and values so that they cannot control a terminal, split a line or run in a shell.</summary>
internal static class DataText
{
    private const string BinaryPrefix = "base64:";

    /// <summary>Returns the text itself, or a JSON string if the text would be ambiguous on a line.</summary>
    public static string FormatLine(string text) =>
        text is "" or ['"', ..] || text != text.Trim() || ShellQuoting.HasInvisible(text) ? Quote(text) : text;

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
    public static string Quote(string text) => '"' + TerminalText.Escape(
        text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)) + '"';
}
