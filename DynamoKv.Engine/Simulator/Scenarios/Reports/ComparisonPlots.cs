// Plots that overlay two runs on one time axis.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>A run to draw in a comparison plot.</summary>
/// <param name="Name">The label in the legend.</param>
/// <param name="Ran">The run's duration in simulated time.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlottedRun(string Name, History History, TimeSpan Ran, ImmutableArray<FaultWindow> Faults);

/// <summary>Overlays two runs and their faults on one time axis, which ends with the shorter run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ComparisonPlots
{
    public static ImmutableArray<Plot> Of(PlottedRun left, PlottedRun right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        var end = Until(left, right);
        var slots = new[] { left, right }.Select(run => (Run: run, Slots: HistoryTimeBuckets.FromHistoryBefore(end, run.History))).ToArray();
        return
        [
            CreatePlot(
                "Get latency", "Latency (ms)",
                run =>
                    [("median", run.Slots.GetLatencyQuantiles(HistoryKind.Read, 0.5)),
                        ("99th percentile", run.Slots.GetLatencyQuantiles(HistoryKind.Read, 0.99))]),
            CreatePlot(
                "Put latency", "Latency (ms)",
                run =>
                    [("median", run.Slots.GetLatencyQuantiles(HistoryKind.Write, 0.5)),
                        ("99th percentile", run.Slots.GetLatencyQuantiles(HistoryKind.Write, 0.99))]),
            CreatePlot(
                "Operations by outcome", "Operations per second",
                run =>
                    [("succeeded", run.Slots.GetRatePerSecond(HistoryOutcome.Ok)),
                        ("failed", run.Slots.GetRatePerSecond(HistoryOutcome.Fail))]),
            CreatePlot("Reads that missed an acknowledged write", "Stale reads per second", run => [("stale reads", run.Slots.GetRatePerSecond(FindStaleReads(run.Run.History)))]),
        ];

        Plot CreatePlot(string title, string y, Func<(PlottedRun Run, HistoryTimeBuckets Slots), (string What, ImmutableArray<(double X, double? Y)> Values)[]> lines) => new()
        {
            Title = title,
            XLabel = "Simulated time (s)",
            YLabel = y,
            Lines = [.. slots.SelectMany(run => lines(run).Select(line => PlotLine.Of($"{run.Run.Name}: {line.What}", line.Values)))],
            Bands = [.. slots.SelectMany(run => run.Run.Faults.Where(fault => fault.From.SinceStart < end).Select(fault =>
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

    private static HashSet<int> FindStaleReads(History history) => [.. new Staleness().Measure(history).Stale.Select(stale => stale.Read.Number)];
}
