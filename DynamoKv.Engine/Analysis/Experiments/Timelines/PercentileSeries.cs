using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Charts a latency percentile by combining consecutive intervals until they have enough samples.</summary>
internal static class PercentileSeries
{
    public static ImmutableArray<TimedValue> Estimate(SlicePool[] intervals, MetricDefinition metric)
    {
        // Several runs have a confidence interval, which needs more samples than the value alone.
        var needed = intervals.Any(interval => interval.Runs > 1)
            ? PooledLatencies.GetSamplesForUpperBound(metric.Quantile!.Value)
            : TimeCounts.NeededFor(metric.Quantile!.Value);
        long[] counts = [.. intervals.Select(interval => interval.GetLatencies(metric.IsForWrites).Total)];
        return [.. Group(counts, needed).SelectMany(group => EstimateGroup(intervals[group], metric))];
    }

    // A remainder that is too small joins the last group. An empty interval between groups stays alone.
    private static IEnumerable<Range> Group(long[] counts, int needed)
    {
        var (first, collected, remaining) = (0, 0L, counts.Sum());
        for (var index = 0; index < counts.Length; index++)
        {
            collected += counts[index];
            remaining -= counts[index];
            if (collected == 0 || remaining == 0 || (collected >= needed && remaining >= needed))
            {
                yield return first..(index + 1);
                (first, collected) = (index + 1, 0);
            }
        }
    }

    // The point is drawn at the interval of the group's middle sample, so it never lies in an outage.
    private static IEnumerable<TimedValue> EstimateGroup(SlicePool[] group, MetricDefinition metric)
    {
        PooledLatencies[] parts = [.. group.Select(interval => interval.GetLatencies(metric.IsForWrites))];
        var all = parts is [var only] ? only : PooledLatencies.Combine(parts);
        var failures = metric.IsForWrites ? MetricCatalog.FailedWrites : MetricCatalog.FailedReads;
        var (earlier, middle) = (0L, all.Total / 2);
        foreach (var (interval, part) in group.Zip(parts))
        {
            if (earlier <= middle && middle < earlier + part.Total)
            {
                yield return new TimedValue(interval.Middle, SlicePool.EstimatePercentile(all, metric.Quantile!.Value));
            }
            else if (part.Total == 0 && (all.Total == 0 || interval.GetCount(failures) > 0))
            {
                yield return new TimedValue(interval.Middle, null);
            }

            earlier += part.Total;
        }
    }
}
