using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Exports impact tables as CSV, in the conventions of <see cref="SweepTables"/>.</summary>
internal static class ImpactCsv
{
    private static readonly ImmutableArray<Harm> Markable = ImpactColumns.All.Remove(Harm.Siblings);

    // Programs may read these by position, so new columns go at the end.
    private static readonly (string Name, Func<ImpactRow, string> Read)[] Columns =
    [
        ("during_from_s", row => SweepTables.FormatNumber(row.During?.From)),
        ("during_until_s", row => SweepTables.FormatNumber(row.During?.Until)),
        .. Markable.SelectMany(GetColumns),
        ("notes", FormatNotes),
        ("lost_puts", row => FormatLoss(row, kinds => kinds.Puts)),
        ("undone_deletes", row => FormatLoss(row, kinds => kinds.Deletes)),
        ("lost_set_additions", row => FormatLoss(row, kinds => kinds.SetAdditions)),
        .. GetColumns(Harm.Siblings),
        ("most_siblings", row =>
            row[Harm.Siblings].Value is null ? "" : SweepTables.FormatNumber(row.Impact!.MostSiblings)),
        .. ImpactColumns.OverTime.Select(GetFaultColumn),
    ];

    private static readonly (string Name, Func<ImpactRow, string> Read)[] BaselineColumns =
    [
        .. Markable.Select(GetBaselineColumn),
        ("baseline_notes", row => row.BaselineOmission ?? ""),
    ];

    /// <summary>Returns a table with one row per cell.</summary>
    public static string Format(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        var (parameters, cells) = SweepTables.ListCells(sweeps);
        var hasBaselines = sweeps.SelectMany(sweep => sweep.Cells)
            .Any(cell => cell.Impact?.Baseline is not null || cell.Impact?.BaselineOmission is not null);
        var columns = hasBaselines ? [.. Columns, .. BaselineColumns] : Columns;
        var text = new StringBuilder(
            Csv.Row("\n", ["scenario", .. parameters, "runs", .. columns.Select(column => column.Name)]));
        foreach (var (fields, cell) in cells)
        {
            if (cell.Impact is { HasWorkload: true } row)
            {
                var values = columns.Select(column => column.Read(row));
                text.Append(Csv.Row("\n", [.. fields, SweepTables.FormatNumber(cell.Runs), .. values]));
            }
        }

        return text.ToString();
    }

    private static IEnumerable<(string, Func<ImpactRow, string>)> GetColumns(Harm harm)
    {
        var metric = harm.GetMetric();
        yield return (metric.Column, row => SweepTables.FormatNumber(row[harm].Value));
        yield return ($"{metric.Column}_low", row => SweepTables.FormatNumber(row[harm].Interval?.Low));
        yield return ($"{metric.Column}_high", row => SweepTables.FormatNumber(row[harm].Interval?.High));
        if (ImpactColumns.OverTime.Contains(harm))
        {
            yield return ($"{metric.Column}_period", IfMeasured(row => TimelineTables.GetName(row[harm].Period.Kind)));
        }

        if (harm is Harm.LostWrites or Harm.StaleReads)
        {
            yield return ($"{metric.Word}_ruled_out", row => row[harm].IsRuledOut ? "true" : "false");
        }

        foreach (var cause in harm.IsFailure() ? Enum.GetValues<FailureCause>() : [])
        {
            yield return ($"{metric.Word}_{cause.GetName().Replace(' ', '_')}", IfMeasured(row =>
                SweepTables.FormatNumber(row[harm].Causes.FirstOrDefault(one => one.Cause == cause).Count)));
        }
    }

    private static (string, Func<ImpactRow, string>) GetFaultColumn(Harm harm) =>
        ($"{harm.GetMetric().Column}_fault", row => row[harm].Period.Fault ?? "");

    private static (string, Func<ImpactRow, string>) GetBaselineColumn(Harm harm) =>
        ($"{harm.GetMetric().Column}_baseline", row => SweepTables.FormatNumber(row[harm].Baseline));

    private static string FormatLoss(ImpactRow row, Func<LossKinds, long> select) =>
        row[Harm.LostWrites].Value is not null && row.Impact is { LossKinds: { } kinds } impact
            ? SweepTables.FormatNumber((double)select(kinds) / impact.Runs)
            : "";

    private static Func<ImpactRow, string> IfMeasured(Func<ImpactRow, string> read) =>
        row => row.Impact is null ? "" : read(row);

    private static string FormatNotes(ImpactRow row) => row.Impact is null
        ? ImpactRow.NotMeasured
        : string.Join("; ", row.Values.Where(value => value.Note is not null)
            .Select(value => $"{value.Harm.GetMetric().Column}: {value.Note}"));
}
