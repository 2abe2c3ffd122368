using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Pools the same time window of several runs in constant memory. Not thread-safe.</summary>
internal sealed class SlicePool
{
    private readonly RatioSums[] _ratios = new RatioSums[MetricCatalog.OverTime.Length];
    private readonly PooledLatencies _gets = new();
    private readonly PooledLatencies _puts = new();
    private RunPeriod? _period;
    private int _runs;
    private bool _lacksRequestCounts; // True if an older version stored any of the runs.
    private long _operations;
    private Int128 _fromSum, _untilSum;

    public void Add(RunSlice slice)
    {
        (_period, _runs, _operations) = (slice.Period, _runs + 1, _operations + slice.Operations);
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
        _period, (double)(_fromSum / _runs) / 1e6, (double)(_untilSum / _runs) / 1e6, _runs, _operations,
        [.. MetricCatalog.OverTime.Select((metric, index) => metric.Quantile is { } quantile
            ? EstimatePercentile(metric.IsForWrites ? _puts : _gets, quantile)
            : EstimateRatio(metric, _ratios[index]))]);

    private static MetricValue? EstimatePercentile(PooledLatencies latencies, double share) =>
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
