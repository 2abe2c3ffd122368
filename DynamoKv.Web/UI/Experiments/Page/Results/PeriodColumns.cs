using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>
/// Provides the values beside a chart from the periods of the impact table. The faults and their gaps share a column,
/// which shows the worst of them.
/// </summary>
internal static class PeriodColumns
{
    public static IEnumerable<RunPeriod> List(SweepCellReport row) =>
        GetPeriods(row)?.Select(GetColumn) ?? row.Timeline.Periods.Select(slice => slice.Period!.Value);

    public static string GetName(RunPeriod period) => period switch
    {
        RunPeriod.Before => ResultText.Before,
        RunPeriod.During => ResultText.During,
        RunPeriod.After => ResultText.After,
        _ => ResultText.WholeRun,
    };

    /// <summary>Returns null if the row has no such period.</summary>
    public static SliceEstimates? Find(SweepCellReport row, RunPeriod column, MetricDefinition metric) =>
        GetPeriods(row) is { } periods
            ? WorstPeriod.Find([.. periods.Where(period => GetColumn(period) == column)], metric)?.Estimates
            : row.Timeline.Find(column);

    // Stored periods can lack the lengths and samples that some metrics need.
    private static ImmutableArray<PeriodImpact>? GetPeriods(SweepCellReport row) =>
        row.Impact?.Impact?.Periods is { } periods && periods.All(one => one.Seconds is not null) ? periods : null;

    private static RunPeriod GetColumn(PeriodImpact period) =>
        period.Id.Kind == RunPeriod.Between ? RunPeriod.During : period.Id.Kind;
}
