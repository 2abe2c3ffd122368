using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Draws the metrics of a single run over time.</summary>
internal sealed class MetricLines(History history, TimeSpan duration, int minIntervals = TimelineGrid.MinIntervals)
{
    private readonly ImmutableArray<RunSlice> _slices = TimelineRecorder.RecordIntervals(
        history, TimelineGrid.GetPlotBounds(0, Instant.After(duration).Microseconds, minIntervals));

    private SlicePool[]? _pools;

    public PlotLine Create(string name, MetricDefinition metric)
    {
        _pools ??= [.. _slices.Select(CreatePool)];
        var values = metric.Quantile is null
            ? _slices.Zip(_pools, (slice, pool) => (pool.Middle, metric.Measure(slice) * metric.ChartScale))
            : PercentileSeries.Estimate(_pools, metric).Select(point => (point.Time, point.Value?.Value));
        return PlotLine.Of(name, [.. values]);
    }

    private static SlicePool CreatePool(RunSlice slice)
    {
        var pool = new SlicePool();
        pool.Add(slice);
        return pool;
    }
}
