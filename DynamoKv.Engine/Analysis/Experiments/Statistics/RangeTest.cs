namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>Tests whether groups that were measured on the same seeds have different means.</summary>
/// <remarks>
/// This is a t-test of the highest mean against the lowest, with the error of a randomized block design. Any pair of
/// groups could have been the extremes, so the p-value has a Bonferroni correction for the number of pairs.
/// </remarks>
internal static class RangeTest
{
    /// <summary>Returns the p-value for the hypothesis that all groups have the same mean.</summary>
    /// <param name="groups">At least two groups, each with the values of the same two or more seeds in order.</param>
    public static double GetPValue(IReadOnlyList<double[]> groups)
    {
        var seeds = groups[0].Length;
        double[] groupMeans = [.. groups.Select(group => group.Average())];
        var range = groupMeans.Max() - groupMeans.Min();
        if (range == 0)
        {
            return 1;
        }

        double[] seedMeans = [.. Enumerable.Range(0, seeds).Select(seed => groups.Average(group => group[seed]))];
        var mean = groupMeans.Average();
        var residuals = groups.SelectMany((values, group) =>
            values.Select((value, seed) => value - groupMeans[group] - seedMeans[seed] + mean));
        var degrees = (groups.Count - 1) * (seeds - 1);
        var variance = residuals.Sum(residual => residual * residual) / degrees;
        var pairs = groups.Count * (groups.Count - 1) / 2.0;
        return Math.Min(1, pairs * StudentTest.GetPValue(range / Math.Sqrt(2 * variance / seeds), degrees));
    }
}
