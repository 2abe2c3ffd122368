using System.Text.RegularExpressions;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Prepares the lines of a program's output for display and for comparison.</summary>
internal static partial class ErrorLine
{
    private const int MaxLength = 300;
    private const int MaxFrames = 3;

    // Masking takes quadratic time in the worst case.
    private const int MaxComparedLength = 4096;

    /// <summary>Returns the lines that are not blank, without colors and other escape sequences.</summary>
    public static string[] Split(string text) =>
    [
        .. EscapeSequenceRegex().Replace(text, "").Split('\n', '\r')
            .Select(line => line.TrimEnd().Replace("\t", "    ", StringComparison.Ordinal))
            .Where(line => line.Length > 0),
    ];

    public static string Shorten(string line) => line.Length <= MaxLength
        ? line
        : $"{line[..(char.IsHighSurrogate(line[MaxLength - 1]) ? MaxLength - 1 : MaxLength)]}...";

    /// <summary>Masks numbers, IDs, paths, quoted text, collections and padding, which vary between runs.</summary>
    public static string RemoveValues(string line)
    {
        var masked = ValueRegex().Replace(line[..Math.Min(line.Length, MaxComparedLength)], "#");
        return ValueListRegex().Replace(PaddingRegex().Replace(masked, "$1"), "#").Trim();
    }

    /// <summary>Keeps only the first frames of each stack trace, which would otherwise displace its message.</summary>
    public static IEnumerable<string> ShortenStackTraces(IEnumerable<string> lines)
    {
        var frames = 0;
        foreach (var line in lines)
        {
            frames = FrameRegex().IsMatch(line) ? frames + 1 : 0;
            if (frames <= MaxFrames)
            {
                yield return line;
            }
        }
    }

    // An apostrophe that follows a letter starts no quotation.
    [GeneratedRegex("""
        "[^"]*"|\Bb?'[^']*'|\bb'[^']*'|\[.*\]|\{.*\}|\B([/\\][\w.~%-]+){2,}|-?\b[\w-]*\d[\w.-]*
        """)]
    private static partial Regex ValueRegex();

    [GeneratedRegex("#(,? ?#)+")]
    private static partial Regex ValueListRegex();

    [GeneratedRegex(@"([\W_])\1+")]
    private static partial Regex PaddingRegex();

    [GeneratedRegex(@"^\s+(at \S|\S.*:\d+:\d+\)?$)")]
    private static partial Regex FrameRegex();

    [GeneratedRegex(@"\e(\[[0-?]*[ -/]*[@-~]|\][^\a\e\n]*(\a|\e\\))")]
    private static partial Regex EscapeSequenceRegex();
}
