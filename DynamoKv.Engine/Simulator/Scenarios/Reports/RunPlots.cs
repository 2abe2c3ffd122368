using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Builds a run's latency and throughput plots, with fault periods shaded.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class RunPlots
{
    /// <summary>Plots median and 99th percentile latency by each operation's intended start time.</summary>
    public static Plot Latency(RunOutcome outcome) => Latency(outcome, HistoryTimeBuckets.FromHistory(outcome.History, outcome.Ran));

    public static Plot Throughput(RunOutcome outcome) => Throughput(outcome, HistoryTimeBuckets.FromHistory(outcome.History, outcome.Ran));

    private static Plot Latency(RunOutcome outcome, HistoryTimeBuckets buckets) => new()
    {
        Title = "Client latency",
        XLabel = "Simulated time (s)",
        YLabel = "Latency (ms)",
        Bands = CreateFaultBands(outcome),
        XRange = (0, Math.Max(outcome.Ran.TotalSeconds, 1e-6)),
        Lines =
        [
            PlotLine.Of("Get, median", buckets.GetLatencyQuantiles(HistoryKind.Read, 0.5)), PlotLine.Of("Get, 99th percentile", buckets.GetLatencyQuantiles(HistoryKind.Read, 0.99)),
            PlotLine.Of("Put, median", buckets.GetLatencyQuantiles(HistoryKind.Write, 0.5)), PlotLine.Of("Put, 99th percentile", buckets.GetLatencyQuantiles(HistoryKind.Write, 0.99)),
        ],
    };

    private static Plot Throughput(RunOutcome outcome, HistoryTimeBuckets buckets) => new()
    {
        Title = "Operations by outcome",
        XLabel = "Simulated time (s)",
        YLabel = "Operations per second",
        Bands = CreateFaultBands(outcome),
        XRange = (0, Math.Max(outcome.Ran.TotalSeconds, 1e-6)),
        Lines =
        [
            PlotLine.Of("Succeeded", buckets.GetRatePerSecond(HistoryOutcome.Ok)), PlotLine.Of("Failed", buckets.GetRatePerSecond(HistoryOutcome.Fail)),
            PlotLine.Of("Unknown outcome", buckets.GetRatePerSecond(HistoryOutcome.Info)),
        ],
    };

    private static ImmutableArray<PlotBand> CreateFaultBands(RunOutcome outcome) =>
        [.. outcome.Faults.Select(fault => new PlotBand(
            fault.What, fault.From.SinceStart.TotalSeconds, fault.Until.SinceStart.TotalSeconds))];
}
