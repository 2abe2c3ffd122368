// The metrics of a sweep cell over time, pooled over its seeds.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>A pooled value with its 95% confidence interval, which is null if it needs more seeds.</summary>
internal sealed record MetricValue(double Value, Interval? Interval);

/// <summary>A point of a chart, at a time in seconds. A null value is a gap in the line.</summary>
internal readonly record struct TimedValue(double Time, MetricValue? Value);

/// <summary>The metrics of one time window, whose bounds are in seconds and averaged over the runs.</summary>
/// <param name="Period">The period that the window is, or null for an interval.</param>
/// <param name="Values">The values in the order of <see cref="MetricCatalog.OverTime"/>. Null if there is too little data.</param>
internal sealed record SliceEstimates(
    RunPeriod? Period, double From, double Until, int Runs, long Operations, ImmutableArray<MetricValue?> Values)
{
    public double Middle => (From + Until) / 2;

    public MetricValue? this[MetricDefinition metric] => Values[MetricCatalog.OverTime.IndexOf(metric)];
}

/// <summary>A cell's intervals and periods.</summary>
/// <param name="Faults">The faults that were active at the same times in every run.</param>
internal sealed record CellTimeline(
    ImmutableArray<SliceEstimates> Intervals, ImmutableArray<SliceEstimates> Periods, ImmutableArray<TimelineFault> Faults)
{
    public static CellTimeline Empty { get; } = new([], [], []);

    /// <summary>The pooled <see cref="RunTimeline.SumPeriods"/>, or null if there are no periods.</summary>
    public SliceEstimates? Total { get; init; }

    /// <summary>
    /// The runs that have values by node, in seed order. Only the first <see cref="NodeTimeline.MaxDetailedRuns"/>
    /// have intervals.
    /// </summary>
    public ImmutableArray<NodeTimeline> NodeRuns { get; init; } = [];

    /// <summary>The <see cref="PercentileSeries"/> of each percentile.</summary>
    public Dictionary<MetricDefinition, ImmutableArray<TimedValue>> Percentiles { private get; init; } = [];

    public ImmutableArray<TimedValue> GetChartValues(MetricDefinition metric) =>
        Percentiles.TryGetValue(metric, out var widened)
            ? widened
            : [.. Intervals.Select(slice => new TimedValue(slice.Middle, slice[metric]))];

    public SliceEstimates? Find(RunPeriod period) => Periods.FirstOrDefault(slice => slice.Period == period);
}
