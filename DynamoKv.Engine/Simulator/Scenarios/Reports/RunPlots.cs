using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Builds a run's latency and throughput plots, with fault periods shaded.</summary>
internal static class RunPlots
{
    /// <summary>Plots median and 99th percentile latency by each operation's intended start time.</summary>
    public static Plot Latency(RunOutcome outcome) => Latency(outcome, new MetricLines(outcome.History, outcome.Ran));

    public static Plot Throughput(RunOutcome outcome) =>
        Throughput(outcome, new MetricLines(outcome.History, outcome.Ran));

    private static Plot Latency(RunOutcome outcome, MetricLines lines) => new()
    {
        Title = "Client latency",
        XLabel = "Simulated time (s)",
        YLabel = "Latency (ms)",
        Bands = CreateFaultBands(outcome),
        XRange = (0, Math.Max(outcome.Ran.TotalSeconds, 1e-6)),
        Lines =
        [
            lines.Create("Get, median", MetricCatalog.GetP50),
            lines.Create("Get, 99th percentile", MetricCatalog.GetP99),
            lines.Create("Put, median", MetricCatalog.PutP50),
            lines.Create("Put, 99th percentile", MetricCatalog.PutP99),
        ],
    };

    private static Plot Throughput(RunOutcome outcome, MetricLines lines) => new()
    {
        Title = "Operations by outcome",
        XLabel = "Simulated time (s)",
        YLabel = "Operations per second",
        Bands = CreateFaultBands(outcome),
        XRange = (0, Math.Max(outcome.Ran.TotalSeconds, 1e-6)),
        Lines =
        [
            lines.Create("Succeeded", MetricCatalog.Throughput),
            lines.Create("Failed", MetricCatalog.FailedPerSecond),
            lines.Create("Unknown outcome", MetricCatalog.UnknownPerSecond),
        ],
    };

    private static ImmutableArray<PlotBand> CreateFaultBands(RunOutcome outcome) =>
        [.. outcome.Faults.Select(fault => new PlotBand(
            fault.What, fault.From.SinceStart.TotalSeconds, fault.Until.SinceStart.TotalSeconds))];
}
