using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Exports impact tables as CSV, in the conventions of <see cref="SweepTables"/>.</summary>
internal static class ImpactCsv
{
    private static readonly (string Name, Func<ImpactRow, string> Read)[] Columns =
    [
        ("during_from_s", row => SweepTables.FormatNumber(row.During?.From)),
        ("during_until_s", row => SweepTables.FormatNumber(row.During?.Until)),
        .. ImpactColumns.All.SelectMany(GetColumns),
        ("notes", FormatNotes),
    ];

    /// <summary>Returns a table with one row per cell.</summary>
    public static string Format(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        var (parameters, cells) = SweepTables.ListCells(sweeps);
        var text = new StringBuilder(
            Csv.Row("\n", ["scenario", .. parameters, "runs", .. Columns.Select(column => column.Name)]));
        foreach (var (fields, cell) in cells)
        {
            if (cell.Impact is { HasWorkload: true } row)
            {
                var values = Columns.Select(column => column.Read(row));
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
            yield return ($"{metric.Column}_period", IfMeasured(row => TimelineTables.GetName(row[harm].Period)));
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

    private static Func<ImpactRow, string> IfMeasured(Func<ImpactRow, string> read) =>
        row => row.Impact is null ? "" : read(row);

    private static string FormatNotes(ImpactRow row) => row.Impact is null
        ? ImpactRow.NotMeasured
        : string.Join("; ", row.Values.Where(value => value.Note is not null)
            .Select(value => $"{value.Harm.GetMetric().Column}: {value.Note}"));
}
