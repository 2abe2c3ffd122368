namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>The cells of a sweep as a table in Markdown: what was measured, beside nothing that is known from elsewhere.</summary>
internal static class CellsText
{
    private const int MostBeside = 6; // of more cells each is a row: a page is no wider

    /// <summary>How many runs came as expected, the figures of each cell, and why a cell did not come as expected.</summary>
    public static string Of(ImmutableArray<SweepCellReport> cells, ImmutableArray<ResultRow> verdicts)
    {
        var figures = cells.SelectMany(cell => cell.Figures).Select(figure => figure.Name).Distinct().ToArray();
        string[][] rows =
        [
            ["", .. cells.Select(cell => cell.Title.Length == 0 ? "Measured" : cell.Title)],
            ["Runs with the expected result", .. cells.Select(Outcome)],
            .. figures.Select(name => (string[])[CellFigure.LabelOf(name), .. cells.Select(cell => cell.Find(name)?.Text ?? "")]),
        ];
        if (cells.Length > MostBeside)
        {
            rows = [.. rows[0].Select((_, column) => rows.Select(row => row[column]).ToArray())];
        }

        var text = new StringBuilder("Ranges in parentheses are 95% confidence intervals.\n\n")
            .Append(Line(rows[0])).Append(Line(rows[0].Select(_ => "---")));
        foreach (var row in rows[1..])
        {
            text.Append(Line(row));
        }

        text.Append('\n');
        foreach (var verdict in verdicts.Where(verdict => verdict.Agrees != Agreement.Yes))
        {
            text.Append(CultureInfo.InvariantCulture, $"- {verdict.What}: {verdict.Reason}\n");
        }

        return text.Append('\n').ToString();
    }

    private static string Outcome(SweepCellReport cell) => cell.IsAsserted
        ? string.Create(CultureInfo.InvariantCulture, $"{cell.AsExpected:N0} of {cell.Runs:N0}")
        : ReportText.NothingAsserted;

    private static string Line(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |\n";
}
