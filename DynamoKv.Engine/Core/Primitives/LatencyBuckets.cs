namespace DynamoKv.Engine.Primitives;

/// <summary>A latency histogram with logarithmic buckets.</summary>
/// <remarks>
/// Computing a quantile scans about 1,000 buckets and is accurate to <see cref="RelativeError"/>. Latencies are capped
/// at one hour.
/// </remarks>
internal sealed class LatencyBuckets
{
    /// <summary>The maximum relative error of a quantile. Below 50 µs, the error is at most 0.5 µs.</summary>
    public const double RelativeError = 0.01;

    private const double BucketGrowthFactor = 1.02;
    private const long MaxMicroseconds = 3_600_000_000;

    private static readonly double[] UpperBounds = ComputeUpperBounds();

    private readonly long[] _counts = new long[UpperBounds.Length];

    public long Count { get; private set; }

    public void Add(TimeSpan latency)
    {
        var microseconds = Math.Clamp(latency.Ticks / TimeSpan.TicksPerMicrosecond, 0, MaxMicroseconds);
        var found = Array.BinarySearch(UpperBounds, microseconds);
        _counts[found < 0 ? ~found : found]++;
        Count++;
    }

    public void Add(LatencyBuckets other) => AddCounts(other, 1);

    /// <summary>Subtracts the counts of another histogram, which must be a subset of this histogram.</summary>
    public void Remove(LatencyBuckets other) => AddCounts(other, -1);

    public void Clear()
    {
        Array.Clear(_counts);
        Count = 0;
    }

    /// <summary>Returns the latency at a quantile (0 to 1), or null if the histogram is empty.</summary>
    public TimeSpan? Quantile(double share)
    {
        if (Count == 0)
        {
            return null;
        }

        var rank = Math.Clamp((long)Math.Ceiling(share * Count), 1, Count);
        var bucket = 0;
        for (var seen = _counts[0]; seen < rank; seen += _counts[bucket])
        {
            bucket++;
        }

        return GetBucketMidpoint(bucket);
    }

    private void AddCounts(LatencyBuckets other, int sign)
    {
        for (var bucket = 0; bucket < _counts.Length; bucket++)
        {
            _counts[bucket] += sign * other._counts[bucket];
        }

        Count += sign * other.Count;
    }

    private static TimeSpan GetBucketMidpoint(int bucket)
    {
        var begin = bucket == 0 ? 0 : UpperBounds[bucket - 1];
        var microseconds = Math.Round((begin + UpperBounds[bucket]) / 2);
        return TimeSpan.FromTicks((long)Math.Min(microseconds, MaxMicroseconds) * TimeSpan.TicksPerMicrosecond);
    }

    // Bucket i covers the interval (bound i-1, bound i]. The smallest buckets are one microsecond wide.
    private static double[] ComputeUpperBounds()
    {
        var ends = new List<double> { 0 };
        while (ends[^1] < MaxMicroseconds)
        {
            ends.Add(Math.Max(ends[^1] + 1, Math.Floor(ends[^1] * BucketGrowthFactor)));
        }

        return [.. ends];
    }
}
