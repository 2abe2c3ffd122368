namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>Student's t-test at any significance level, which corrections for multiple comparisons need.</summary>
internal static class StudentTest
{
    /// <summary>Returns the two-sided p-value for the hypothesis that the true mean is zero.</summary>
    public static double GetPValue(Mean sample) => sample.Count < 2 || sample.Value == 0
        ? 1
        : GetPValue(Math.Abs(sample.Value) / sample.StandardError, (int)sample.Count - 1);

    // For whole degrees of freedom, the distribution function is a finite series in the powers of a cosine.
    public static double GetPValue(double t, int degrees)
    {
        var angle = Math.Atan(t / Math.Sqrt(degrees));
        var (sine, cosine) = Math.SinCos(angle);
        var isOdd = degrees % 2 == 1;
        var (sum, term) = (0.0, isOdd ? cosine : 1);
        for (var power = degrees % 2; power <= degrees - 2; power += 2)
        {
            sum += term;
            term *= cosine * cosine * (power + 1) / (power + 2);
        }

        var inside = isOdd ? 2 / Math.PI * (angle + (sine * sum)) : sine * sum;
        return Math.Max(0, 1 - inside);
    }
}
