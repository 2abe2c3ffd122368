namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>Formats the measured results of a sweep's cells as a Markdown table.</summary>
internal static class SweepMarkdownTable
{
    private const int MaxCellColumns = 6; // With more cells, the table is transposed to fit the page.

    /// <summary>Formats each cell's run outcomes and metrics, followed by the reasons for unexpected results.</summary>
    public static string Format(ImmutableArray<SweepCellReport> cells, ImmutableArray<ResultRow> verdicts)
    {
        var metricNames = cells.SelectMany(cell => cell.Figures).Select(metric => metric.Name).Distinct().ToArray();
        string[][] rows =
        [
            ["", .. cells.Select(cell => cell.Title.Length == 0 ? "Measured" : cell.Label)],
            ["Runs with the expected result", .. cells.Select(FormatOutcome)],
            .. metricNames.Select(name => (string[])[CellMetric.LabelOf(name), .. cells.Select(cell => cell.Find(name)?.Text ?? "")]),
        ];
        if (cells.Length > MaxCellColumns)
        {
            rows = [.. rows[0].Select((_, column) => rows.Select(row => row[column]).ToArray())];
        }

        var text = new StringBuilder("Ranges in parentheses are 95% confidence intervals. Latencies cover successful requests.\n\n")
            .Append(FormatRow(rows[0])).Append(FormatRow(rows[0].Select(_ => "---")));
        foreach (var row in rows[1..])
        {
            text.Append(FormatRow(row));
        }

        text.Append('\n');
        foreach (var verdict in verdicts.Where(verdict => verdict.Agrees != Agreement.Yes))
        {
            text.Append(CultureInfo.InvariantCulture, $"- {MarkdownText.Escape($"{verdict.What}: {verdict.Reason}")}\n");
        }

        return text.Append('\n').ToString();
    }

    private static string FormatOutcome(SweepCellReport cell) => cell.IsAsserted
        ? string.Create(CultureInfo.InvariantCulture, $"{cell.AsExpected:N0} of {cell.Runs:N0}")
        : ReportText.NothingAsserted;

    private static string FormatRow(IEnumerable<string> cells) => $"| {string.Join(" | ", cells.Select(MarkdownText.Escape))} |\n";
}
