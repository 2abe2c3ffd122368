using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>A pooled value with the value of each seed, so that it can be compared with another one in pairs.</summary>
/// <param name="Line">The index of the cell.</param>
internal sealed record SeedEstimate(int Line, double Value, ImmutableArray<(ulong Seed, double Value)> PerSeed)
{
    /// <summary>Returns a cell's value in one period, or null if it has too few samples.</summary>
    public static SeedEstimate? Create(int line, CellResults cell, MetricDefinition metric, RunPeriod period) =>
        cell.Report.Timeline.Find(period)?[metric] is not { } pooled ? null : new(line, pooled.Value,
        [
            .. from run in cell.Runs
               let slice = run.Run.Timeline!.Periods.FirstOrDefault(slice => slice.Period == period)
               let value = slice is null ? null : metric.Measure(slice)
               where value is not null
               select (run.Seed, value.Value),
        ]);

    /// <summary>Returns a cell's value for the whole run, or null if it has none.</summary>
    public static SeedEstimate? Create(int line, SweepCellReport cell, string word) =>
        cell.Figures.FirstOrDefault(metric => metric.Word == word) is { Value: { } value } found ? new(line, value, found.PerSeed) : null;

    /// <summary>
    /// Returns true if the paired confidence interval excludes zero, on the side that the pooled values suggest.
    /// </summary>
    public bool DiffersFrom(SeedEstimate other) =>
        PairedComparison.Of("", other.PerSeed, PerSeed) is { IsApart: true } paired
        && Math.Sign(paired.Difference) == Math.Sign(Value - other.Value);
}
