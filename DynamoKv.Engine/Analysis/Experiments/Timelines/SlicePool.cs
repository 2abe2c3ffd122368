using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Pools the same time window of several runs in constant memory. Not thread-safe.</summary>
internal sealed class SlicePool
{
    private readonly RatioSums[] _ratios = new RatioSums[MetricCatalog.OverTime.Length];
    private readonly PooledLatencies _gets = new();
    private readonly PooledLatencies _puts = new();
    private RunPeriod? _period;
    private bool _lacksRequestCounts; // True if any of the runs did not measure them.
    private long _operations;
    private Int128 _fromSum, _untilSum;

    public int Runs { get; private set; }

    /// <summary>The middle of the window, in seconds. At least one run must have been added.</summary>
    public double Middle => (From + Until) / 2;

    private double From => (double)(_fromSum / Runs) / 1e6;

    private double Until => (double)(_untilSum / Runs) / 1e6;

    public PooledLatencies GetLatencies(bool isPut) => isPut ? _puts : _gets;

    /// <summary>Returns the numerator of a ratio, summed over the runs.</summary>
    public long GetCount(MetricDefinition metric) => _ratios[MetricCatalog.OverTime.IndexOf(metric)].Numerator;

    public void Add(RunSlice slice)
    {
        (_period, Runs, _operations) = (slice.Period, Runs + 1, _operations + slice.Operations);
        (_fromSum, _untilSum) = (_fromSum + slice.From, _untilSum + slice.Until);
        _lacksRequestCounts |= slice.ReadRequests.Total + slice.WriteRequests.Total < slice.Operations;
        _gets.Add(slice.Gets.ToNumbers());
        _puts.Add(slice.Puts.ToNumbers());
        for (var index = 0; index < _ratios.Length; index++)
        {
            if (MetricCatalog.OverTime[index].Ratio?.Invoke(slice) is var (numerator, denominator))
            {
                _ratios[index] = _ratios[index].Add(numerator, denominator);
            }
        }
    }

    /// <summary>Estimates every metric. At least one run must have been added.</summary>
    public SliceEstimates Estimate() => new(
        _period, From, Until, Runs, _operations,
        [.. MetricCatalog.OverTime.Select((metric, index) => metric.Quantile is { } quantile
            ? EstimatePercentile(GetLatencies(metric.IsForWrites), quantile)
            : EstimateRatio(metric, _ratios[index]))]);

    public static MetricValue? EstimatePercentile(PooledLatencies latencies, double share) =>
        latencies.Total < TimeCounts.NeededFor(share) ? null : new(latencies.GetQuantile(share), latencies.GetInterval(share));

    private MetricValue? EstimateRatio(MetricDefinition metric, RatioSums sums)
    {
        var needsRequestCounts = metric == MetricCatalog.FailedWrites || metric == MetricCatalog.FailedReads;
        if (sums.Runs == 0 || (needsRequestCounts && _lacksRequestCounts))
        {
            return null;
        }

        var (value, margin) = (sums.Value * metric.Scale, sums.Margin * metric.Scale);
        return new MetricValue(value, metric.Unit == MetricUnit.Share ? sums.GetProportionInterval()
            : sums.Runs < 2 ? null
            : new Interval(Math.Max(0, value - margin), value + margin));
    }
}
