using System.Text.RegularExpressions;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Web.Cli.Help;

/// <summary>Lays out help text, which consists of paragraphs and of indented rows with one or two columns.</summary>
internal static partial class HelpLayout
{
    /// <summary>Formats a heading and its rows. The second column starts after the longest term.</summary>
    /// <param name="termWidth">The width of the first column, which aligns the rows of several lists.</param>
    public static string FormatList(string heading, IEnumerable<(string Term, string? Text)> rows, int termWidth) =>
        string.Join('\n', rows.Select(row => $"  {row.Term.PadRight(termWidth)}  {row.Text}").Prepend($"{heading}:"));

    /// <summary>Breaks the lines of a text again for a width. A row wraps within its last column.</summary>
    public static string Fit(string text, int width) =>
        string.Join(Environment.NewLine, JoinContinuedLines(text).SelectMany(line => Wrap(line, width)));

    private static List<string> JoinContinuedLines(string text)
    {
        List<string> lines = [];
        foreach (var line in text.ReplaceLineEndings("\n").Split('\n'))
        {
            if (lines is [.., var previous] && Continues(previous, line))
            {
                lines[^1] = $"{previous} {line.TrimStart()}";
            }
            else
            {
                lines.Add(line);
            }
        }

        return lines;
    }

    private static bool Continues(string previous, string line) => (previous, line) switch
    {
        ("", _) or (_, "") => false,
        ([not ' ', ..], _) => line[0] != ' ', // A paragraph continues, but a heading ends before its rows.
        _ => previous.EndsWith(',') || GetIndent(line) > GetIndent(previous),
    };

    private static int GetIndent(string line) => line.Length - line.TrimStart(' ').Length;

    private static IEnumerable<string> Wrap(string line, int width)
    {
        var start = LastColumnPrefixRegex().Match(line).Length;
        return TextWrapper.Wrap(line[start..], width - start).Split('\n')
            .Select((part, index) => (index == 0 ? line[..start] : new string(' ', start)) + part);
    }

    // An indented term that is followed by a gap, or else only the indentation.
    [GeneratedRegex(@"^(?: +\S.*? {2,}| *)")]
    private static partial Regex LastColumnPrefixRegex();
}
