using System.Buffers;
using System.Numerics;

namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>
/// A latency histogram whose buckets are less than 0.5% wide. Histograms are small and merge without loss, so a
/// percentile can be computed over all runs instead of by averaging percentiles.
/// </summary>
internal sealed class TimeCounts
{
    private const int SignificantBits = 9; // Yields 256 buckets per power of two.

    // Keyed by the bucket's lower bound, in microseconds.
    private readonly SortedDictionary<long, (long Longest, long Count)> _buckets = [];

    public long Total { get; private set; }

    public static TimeCounts Sum(IEnumerable<TimeCounts> parts)
    {
        ArgumentNullException.ThrowIfNull(parts);
        var sum = new TimeCounts();
        foreach (var (longest, count) in parts.SelectMany(part => part._buckets.Values))
        {
            sum.Add(longest, count);
        }

        return sum;
    }

    /// <summary>Returns the sample size needed to estimate a percentile, such as 100 for the 99th.</summary>
    public static int NeededFor(double share) => share is <= 0.5 or >= 1 ? 1 : (int)Math.Round(1 / (1 - share));

    /// <summary>Returns a quantile in milliseconds, or NaN if the histogram is empty.</summary>
    public double Quantile(double share)
    {
        var (targetRank, cumulativeCount) = (Math.Ceiling((share * Total) - 1e-9), 0L);
        foreach (var (longest, count) in _buckets.Values)
        {
            cumulativeCount += count;
            if (cumulativeCount >= targetRank)
            {
                return longest / 1000.0;
            }
        }

        return double.NaN;
    }

    /// <summary>Serializes the buckets in ascending order as pairs of microseconds and count.</summary>
    public long[] ToNumbers() => [.. _buckets.Values.SelectMany(bucket => new[] { bucket.Longest, bucket.Count })];

    public static TimeCounts FromNumbers(IReadOnlyList<long> numbers)
    {
        ArgumentNullException.ThrowIfNull(numbers);
        var counts = new TimeCounts();
        for (var index = 0; index + 1 < numbers.Count; index += 2)
        {
            counts.Add(numbers[index], numbers[index + 1]);
        }

        return counts;
    }

    /// <summary>Returns the histogram of sorted microseconds, in the format of <see cref="ToNumbers"/>.</summary>
    internal static long[] CountSorted(ReadOnlySpan<long> times)
    {
        var (numbers, count) = (ArrayPool<long>.Shared.Rent(2 * times.Length), 0);
        for (int index = 0, first = 0; index < times.Length; index++)
        {
            if (index + 1 == times.Length || GetLowerBound(times[index + 1]) > times[index])
            {
                numbers[count++] = times[index];
                numbers[count++] = index + 1 - first;
                first = index + 1;
            }
        }

        var histogram = numbers[..count];
        ArrayPool<long>.Shared.Return(numbers);
        return histogram;
    }

    /// <summary>Returns the lower bound of the bucket that contains a time.</summary>
    internal static long GetLowerBound(long time)
    {
        var shift = Math.Max(0, 64 - BitOperations.LeadingZeroCount((ulong)time) - SignificantBits);
        return time >> shift << shift;
    }

    private void Add(long time, long count)
    {
        var (longest, before) = _buckets.GetValueOrDefault(GetLowerBound(time));
        _buckets[GetLowerBound(time)] = (Math.Max(longest, time), before + count);
        Total += count;
    }
}
