using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Exports the timelines of sweeps as CSV, in the conventions of <see cref="SweepTables"/>.</summary>
internal static class TimelineTables
{
    /// <summary>Returns a table with one row per cell and time interval.</summary>
    public static string FormatIntervals(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps) =>
        Format(sweeps, isByPeriod: false);

    /// <summary>Returns a table with one row per cell and period.</summary>
    public static string FormatPeriods(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps) =>
        Format(sweeps, isByPeriod: true);

    public static string GetName(RunPeriod period) => period.ToString().ToLowerInvariant();

    private static string Format(
        IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps, bool isByPeriod)
    {
        var (parameters, cells) = SweepTables.ListCells(sweeps);
        var text = new StringBuilder(Csv.Row("\n", [
            "scenario", .. parameters, .. isByPeriod ? ["period"] : Array.Empty<string>(), "from_s", "until_s", "runs",
            "operations", .. MetricCatalog.OverTime.SelectMany(metric => SweepTables.GetColumnsWithInterval(metric.Column))]));
        foreach (var (fields, cell) in cells)
        {
            foreach (var slice in isByPeriod ? cell.Timeline.Periods : cell.Timeline.Intervals)
            {
                double?[] numbers =
                [
                    slice.From, slice.Until, slice.Runs, slice.Operations,
                    .. slice.Values.SelectMany(one => new[] { one?.Value, one?.Interval?.Low, one?.Interval?.High }),
                ];
                text.Append(Csv.Row("\n", [
                    .. fields, .. slice.Period is { } period ? [GetName(period)] : Array.Empty<string>(),
                    .. numbers.Select(SweepTables.FormatNumber)]));
            }
        }

        return text.ToString();
    }
}
