using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Plots a sweep's metrics over time, with one line per cell and the faults shaded.</summary>
internal static class TimelinePlots
{
    private const int MaxLines = 10;

    private static readonly MetricDefinition[] UsualMetrics =
    [
        MetricCatalog.SuccessRate, MetricCatalog.Throughput, MetricCatalog.GetP99, MetricCatalog.PutP99,
        MetricCatalog.StaleReads,
    ];

    /// <summary>Plots the usual metrics and the named ones. Metrics without data are omitted.</summary>
    public static IEnumerable<Plot> CreateAll(ImmutableArray<SweepCellReport> cells, IReadOnlyCollection<string> words) =>
        MetricCatalog.OverTime.Where(metric => UsualMetrics.Contains(metric) || words.Contains(metric.Word))
            .Select(metric => Create(cells, metric)).Where(plot => plot.Lines.Any(line => !line.Points.IsEmpty));

    public static Plot Create(ImmutableArray<SweepCellReport> all, MetricDefinition metric)
    {
        var cells = all.Take(MaxLines).ToArray();
        var isLatency = metric.Unit == MetricUnit.Milliseconds;
        ImmutableArray<PlotLine> lines = [.. cells.Select(cell => CreateLine(cell, metric))];
        return new Plot
        {
            Name = $"timeline-{metric.Word}",
            Title = $"{metric.Label} over time{(isLatency ? ", for successful requests" : "")}"
                + (all.Length > MaxLines ? $" (first {MaxLines} cells)" : ""),
            XLabel = "Scenario time (s)",
            YLabel = metric.AxisLabel,
            XRange = (0, cells.SelectMany(cell => cell.Timeline.Intervals).Select(slice => slice.Until).DefaultIfEmpty(1).Max()),
            IsYLogarithmic = isLatency && lines.All(line => line.Points.All(point => point.Y > 0)),
            Bands = [.. cells.SelectMany(cell => cell.Timeline.Faults).DistinctBy(fault => (fault.From, fault.Until))
                .Select(fault => new PlotBand(fault.What, fault.From, fault.Until))],
            Lines = lines,
        };
    }

    // If nothing happened, the interval reflects only the size of the sample, and would fill an otherwise empty chart.
    private static Interval GetBand(MetricValue point, MetricDefinition metric) =>
        point.Interval is not { } interval || (metric.Unit == MetricUnit.Share && point.Value is 0 or 1)
            ? new Interval(point.Value, point.Value)
            : interval;

    private static PlotLine CreateLine(SweepCellReport cell, MetricDefinition metric)
    {
        var (values, scale) = (cell.Timeline.GetChartValues(metric), metric.ChartScale);
        var name = cell.Values.IsEmpty ? metric.Label : cell.Label;
        return PlotLine.Of(name, [.. values.Select(point => (point.Time, point.Value?.Value * scale))]) with
        {
            IsDense = true,
            Spreads =
            [
                .. values.Select(point => point.Value).OfType<MetricValue>()
                    .Select(one => GetBand(one, metric))
                    .Select(interval => new Interval(interval.Low * scale, interval.High * scale)),
            ],
        };
    }
}
