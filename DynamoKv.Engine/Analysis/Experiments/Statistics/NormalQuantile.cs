namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>Quantiles of the standard normal distribution.</summary>
internal static class NormalQuantile
{
    /// <summary>
    /// Returns the two-sided critical value for a confidence level strictly between 0 and 1, such as 1.96 for 0.95. The
    /// value is found by bisection with a tolerance of 10^-12.
    /// </summary>
    public static double TwoSided(double share)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(share, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(share, 1);
        var (low, high) = (0.0, 10.0);
        while (high - low > 1e-12)
        {
            var middle = (low + high) / 2;
            (low, high) = GetCentralProbability(middle) < share ? (middle, high) : (low, middle);
        }

        return (low + high) / 2;
    }

    // Computes erf(z / sqrt(2)), the probability within z standard deviations, from its power series.
    private static double GetCentralProbability(double z)
    {
        var x = z / Math.Sqrt(2);
        double term = x, sum = x;
        for (var n = 1; Math.Abs(term) > 1e-16 * Math.Abs(sum) && n < 1000; n++)
        {
            term *= -x * x / n;
            sum += term / ((2 * n) + 1);
            if (n > 4 * x * x && Math.Abs(term) < 1e-18)
            {
                break;
            }
        }

        return x > 5.5 ? 1 : Math.Min(1, 2 / Math.Sqrt(Math.PI) * sum);
    }
}
