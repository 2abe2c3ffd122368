namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>
/// Counts request latencies in logarithmic buckets. Percentiles cannot be combined across nodes, but bucket counts can
/// be added. Members exchange the counts, so the bucket bounds must never change. Thread-safe.
/// </summary>
internal sealed class LatencyHistogram
{
    /// <summary>Enough buckets for latencies up to two minutes. The last bucket also counts longer ones.</summary>
    public const int BucketCount = 176;

    private const double BucketsPerDoubling = 8; // Each bound is 9% above the previous one.
    private const double FirstBoundMilliseconds = 1.0 / 32;

    private readonly long[] _counts = new long[BucketCount];

    public void Record(TimeSpan latency)
    {
        var doublings = Math.Log2(Math.Max(1, latency.TotalMilliseconds / FirstBoundMilliseconds));
        Interlocked.Increment(
            ref _counts[Math.Min(BucketCount - 1, (int)Math.Ceiling(doublings * BucketsPerDoubling))]);
    }

    public long[] GetCounts() => [.. _counts];

    /// <summary>Returns the upper bound of a percentile's bucket in milliseconds. Null if all counts are 0.</summary>
    public static double? GetPercentile(IReadOnlyList<long> counts, int percent)
    {
        var rank = Math.Ceiling(counts.Sum() * percent / 100.0);
        var seen = 0L;
        for (var bucket = 0; rank > 0 && bucket < counts.Count; bucket++)
        {
            seen += counts[bucket];
            if (seen >= rank)
            {
                return FirstBoundMilliseconds * Math.Pow(2, bucket / BucketsPerDoubling);
            }
        }

        return null;
    }
}
