using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Plots two runs for the comparison page, with one plot per metric and one line per run.</summary>
internal sealed class ComparisonCharts
{
    private const int MinIntervals = 5;
    private const int RequestsPerInterval = 20; // With fewer requests, a rate is mostly noise.

    private readonly (PlottedRun Run, MetricLines Lines)[] _runs;
    private readonly Plot _frame;

    public ComparisonCharts(PlottedRun left, PlottedRun right)
    {
        var end = ComparisonPlots.Until(left, right);
        PlottedRun[] runs = [left, right];
        var requests = runs.Max(run => run.History.Operations.Count(one => one.IntendedAt.SinceStart < end));
        var count = Math.Clamp(requests / RequestsPerInterval, MinIntervals, TimelineGrid.MinIntervals);
        _runs = [.. runs.Select(run => (run, new MetricLines(run.History, end, count)))];
        _frame = new Plot
        {
            Title = "",
            XLabel = "Time (s)",
            XUnit = "s",
            YLabel = "",
            Lines = [],
            XRange = (0, Math.Max(1e-6, end.TotalSeconds)),
            Bands = [.. ListFaults(runs, end)],
        };

        var (successful, stale) = (CreatePlot(MetricCatalog.SuccessRate), CreatePlot(MetricCatalog.StaleReads));
        Plot[] latencies =
        [
            CreatePlot(MetricCatalog.PutP99), CreatePlot(MetricCatalog.PutP50),
            CreatePlot(MetricCatalog.GetP99), CreatePlot(MetricCatalog.GetP50),
        ];
        All =
        [
            successful, CreatePlot(MetricCatalog.Throughput), CreatePlot(MetricCatalog.UnsuccessfulPerSecond),
            .. latencies, stale,
        ];
        var latency = latencies.MaxBy(plot => Math.Min(MinIntervals, plot.Lines.Min(line => line.Points.Length)))!;
        Initial = [successful, latency, stale];
    }

    public ImmutableArray<Plot> All { get; }

    /// <summary>The plots to show first. The latency plot is one that has enough points, if there is any.</summary>
    public ImmutableArray<Plot> Initial { get; }

    // A fault that only one run has is prefixed with that run's name.
    private static IEnumerable<PlotBand> ListFaults(PlottedRun[] runs, TimeSpan end) =>
        from run in runs
        from fault in run.Faults
        where fault.From.SinceStart < end
        let until = Math.Min(fault.Until.SinceStart.TotalSeconds, end.TotalSeconds)
        group run.Name by new PlotBand(fault.What, fault.From.SinceStart.TotalSeconds, until)
        into names
        select names.Distinct().Count() > 1
            ? names.Key
            : names.Key with { What = $"{names.First()}: {names.Key.What}" };

    private Plot CreatePlot(MetricDefinition metric)
    {
        PlotLine[] lines = [.. _runs.Select(one => one.Lines.Create(one.Run.Name, metric) with { IsDense = true })];
        var isPositive = lines.All(line => line.Points.All(point => point.Y > 0));
        return _frame with
        {
            Title = metric.Label,
            YLabel = metric.AxisLabel,
            YUnit = metric.UnitSymbol,
            IsYLogarithmic = metric.Unit == MetricUnit.Milliseconds && isPositive,
            Lines = [.. lines],
        };
    }
}
