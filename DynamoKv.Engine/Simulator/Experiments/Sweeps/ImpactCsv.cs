using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Exports impact tables as CSV, in the conventions of <see cref="SweepTables"/>.</summary>
internal static class ImpactCsv
{
    // The medians have only the last two columns.
    private static readonly ImmutableArray<Harm> OverTime = ImpactColumns.OverTime.RemoveAll(harm => harm.IsMedian());

    private static readonly ImmutableArray<Harm> Markable = [Harm.LostWrites, .. OverTime, Harm.Recovery];

    private static readonly (string Name, Func<ImpactRow, string> Read)[] Columns =
    [
        .. Markable.SelectMany(GetColumns),
        ("notes", FormatNotes),
        ("lost_puts", row => FormatLoss(row, kinds => kinds.Puts)),
        ("undone_deletes", row => FormatLoss(row, kinds => kinds.Deletes)),
        ("lost_set_additions", row => FormatLoss(row, kinds => kinds.SetAdditions)),
        .. GetColumns(Harm.Siblings),
        ("most_siblings", row =>
            row[Harm.Siblings].Value is null ? "" : SweepTables.FormatNumber(row.Impact!.MostSiblings)),
        .. OverTime.Select(GetFaultColumn),
    ];

    private static readonly (string Name, Func<ImpactRow, string> Read)[] BaselineColumns =
    [
        .. Markable.Select(GetBaselineColumn),
        ("baseline_notes", row => row.BaselineOmission ?? ""),
    ];

    private static readonly (string Name, Func<ImpactRow, string> Read)[] DetailColumns =
    [
        ("failed_writes_per_run", row => SweepTables.FormatNumber(row[Harm.FailedWrites].PerRun)),
        ("failed_reads_per_run", row => SweepTables.FormatNumber(row[Harm.FailedReads].PerRun)),
        .. OverTime.Select(GetLengthColumn),
        ("lost_writes_is_lower_bound", IfMeasured(row => row.MayHideLosses ? "true" : "false")),
        (MetricCatalog.PutP50.Column, row => SweepTables.FormatNumber(row[Harm.WriteMedian].Value)),
        (MetricCatalog.GetP50.Column, row => SweepTables.FormatNumber(row[Harm.ReadMedian].Value)),
    ];

    private static readonly (string Name, Func<ImpactRow, string> Read)[] RealRunColumns =
    [
        ("source", row => row.Source),
        ("overloaded_runs", row => row.IsReal ? SweepTables.FormatNumber(row.LeftOut.Overloaded) : ""),
        ("interrupted_runs", row => row.IsReal ? SweepTables.FormatNumber(row.LeftOut.Interrupted) : ""),
    ];

    // Programs may read columns by position, so new ones go at the end of this list.
    private static readonly (string Name, Func<ImpactRow, string> Read)[] LastColumns =
    [
        ("put_longest_wait_ms", row => FormatLongestWait(row[Harm.WriteLatency])),
        ("get_longest_wait_ms", row => FormatLongestWait(row[Harm.ReadLatency])),
        ("lowest_operations_a_second", row => SweepTables.FormatNumber(row[Harm.Throughput].Value)),
        ("earlier_operations_a_second", row => SweepTables.FormatNumber(row[Harm.Throughput].Before)),
        ("target", row => row.Target?.Text ?? ""),
        ("target_seeds_needed", row => SweepTables.FormatNumber(row.Target?.SeedsNeeded)),
        ("copied_keys", row => row.Impact is { CopiedKeysText: not null } impact
            ? SweepTables.FormatNumber((double?)impact.CopiedKeys / impact.Runs)
            : ""),
    ];

    /// <summary>Returns a table with one row per report, of which a cell with real runs has two.</summary>
    public static string Format(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        var (parameters, cells) = SweepTables.ListCells(sweeps);
        var hasBaselines = sweeps.SelectMany(sweep => sweep.Cells)
            .Any(cell => cell.Impact?.Baseline is not null || cell.Impact?.BaselineOmission is not null);
        var hasRealRuns = cells.Any(one => one.Cell.Impact is { IsReal: true });
        var columns = Columns.Concat(hasBaselines ? BaselineColumns : []).Concat(DetailColumns)
            .Concat(hasRealRuns ? RealRunColumns : []).Concat(LastColumns).ToList();
        var names = columns.Select(column => column.Name);
        var text = new StringBuilder(
            Csv.Row("\n", ["scenario", .. parameters, "runs", "during_from_s", "during_until_s", .. names]));
        var spans = sweeps.SelectMany(sweep => FormatFaultSpans(sweep.Cells));
        foreach (var ((fields, cell), span) in cells.Zip(spans))
        {
            if (cell.Impact is { HasWorkload: true } row)
            {
                var values = columns.Select(column => column.Read(row));
                text.Append(Csv.Row("\n", [.. fields, SweepTables.FormatNumber(cell.Runs), .. span, .. values]));
            }
        }

        return text.ToString();
    }

