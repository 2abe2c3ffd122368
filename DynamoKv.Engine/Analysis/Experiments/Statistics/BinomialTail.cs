namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>Computes exact binomial tail probabilities, for counts too small for a normal approximation.</summary>
internal static class BinomialTail
{
    /// <summary>The significance level equivalent to three standard errors in a normal distribution.</summary>
    public const double ThreeErrors = 0.0027;

    /// <summary>Returns the two-sided p-value: twice the smaller tail probability, capped at 1.</summary>
    public static double TwoSided(long hits, long trials, double p)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(hits);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(hits, trials);
        if (p > 0.5)
        {
            return TwoSided(trials - hits, trials, 1 - p);
        }

        if (p <= 0)
        {
            return hits == 0 ? 1 : 0;
        }

        // Compute the terms as logarithms, because the first term underflows for large trial counts.
        var (below, logTerm) = (0.0, trials * Math.Log(1 - p));
        for (var count = 0L; count < hits; count++)
        {
            below += Math.Exp(logTerm);
            logTerm += Math.Log((trials - count) / (count + 1.0) * (p / (1 - p)));
        }

        return Math.Clamp(2 * Math.Min(1 - below, below + Math.Exp(logTerm)), 0, 1);
    }
}
