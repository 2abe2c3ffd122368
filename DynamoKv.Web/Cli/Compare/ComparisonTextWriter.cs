using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>Prints a comparison for a terminal, with the summary and the conclusion last.</summary>
internal static class ComparisonTextWriter
{
    public static void Write(ComparisonReport report, TextWriter output)
    {
        foreach (var comparison in report.Comparisons)
        {
            WriteLines(
                [ComparisonReport.GetName(comparison.Left), .. comparison.Warnings.Select(text => $"Warning: {text}")],
                output);
            if (!comparison.Assertions.IsEmpty)
            {
                WriteTable(ComparisonReport.GetVerdictTable(comparison), output);
            }

            WriteTable(ComparisonReport.GetMetricTable(comparison), output);
            WriteLines([comparison.IntervalNote], output);
            WriteLines(ComparisonReport.DescribeFirstDisagreement(comparison), output);
        }

        if (report.Comparisons.Length > 1)
        {
            output.WriteLine(report.SummaryCaption);
            WriteTable(report.SummaryTable, output);
        }

        if (!report.Notes.IsEmpty)
        {
            WriteLines(report.Notes, output);
        }

        output.WriteLine(report.Conclusion);
    }

    // Keys and values come from files, and must not inject terminal escape sequences.
    private static void WriteLines(IEnumerable<string> lines, TextWriter output)
    {
        foreach (var line in lines)
        {
            output.WriteLine(string.Concat(line.Select(letter => char.IsControl(letter) ? '?' : letter)));
        }

        output.WriteLine();
    }

    private static void WriteTable(string[][] rows, TextWriter output)
    {
        var table = new TextTable(rows[0]);
        foreach (var row in rows.Skip(1))
        {
            table.Add([.. row]);
        }

        table.Write(output);
        output.WriteLine();
    }
}
