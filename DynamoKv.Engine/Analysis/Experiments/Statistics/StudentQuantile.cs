namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>Provides the critical values of Student's t-distribution for 95% confidence intervals.</summary>
/// <remarks>
/// A mean over n seeds, or over their paired differences, has n - 1 degrees of freedom. Its interval is clipped to the
/// metric's range.
/// </remarks>
internal static class StudentQuantile
{
    // Standard table values for 1 to 30 degrees of freedom.
    private static readonly double[] CriticalValues =
    [
        12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.160, 2.145, 2.131,
        2.120, 2.110, 2.101, 2.093, 2.086, 2.080, 2.074, 2.069, 2.064, 2.060, 2.056, 2.052, 2.048, 2.045, 2.042,
    ];

    /// <summary>Returns the two-sided critical value, or NaN for fewer than 1 degree of freedom.</summary>
    public static double TwoSided95(int degrees) =>
        degrees < 1 ? double.NaN : degrees <= CriticalValues.Length ? CriticalValues[degrees - 1] : 1.96 + (2.5 / degrees);
}
