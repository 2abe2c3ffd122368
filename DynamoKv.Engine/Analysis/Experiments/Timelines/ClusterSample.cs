namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>The state of the cluster at the end of one interval of a timeline.</summary>
/// <param name="Imbalance">The result of <see cref="MeasureImbalance"/> for the interval.</param>
internal sealed record ClusterSample(Instant At, int Hints, int DivergentKeys, (int OutOfBalance, int Nodes) Imbalance)
{
    private const double BalanceTolerance = 0.15; // The threshold of the Dynamo paper, section 6.2.

    /// <summary>Counts the nodes whose load since an earlier time is more than 15% from the mean.</summary>
    /// <param name="totals">The replica requests of each node since the run started.</param>
    /// <returns>Two zeros if there was no load.</returns>
    public static (int OutOfBalance, int Nodes) MeasureImbalance(
        ImmutableArray<long> totals, ImmutableArray<long> earlierTotals)
    {
        long[] loads = [.. totals.Select((load, node) => load - earlierTotals.ElementAtOrDefault(node))];
        var mean = loads.DefaultIfEmpty().Average();
        return mean == 0 ? (0, 0) : (loads.Count(load => Math.Abs(load - mean) > BalanceTolerance * mean), loads.Length);
    }
}
