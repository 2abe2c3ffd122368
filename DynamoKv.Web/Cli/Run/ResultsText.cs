using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Chooses and joins the tables that 'run' prints.</summary>
internal static class ResultsText
{
    private const string TitleHeader = "Scenario";

    /// <summary>Formats every table.</summary>
    /// <param name="maxWidth">The width that the tables must fit, or null for no limit.</param>
    public static string FormatAll(RunSweeps sweeps, int? maxWidth)
    {
        var cells = RunTable.GroupByCell(sweeps.Records, sweeps);
        var reports = cells.Select(cell => (cell.Title, cell.Report));
        return FormatMetrics(cells, maxWidth)
            + PeriodTable.Format(TitleHeader, reports, maxWidth)
            + AssertionTable.Format(TitleHeader, reports, maxWidth)
            + RealRunTable.Format(cells, maxWidth)
            + FormatLatencyNote(cells)
            + AssumptionsText.Format(sweeps)
            + FormatImpact(sweeps, maxWidth);
    }

    /// <summary>Formats the assertions and the impact. A scenario without an impact table keeps its metrics.</summary>
    public static string FormatBrief(RunSweeps sweeps, int maxWidth)
    {
        var cells = RunTable.GroupByCell(sweeps.Records, sweeps);
        var withImpact = sweeps.Conclude().Select(one => one.Scenario).ToHashSet();
        CellRuns[] withoutImpact = [.. cells.Where(cell => !withImpact.Contains(cell.Runs[0].Scenario))];
        return $"{NumberText.FormatCount(sweeps.Records.Count, "run")}. Add --details to see all tables.\n"
            + (withoutImpact.Length == 0 ? "" : $"\n{FormatMetrics(withoutImpact, maxWidth)}")
            + FormatBriefAssertions(cells, maxWidth)
            + RealRunTable.Format(cells, maxWidth)
            + FormatLatencyNote(withoutImpact)
            + AssumptionsText.Format(sweeps)
            + FormatImpact(sweeps, maxWidth);
    }

    /// <summary>Returns the caveat for the latencies of these cells, or an empty string if none is needed.</summary>
    private static string FormatLatencyNote(IEnumerable<CellRuns> cells) =>
        cells.SelectMany(cell => cell.Runs).Any(run => run.Figures is { Failed: > 0 } or { Unknown: > 0 })
            ? "\nLatencies cover only successful requests, from their scheduled start.\n"
            : "";

    private static string FormatMetrics(CellRuns[] cells, int? maxWidth)
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        RunTable.Build(cells).Write(text, maxWidth);
        return text.ToString();
    }

    // The cells of a single sweep omit the scenario's name, so that the table usually fits in one piece.
    private static string FormatBriefAssertions(CellRuns[] cells, int maxWidth)
    {
        var isOneSweep = cells.Length > 1 && cells.All(cell => cell.Runs[0].Scenario == cells[0].Runs[0].Scenario);
        var reports = cells.Select(cell => (isOneSweep ? cell.Report.Label : cell.Title, cell.Report));
        return AssertionTable.Format(isOneSweep ? "Cell" : TitleHeader, reports, maxWidth);
    }

    private static string FormatImpact(RunSweeps sweeps, int? maxWidth)
    {
        var reports = sweeps.Conclude().Select(one => ImpactReport.Format(one.Scenario, one.Conclusion, maxWidth));
        var warnings =
            from sweep in sweeps.Sweeps
            from warning in ModelWarnings.Describe(sweep.Cells)
            select $"\nWarning: {(sweeps.Sweeps.Length > 1 ? $"{sweep.Scenario}: " : "")}{warning}\n";
        return string.Concat(reports.Concat(warnings));
    }
}
