using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>The value of a metric in one set of runs, in the unit of its <see cref="MetricAgreement"/>.</summary>
/// <param name="Interval">The 95% confidence interval, or null if there is none.</param>
/// <param name="Runs">The number of runs that measured the metric.</param>
internal sealed record MetricEstimate(double Value, Interval? Interval, int Runs)
{
    /// <summary>Estimates a percentage from the counts of each run. Returns null if nothing was counted.</summary>
    public static MetricEstimate? FromShares(IEnumerable<Proportion> runs)
    {
        Proportion[] counted = [.. runs.Where(run => run.Trials > 0)];
        if (counted.Length == 0)
        {
            return null;
        }

        var (pooled, interval) = (counted.Aggregate((sum, run) => sum + run), ClusteredShare.Of(counted));
        return new(100 * pooled.Share, new Interval(100 * interval.Low, 100 * interval.High), counted.Length);
    }

    /// <summary>Estimates a latency quantile in milliseconds. Returns null if there are too few samples.</summary>
    public static MetricEstimate? FromLatencies(IEnumerable<TimeCounts> runs, double share)
    {
        TimeCounts[] counted = [.. runs.Where(run => run.Total > 0)];
        var pooled = TimeCounts.Sum(counted);
        if (pooled.Total < TimeCounts.NeededFor(share))
        {
            return null;
        }

        var pool = new PooledLatencies();
        Array.ForEach(counted, run => pool.Add(run.ToNumbers()));
        return new(pooled.Quantile(share), pool.GetInterval(share) ?? FindRankInterval(pooled, share), counted.Length);
    }

    /// <summary>Estimates the mean of a value that each run has once. Returns null if there are no runs.</summary>
    public static MetricEstimate? FromValues(IReadOnlyCollection<double> runs)
    {
        var mean = Mean.Of(runs);
        var interval = mean.Interval(StudentQuantile.TwoSided95(runs.Count - 1));
        return runs.Count == 0 ? null : new(
            mean.Value, runs.Count > 1 ? interval with { Low = Math.Max(0, interval.Low) } : null, runs.Count);
    }

    // The ranks that bound a quantile follow from the binomial distribution. A small sample does not contain them.
    private static Interval? FindRankInterval(TimeCounts latencies, double share)
    {
        var margin = 1.96 * Math.Sqrt(share * (1 - share) / latencies.Total);
        return share - margin > 0 && share + margin < 1
            ? new Interval(latencies.Quantile(share - margin), latencies.Quantile(share + margin))
            : null;
    }
}
