// Plots that overlay two runs on one time axis.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>A run to draw in a comparison plot.</summary>
/// <param name="Name">The label in the legend.</param>
/// <param name="Ran">The run's duration in simulated time.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlottedRun(string Name, History History, TimeSpan Ran, ImmutableArray<FaultWindow> Faults);

/// <summary>Overlays two runs and their faults on one time axis, which ends with the shorter run.</summary>
internal static class ComparisonPlots
{
    public static ImmutableArray<Plot> Of(PlottedRun left, PlottedRun right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        var end = Until(left, right);
        var runs = new[] { left, right }.Select(run => (Run: run, Lines: new MetricLines(run.History, end))).ToArray();
        return
        [
            CreatePlot(
                "Get latency", "Latency (ms)",
                ("median", MetricCatalog.GetP50), ("99th percentile", MetricCatalog.GetP99)),
            CreatePlot(
                "Put latency", "Latency (ms)",
                ("median", MetricCatalog.PutP50), ("99th percentile", MetricCatalog.PutP99)),
            CreatePlot(
                "Operations by outcome", "Operations per second",
                ("succeeded", MetricCatalog.Throughput), ("failed or unknown", MetricCatalog.UnsuccessfulPerSecond)),
            CreatePlot(
                "Reads that missed an acknowledged write", "Stale reads per second",
                ("stale reads", MetricCatalog.StaleReadsPerSecond)),
        ];

        Plot CreatePlot(string title, string y, params (string Name, MetricDefinition Metric)[] lines) => new()
        {
            Title = title,
            XLabel = "Simulated time (s)",
            YLabel = y,
            Lines = [.. runs.SelectMany(run =>
                lines.Select(line => run.Lines.Create($"{run.Run.Name}: {line.Name}", line.Metric)))],
            Bands = [.. runs.SelectMany(run => run.Run.Faults.Where(fault => fault.From.SinceStart < end).Select(fault =>
                new PlotBand(
                    $"{run.Run.Name}: {fault.What}",
                    fault.From.SinceStart.TotalSeconds, Math.Min(fault.Until.SinceStart.TotalSeconds, end.TotalSeconds))))],
            XRange = (0, Math.Max(1e-6, end.TotalSeconds)),
        };
    }

    /// <summary>Returns the end of the time axis: the shorter run's duration, ignoring empty runs.</summary>
    public static TimeSpan Until(PlottedRun left, PlottedRun right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        PlottedRun[] both = [left, right];
        return both.Where(run => !run.History.Rows.IsEmpty).Select(run => run.Ran).DefaultIfEmpty(both.Max(run => run.Ran)).Min();
    }
}
