// A measured proportion and its confidence interval.
namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>The number of successes in a number of independent trials.</summary>
internal readonly record struct Proportion(long Hits, long Trials)
{
    /// <summary>The fraction of trials that succeeded, or NaN if there were no trials.</summary>
    public double Share => Trials == 0 ? double.NaN : (double)Hits / Trials;

    /// <summary>
    /// Returns the Wilson score interval (Wilson 1927), which stays within [0, 1] and is reliable for rare events. The
    /// default z gives 95% confidence. With no trials, the result is [0, 1].
    /// </summary>
    public Interval Wilson(double z = 1.96)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(z);
        if (Trials == 0)
        {
            return new Interval(0, 1);
        }

        var (n, p, squared) = ((double)Trials, Share, z * z);
        var center = (p + (squared / (2 * n))) / (1 + (squared / n));
        var half = z / (1 + (squared / n)) * Math.Sqrt((p * (1 - p) / n) + (squared / (4 * n * n)));
        return new Interval(Hits == 0 ? 0 : Math.Max(0, center - half), Hits == Trials ? 1 : Math.Min(1, center + half));
    }

    /// <summary>Returns the distance from an expected proportion in standard errors, or 0 with no trials.</summary>
    public double StandardErrorsFrom(double expected)
    {
        if (Trials == 0)
        {
            return 0;
        }

        var error = Math.Sqrt(expected * (1 - expected) / Trials);
        return error > 0 ? Math.Abs(Share - expected) / error : Share.Equals(expected) ? 0 : double.PositiveInfinity;
    }

    public static Proportion operator +(Proportion left, Proportion right) =>
        new(left.Hits + right.Hits, left.Trials + right.Trials);
}

/// <summary>A closed interval of real numbers.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Interval(double Low, double High)
{
    public bool Contains(double value) => value >= Low && value <= High;

    /// <summary>True if the sample is too small for an upper bound.</summary>
    internal bool IsOpen => double.IsPositiveInfinity(High);

    /// <summary>Formats the interval as "3 to 5", or as "3 or more" if it is open.</summary>
    internal string Format(Func<double, string> formatNumber) =>
        IsOpen ? $"{formatNumber(Low)} or more" : $"{formatNumber(Low)} to {formatNumber(High)}";
}
