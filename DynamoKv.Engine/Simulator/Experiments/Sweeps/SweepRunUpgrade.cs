using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Reads the results of older versions, which stored different subsets of the measurements. What a run lacks stays
/// null, which means "not measured", and never becomes zero.
/// </summary>
/// <remarks>Do not write an upgraded run back to its file, because <c>merge</c> compares the stored lines.</remarks>
internal static class SweepRunUpgrade
{
    public const string Notice =
        "An older version stored some of these runs and did not measure every metric. "
        + "To get the missing values, run the scenario as a new experiment or with a new results folder.";

    private static readonly MetricDefinition[] AddedWithTimelines =
        [MetricCatalog.GetMean, MetricCatalog.PutMean, MetricCatalog.SingleVersionReads, MetricCatalog.Imbalance];

    // Runs without quantiles have a convergence time, but it was sampled only once per second and is not usable.
    private static readonly MetricDefinition[] AddedWithQuantiles =
        [MetricCatalog.ConvergenceTime, MetricCatalog.MeanVersionStaleness, MetricCatalog.MaxVersionStaleness];

    public static SweepRun Apply(SweepRun run) => run is { Impact: { } impact, Timeline: { } timeline }
        ? run with { Impact = Apply(impact, timeline) }
        : run;

    /// <summary>Gives a run without planned periods the times before, during and after all of its faults.</summary>
    public static RunImpact Apply(RunImpact impact, RunTimeline timeline) => impact.PlannedPeriods is not null
        ? impact
        : impact with
        {
            Periods = null,
            PlannedPeriods = [.. (impact.Periods ?? timeline.Periods)
                .Select(slice => new PeriodSlice(new PeriodId(slice.Period!.Value), slice))],
        };

    /// <summary>Returns true if the run lacks metrics, so that a command must print <see cref="Notice"/>.</summary>
    public static bool NeedsNotice(SweepRun run) => run.Timeline is null;

    /// <summary>Returns true if the run did not measure a metric, as opposed to having no data for it.</summary>
    /// <remarks>A run with neither quantiles nor series measured only what clients observe.</remarks>
    public static bool IsUnmeasured(SweepRun run, CellMetric metric) =>
        (run.Timeline is null && AddedWithTimelines.Any(added => added.Name == metric.Name))
        || (run.Quantiles is null && (AddedWithQuantiles.Any(added => added.Name == metric.Name)
            || AssertionMetrics.IsAssertion(metric.Name)
            || (run.Series.Count == 0 && !run.Figures.ContainsKey(metric.Name)
                && !RunCells.Figures.Contains(metric.Word))));
}
