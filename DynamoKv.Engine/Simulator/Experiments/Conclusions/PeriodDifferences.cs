using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// Compares the rows in each period separately. The table shows only each row's worst period, which can be alike in
/// rows that recover very differently.
/// </summary>
internal static class PeriodDifferences
{
    /// <summary>Returns a clause on the largest difference that the table hides, or null if there is none.</summary>
    public static string? Describe(ImpactTable table, CellNames names)
    {
        var shown = RowDifference.FindAll(table).Select(difference => difference.Harm.GetP99() ?? difference.Harm);
        var harms = ImpactColumns.OverTime.RemoveAll(harm => shown.Contains(harm.GetP99() ?? harm));
        var periods = table.Rows[0].Impact!.Periods
            .Where(period => table.Rows.All(row => row.Impact!.Find(period.Id) is not null)).ToList();
        if (table.Rows.Length < 2 || periods.Count < 2)
        {
            return null;
        }

        var found = from period in periods
                    let narrowed = Narrow(table, period.Id)
                    from difference in RowDifference.FindAll(narrowed, harms, periods.Count)
                    where difference.Size >= 1
                    orderby difference.Size descending
                    select (period, narrowed, difference);
        if (found.FirstOrDefault() is not ({ } when, { } values, { } largest))
        {
            return null;
        }

        var worst = RowDifference.Rank(values, largest.Harm)[0];
        var claim = new HeadlineClaim(largest.Harm, ClaimKind.Difference, [worst]) { NamesRows = true, Best = largest.Best };
        var writer = new ClaimWriter(values, names, claim);
        return $"{DescribeTime(when)}, {writer.Subject}{writer.DescribeValue()}{writer.DescribeBest()}";
    }

    private static ImpactTable Narrow(ImpactTable table, PeriodId period) => new(
        [.. table.Rows.Select(row => new ImpactRow(row.Cell, row.Impact)
        {
            IsReal = row.IsReal,
            Values = [.. ImpactColumns.All.Select(harm => ImpactColumns.OverTime.Contains(harm)
                ? new ImpactEstimator(row.Cell.File, row.Impact!, row.IsReal).Estimate(harm, row.Impact!.Find(period))
                : row[harm])],
        })],
        table.IsComplete);

    private static string DescribeTime(PeriodImpact period)
    {
        var kind = period.Id switch
        {
            { Kind: RunPeriod.Before } => "at first",
            { HasFault: true, Fault: { } fault } => $"during the fault '{fault}'",
            { Kind: RunPeriod.During } => "at another rate",
            { Kind: RunPeriod.Between } => "between faults",
            _ => "after the last fault",
        };
        return period.Id.Piece > 1
            ? $"{kind}, from {ImpactNumbers.Format(MetricUnit.Seconds, period.Estimates.From)} of the run"
            : kind;
    }
}
