namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>
/// The largest values of a sample in descending order, and the size of the whole sample. A tail is small enough to
/// store and merge, and gives exact quantiles within the retained values.
/// </summary>
internal sealed record Tail(long Count, ImmutableArray<double> Highest)
{
    public static Tail Empty { get; } = new(0, []);

    /// <summary>
    /// Creates a tail from the <paramref name="keep"/> largest values. If tails will be merged, each must keep enough
    /// values to compute the combined quantile on its own.
    /// </summary>
    public static Tail Of(ReadOnlySpan<double> values, int keep)
    {
        var sorted = values.ToArray();
        Array.Sort(sorted, static (left, right) => right.CompareTo(left));
        return new Tail(sorted.Length, [.. sorted.Take(keep)]);
    }

    /// <summary>Returns the nearest-rank quantile, or NaN if it is below the retained values.</summary>
    public double Quantile(double share)
    {
        var fromTop = Count - (long)Math.Ceiling(share * Count);
        return fromTop >= 0 && fromTop < Highest.Length ? Highest[(int)fromTop] : double.NaN;
    }

    /// <summary>Returns a quantile's confidence interval, computed from order statistics.</summary>
    public Interval QuantileInterval(double share, double z = 1.96)
    {
        var (rank, error) = (Count * (1 - share), z * Math.Sqrt(Count * share * (1 - share)));
        return new Interval(GetValueAtRank(rank + error), GetValueAtRank(Math.Max(0, rank - error)));
    }

    /// <summary>Counts the retained values above a threshold. The full sample may contain more.</summary>
    public int CountAbove(double value) => Highest.Count(one => one > value);

    /// <summary>Merges two tails. The result holds as many values as the longer tail.</summary>
    public static Tail operator +(Tail left, Tail right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        var keep = Math.Max(left.Highest.Length, right.Highest.Length);
        return new Tail(left.Count + right.Count, [.. left.Highest.Concat(right.Highest).OrderDescending().Take(keep)]);
    }

    /// <summary>Serializes the tail as the sample size followed by the retained values.</summary>
    public double[] ToNumbers() => [Count, .. Highest];

    public static Tail FromNumbers(ReadOnlySpan<double> numbers) => new((long)numbers[0], [.. numbers[1..]]);

    private double GetValueAtRank(double rank) =>
        Highest.IsEmpty ? double.NaN : Highest[(int)Math.Clamp(Math.Round(rank), 0, Highest.Length - 1)];
}
