using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.Cli.Admin;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats run results as CSV with a row per run, or as text with a row per sweep cell.</summary>
internal static class RunTable
{
    private const string CsvHeader = "scenario,cell,seed,as_expected,done,failed,unknown,reads,stale,most_siblings,get_p50_ms,get_p99_ms,get_p999_ms,put_p50_ms,put_p99_ms,put_p999_ms,"
        + "virtual_seconds,steps,log_lines,hash,attempts";

    /// <summary>
    /// Formats one row per run in a deterministic order. The fixed columns are followed by the swept parameters, the
    /// remaining metrics, and the assertions that failed. Real runs end with <see cref="RealRunTable.CsvColumns"/>.
    /// </summary>
    public static string ToCsv(IEnumerable<RunRecord> records, RunSweeps sweeps)
    {
        var cells = GroupByCell(records, sweeps);
        ImmutableArray<SweepCellReport> reports = [.. cells.Select(cell => cell.Report)];
        var fixedColumns = CsvHeader.Split(',');
        var metrics = SweepTables.GetMetricColumns(reports).Where(one => !fixedColumns.Contains(one.Column)).ToArray();
        var verdictColumns = SweepTables.GetVerdictColumns(reports);
        var realColumns = cells.Any(cell => cell.Runs[0].Real is not null) ? RealRunTable.CsvColumns : [];
        var text = new StringBuilder(Csv.Row("\n", [
            .. fixedColumns, .. sweeps.Columns, .. metrics.Select(metric => metric.Column), .. verdictColumns,
            .. realColumns]));
        foreach (var (_, runs, report) in cells)
        {
            var values = metrics.Select(metric => (report.Find(metric.Name)?.PerSeed ?? [])
                .ToDictionary(one => one.Seed, one => (double?)one.Value)).ToArray();
            var verdicts = report.Verdicts.ToLookup(verdict => verdict.Seed);
            foreach (var run in runs)
            {
                text.Append(Csv.Row("\n", [
                    .. FormatFixedFields(run), .. sweeps.GetColumnValues(run),
                    .. values.Select(bySeed => SweepTables.FormatNumber(bySeed.GetValueOrDefault(run.Seed))),
                    .. SweepTables.ListAssertions(verdicts[run.Seed]).Take(verdictColumns.Length),
                    .. RealRunTable.FormatCsvFields(run.Real)]));
            }
        }

        return text.ToString();
    }

    private static IEnumerable<string> FormatFixedFields(RunRecord run)
    {
        var metrics = run.Figures;
        object?[] fields =
        [
            run.Scenario, run.Cell, run.Seed, FormatAsExpected(run.AsExpected), metrics.Done, metrics.Failed,
            metrics.Unknown, metrics.Reads, metrics.Stale, metrics.MostSiblings, metrics.GetP50, metrics.GetP99,
            metrics.GetP999, metrics.PutP50, metrics.PutP99, metrics.PutP999, run.VirtualSeconds, run.Steps,
            run.LogLines, run.Hash, metrics.Attempts,
        ];
        return fields.Select(field => Convert.ToString(field, CultureInfo.InvariantCulture) ?? "");
    }

    public static CellRuns[] GroupByCell(IEnumerable<RunRecord> records, RunSweeps sweeps) =>
    [
        .. sweeps.Sort(records).GroupBy(record => (record.Scenario, record.Cell)).Select(runs => new CellRuns(
            runs.Key.Cell.Length == 0 ? runs.Key.Scenario : $"{runs.Key.Scenario}: {sweeps.GetLabel(runs.First())}",
            [.. runs], sweeps.GetCell(runs))),
    ];

    /// <summary>Lists the run counts and pooled metrics of each sweep cell.</summary>
    public static TextTable Build(IEnumerable<CellRuns> cells)
    {
        var table = new TextTable(
            "Scenario", "Runs", "As expected", "Unexpected", "Unknown", "Success rate", "Stale reads (95% CI)",
            "Get p99 (ms)", "Put p99 (ms)")
        {
            AlignsValuesRight = true,
        };
        foreach (var (title, runs, report) in cells)
        {
            table.Add([.. BuildCellRow(title, runs, report)]);
        }

        return table;
    }

    private static string[] BuildCellRow(string title, RunRecord[] runs, SweepCellReport cell)
    {
        var stale = new Proportion(runs.Sum(run => (long)run.Figures.Stale), runs.Sum(run => (long)run.Figures.Reads));
        var requests = runs.Sum(run => (long)run.Figures.Done + run.Figures.Failed + run.Figures.Unknown);
        var interval = ClusteredShare.Of([.. runs.Select(run => new Proportion(run.Figures.Stale, run.Figures.Reads))]);
        return
        [
            title, FormatInteger(runs.Length), .. FormatOutcomeCounts(runs),
            requests == 0 ? "-" : FormatPercent(runs.Sum(run => (long)run.Figures.Done) / (double)requests, 2),
            stale.Trials == 0 ? "-"
                : $"{FormatPercent(stale.Share, 2)} "
                    + $"({FormatPercent(interval.Low, 2)} to {FormatPercent(interval.High, 2)})",
            FormatLatency(cell.Find("get p99, ms")), FormatLatency(cell.Find("put p99, ms")),
        ];
    }

    private static string[] FormatOutcomeCounts(RunRecord[] runs) => runs.All(run => run.AsExpected == true && run.Verdicts.Count == 0)
        ? [ReportText.NothingAsserted, "-", "-"]
        : [.. new bool?[] { true, false, null }.Select(outcome => FormatInteger(runs.Count(run => run.AsExpected == outcome)))];

    private static string FormatLatency(CellMetric? percentile) =>
        percentile?.Value?.ToString("0.0", CultureInfo.InvariantCulture) ?? percentile?.Text ?? "-";

    private static string FormatAsExpected(bool? asExpected) => asExpected switch { true => "yes", false => "no", null => "unknown" };
}
