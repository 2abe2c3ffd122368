namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>
/// Estimates a proportion measured over several runs. Trials within a run are correlated (one fault makes many reads
/// stale), so the runs are treated as the independent samples.
/// </summary>
internal static class ClusteredShare
{
    /// <summary>
    /// Returns the 95% confidence interval of the pooled proportion, using the linearized variance of a ratio and
    /// Student's t. The result is never narrower than the Wilson interval, which is used alone for a single run.
    /// </summary>
    public static Interval Of(IReadOnlyCollection<Proportion> runs)
    {
        ArgumentNullException.ThrowIfNull(runs);
        return runs.Aggregate(default(RatioSums), (sums, run) => sums.Add(run.Hits, run.Trials)).GetProportionInterval();
    }
}
