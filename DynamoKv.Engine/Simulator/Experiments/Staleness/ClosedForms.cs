namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>Closed-form quorum probabilities (Bailis et al., VLDB 2012, sections 3 and 4).</summary>
internal static class ClosedForms
{
    /// <summary>
    /// Returns the probability that R randomly chosen replicas miss a write at the given time after its commit. Only
    /// write messages are delayed, exponentially with <paramref name="rate"/> per millisecond.
    /// </summary>
    public static double StaleAfter(int n, int r, int w, double rate, double milliseconds) =>
        Binomial(n - w, r) / Binomial(n, r) * Math.Exp(-rate * r * milliseconds);

    /// <summary>
    /// Returns the probability that at least r of n independent delays meet a deadline, if each meets it with
    /// probability p.
    /// </summary>
    public static double OrderStatistic(int n, int r, double p)
    {
        var sum = 0.0;
        for (var i = r; i <= n; i++)
        {
            sum += Binomial(n, i) * Math.Pow(p, i) * Math.Pow(1 - p, n - i);
        }

        return sum;
    }

    /// <summary>Returns the binomial coefficient "n choose k", or 0 if k is out of range.</summary>
    public static double Binomial(int n, int k)
    {
        if (k < 0 || k > n)
        {
            return 0;
        }

        var product = 1.0;
        for (var i = 1; i <= k; i++)
        {
            product *= (n - k + i) / (double)i;
        }

        return Math.Round(product);
    }
}
