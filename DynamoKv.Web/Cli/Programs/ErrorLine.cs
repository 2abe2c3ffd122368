using System.Text.RegularExpressions;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Finds the line of a program's output that says why the program failed.</summary>
/// <remarks>
/// That is normally the last line. Runtimes and test runners follow it with stack frames and summaries, which are the
/// same for every failure.
/// </remarks>
internal static partial class ErrorLine
{
    private const int MaxLength = 300;

    /// <summary>Returns null if the program printed nothing.</summary>
    public static string? Find(string output, string errors)
    {
        var outputLines = Split(output);
        var line = FindInTestReport(outputLines) ?? FindLast(Split(errors)) ?? FindLast(outputLines);
        return line?.Trim() is { } text ? Shorten(text) : null;
    }

    /// <summary>Masks numbers, IDs, quoted text and collections, which vary between runs with the same bug.</summary>
    public static string RemoveValues(string line) => ValueListRegex().Replace(ValueRegex().Replace(line, "#"), "#");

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

    // pytest starts each line of an error with "E", and dotnet test puts a heading above it.
    private static string? FindInTestReport(string[] lines)
    {
        for (var index = lines.Length - 1; index > 0; index--)
        {
            if (IsPytestError(lines[index]) && !IsPytestError(lines[index - 1]))
            {
                return lines[index][1..];
            }

            if (lines[index - 1].Trim() == "Error Message:")
            {
                return lines[index];
            }
        }

        return null;

        static bool IsPytestError(string line) => line == "E" || line.StartsWith("E   ", StringComparison.Ordinal);
    }

    private static string? FindLast(string[] lines) => lines switch
    {
        [] => null,
        [.., var last] when !TrailerRegex().IsMatch(last) => last,
        _ => lines.LastOrDefault(ExceptionRegex().IsMatch)
            ?? lines.LastOrDefault(line => !TrailerRegex().IsMatch(line))
            ?? lines[^1],
    };

    [GeneratedRegex(@"^(\s|\W*$|[-+?#ℹ] |Node\.js v|FAIL|Ran \d+ test|exit status|note: run with|npm |make\S*: )")]
    private static partial Regex TrailerRegex();

    [GeneratedRegex(@"^\s*(Unhandled exception\. |panic: |error: |[\w.$]*(Error|Exception)( \[\w+\])?(: |$))")]
    private static partial Regex ExceptionRegex();

    // An apostrophe that follows a letter starts no quotation.
    [GeneratedRegex("""
        "[^"]*"|\Bb?'[^']*'|\bb'[^']*'|\[.*\]|\{.*\}|-?\b[\w-]*\d[\w.-]*
        """)]
    private static partial Regex ValueRegex();

    [GeneratedRegex("#(,? ?#)+")]
    private static partial Regex ValueListRegex();

    [GeneratedRegex(@"\e(\[[0-?]*[ -/]*[@-~]|\][^\a\e\n]*(\a|\e\\))")]
    private static partial Regex EscapeSequenceRegex();
}
