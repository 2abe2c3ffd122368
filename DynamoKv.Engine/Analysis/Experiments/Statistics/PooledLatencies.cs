using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>
/// Pools the latency histograms of any number of runs in constant memory, in any order. Each bucket also holds what its
/// runs add to the variance between runs, so that percentiles have confidence intervals. Not thread-safe.
/// </summary>
/// <remarks>A pooled percentile is accurate to within 0.5%.</remarks>
internal sealed class PooledLatencies
{
    private const double UpperTailProbability = 0.025;

    private readonly List<Bucket> _buckets = []; // In ascending order.
    private RatioSums _runs;

    public long Total => _runs.Denominator;

    /// <summary>
    /// Returns the sample size that an upper bound needs, such as 368 for the 99th percentile. In a smaller sample,
    /// even the maximum is too often below the true percentile.
    /// </summary>
    public static int GetSamplesForUpperBound(double share) =>
        share >= 1 ? 1 : (int)Math.Ceiling(Math.Log(UpperTailProbability) / Math.Log(share));

    /// <summary>Combines different time windows of the same runs. The windows' variances are added.</summary>
    public static PooledLatencies Combine(IEnumerable<PooledLatencies> windows)
    {
        var all = new PooledLatencies();
        foreach (var window in windows)
        {
            foreach (var bucket in window._buckets)
            {
                all.Add(bucket);
            }

            all._runs = all._runs with
            {
                Runs = Math.Max(all._runs.Runs, window._runs.Runs),
                Denominator = all.Total + window.Total,
                DenominatorSquares = all._runs.DenominatorSquares + window._runs.DenominatorSquares,
            };
        }

        return all;
    }

    /// <summary>Adds one run's histogram, in the format of <see cref="TimeCounts.ToNumbers"/>.</summary>
    public void Add(ReadOnlySpan<long> histogram)
    {
        _buckets.EnsureCapacity(histogram.Length / 2);
        long total = 0, below = 0;
        for (var index = 1; index < histogram.Length; index += 2)
        {
            total += histogram[index];
        }

        for (var index = 1; index < histogram.Length; index += 2)
        {
            var (longest, count) = (histogram[index - 1], histogram[index]);
            var step = new Step(count, count * ((2 * below) + count), count * total);
            Add(new Bucket(longest, step, step));
            below += count;
        }

        _runs = _runs.Add(0, total);
    }

    /// <summary>Returns a quantile in milliseconds, or NaN if there are no latencies.</summary>
    public double GetQuantile(double share) => Total == 0 ? double.NaN : Find(share).Bucket.Longest / 1000.0;

    /// <summary>Returns the share of the latencies up to a time. A bucket counts by its longest latency.</summary>
    public RatioSums GetShareWithin(double milliseconds) => ToSums(_buckets
        .Take(CountBucketsBelow((long)Math.Round(milliseconds * 1000) + 1))
        .Aggregate(default(Step), (sum, bucket) => sum + bucket.All));

    public long CountAbove(double milliseconds) => Total - GetShareWithin(milliseconds).Numerator;

    /// <summary>Like <see cref="GetObservedInterval"/>, but open if there are too few samples for a bound.</summary>
    public Interval? GetInterval(double share) => GetObservedInterval(share) is not { } interval ? null
        : Total < GetSamplesForUpperBound(share) ? interval with { High = double.PositiveInfinity }
        : interval;

    /// <summary>
    /// Returns the 95% confidence interval of a quantile over several runs, allowing for correlation within each run
    /// (Woodruff 1952). The interval stays within the observed values. Returns null for fewer than two runs.
    /// </summary>
    public Interval? GetObservedInterval(double share)
    {
        if (_runs.Runs < 2)
        {
            return null;
        }

        // Use only the error margins, because tied values can put the observed proportions far from the target.
        var (bucket, below) = Find(share);
        var (atMost, shorter) = (ToSums(below + bucket.All), ToSums(below + bucket.All - bucket.OfLongest));
        var down = ((double)below.Count / Total) - shorter.GetProportionInterval().Low;
        if (down < 0)
        {
            // The quantile's own bucket holds more latencies than the margin, so measure at the bucket's lower edge.
            var edge = ToSums(below);
            down = edge.Value - edge.GetProportionInterval().Low;
        }

        var up = atMost.GetProportionInterval().High - atMost.Value;
        return new Interval(GetQuantile(share - down), GetQuantile(Math.Min(1, share + up)));
    }

    private void Add(Bucket added)
    {
        var lowerBound = TimeCounts.GetLowerBound(added.Longest);
        var index = CountBucketsBelow(lowerBound);
        if (index == _buckets.Count || TimeCounts.GetLowerBound(_buckets[index].Longest) != lowerBound)
        {
            _buckets.Insert(index, added);
            return;
        }

        ref var bucket = ref CollectionsMarshal.AsSpan(_buckets)[index];
        var ofLongest = added.Longest > bucket.Longest ? added.OfLongest
            : added.Longest == bucket.Longest ? bucket.OfLongest + added.OfLongest
            : bucket.OfLongest;
        bucket = new Bucket(Math.Max(added.Longest, bucket.Longest), bucket.All + added.All, ofLongest);
    }

    private int CountBucketsBelow(long time)
    {
        var (low, high) = (0, _buckets.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _buckets[middle].Longest < time ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private RatioSums ToSums(Step step) =>
        _runs with { Numerator = step.Count, NumeratorSquares = step.Squares, Products = step.Products };

    private (Bucket Bucket, Step Below) Find(double share)
    {
        var (rank, below, index) = (Math.Ceiling((share * Total) - 1e-9), default(Step), 0);
        while (index < _buckets.Count - 1 && below.Count + _buckets[index].All.Count < rank)
        {
            below += _buckets[index++].All;
        }

        return (_buckets[index], below);
    }

    /// <param name="OfLongest">The part of <paramref name="All"/> from the runs that have the longest time.</param>
    private readonly record struct Bucket(long Longest, Step All, Step OfLongest);

    /// <summary>The increase in the runs' cumulative counts, their squares, and their products with the totals.</summary>
    private readonly record struct Step(long Count, long Squares, long Products)
    {
        public static Step operator +(Step left, Step right) =>
            new(left.Count + right.Count, left.Squares + right.Squares, left.Products + right.Products);

        public static Step operator -(Step left, Step right) =>
            new(left.Count - right.Count, left.Squares - right.Squares, left.Products - right.Products);
    }
}
