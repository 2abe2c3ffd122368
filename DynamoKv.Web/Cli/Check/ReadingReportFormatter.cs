using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Web.Cli.Check;

/// <summary>Formats the report on how a history file was read, which 'check' prints on standard error.</summary>
internal static class ReadingReportFormatter
{
    public static string Format(string file, RecordedHistory recorded)
    {
        // Excludes initial values, which have no line in the file.
        var count = recorded.ClientHistory.Rows.Count(row => row.BeginLine > 0);
        var operations = NumberText.FormatCount(count, "operation");
        return FormatLine($"Read {file} as {recorded.FormatName}: {operations}.")
            + string.Concat(recorded.ReadingReport.Select(line => FormatLine($"  {line}")));
    }

    // The report quotes names from the file, which must not be able to send control sequences to the terminal.
    private static string FormatLine(string line) =>
        $"{string.Concat(line.Select(character => char.IsControl(character) ? '?' : character))}\n";
}