    // Each span covers the planned faults of all cells, and the cell's own faults that waited for an event.
    private static IEnumerable<string[]> FormatFaultSpans(ImmutableArray<SweepCellReport> cells)
    {
        var planned = FaultPeriod.Plan(cells.Select(cell => cell.Impact?.Cell).OfType<SweepCell>());
        foreach (var cell in cells)
        {
            var length = cell.Impact?.Impact is null ? 0 : cell.Timeline.Periods.LastOrDefault()?.Until ?? 0;
            var (during, after) = (cell.Timeline.Find(RunPeriod.During), cell.Timeline.Find(RunPeriod.After));
            var from = Math.Min(planned.From / 1e6, (during ?? after)?.From ?? length);
            var end = new[] { planned.Until / 1e6, during?.Until ?? 0, from + (planned.MinLength / 1e6) }.Max();
            var until = end > from ? Math.Min(end, length) : length;
            yield return from < length ? [SweepTables.FormatNumber(from), SweepTables.FormatNumber(until)] : ["", ""];
        }
    }

    private static IEnumerable<(string, Func<ImpactRow, string>)> GetColumns(Harm harm)
    {
        var metric = harm.GetMetric();
        yield return (metric.Column, row => SweepTables.FormatNumber(Read(row, harm).Value));
        yield return ($"{metric.Column}_low", row => SweepTables.FormatNumber(Read(row, harm).Interval?.Low));
        yield return ($"{metric.Column}_high", row => SweepTables.FormatNumber(Read(row, harm).Interval?.High));
        if (ImpactColumns.OverTime.Contains(harm))
        {
            yield return ($"{metric.Column}_period", IfMeasured(row => TimelineTables.GetName(Read(row, harm).Period.Kind)));
        }

        if (harm is Harm.LostWrites or Harm.StaleReads)
        {
            yield return ($"{metric.Word}_ruled_out", row => Read(row, harm).IsRuledOut ? "true" : "false");
        }

        foreach (var cause in harm.IsFailure() ? Enum.GetValues<FailureCause>() : [])
        {
            yield return ($"{metric.Word}_{cause.GetName().Replace(' ', '_')}", IfMeasured(row =>
                SweepTables.FormatNumber(Read(row, harm).Causes.FirstOrDefault(one => one.Cause == cause).Count)));
        }
    }

    private static (string, Func<ImpactRow, string>) GetFaultColumn(Harm harm) =>
        ($"{harm.GetMetric().Column}_fault", row => Read(row, harm).Period.Fault ?? "");

    private static (string, Func<ImpactRow, string>) GetLengthColumn(Harm harm) =>
        ($"{harm.GetMetric().Column}_period_s", row => SweepTables.FormatNumber(Read(row, harm).Seconds));

    private static (string, Func<ImpactRow, string>) GetBaselineColumn(Harm harm) =>
        ($"{harm.GetMetric().Column}_baseline", row => SweepTables.FormatNumber(Read(row, harm).Baseline));

    // The columns of a p99 keep their meaning if the table shows a longest wait instead.
    private static ImpactValue Read(ImpactRow row, Harm harm) => row[harm].LongestWait?.P99 ?? row[harm];

    private static string FormatLongestWait(ImpactValue value) =>
        SweepTables.FormatNumber(value.LongestWait is null ? null : value.Value);

    private static string FormatLoss(ImpactRow row, Func<LossKinds, long> select) =>
        row[Harm.LostWrites].Value is not null && row.Impact is { LossKinds: { } kinds } impact
            ? SweepTables.FormatNumber((double)select(kinds) / impact.Runs)
            : "";

    private static Func<ImpactRow, string> IfMeasured(Func<ImpactRow, string> read) =>
        row => row.Impact is null ? "" : read(row);

    private static string FormatNotes(ImpactRow row) => row.Impact is null
        ? ImpactRow.NotMeasured
        : string.Join("; ", ImpactColumns.All.Select(harm => Read(row, harm))
            .Where(value => value.Note is not null && !value.Harm.IsMedian() && value.Harm != Harm.Throughput)
            .Select(value => $"{value.Harm.GetMetric().Column}: {value.Note}"));
}
