namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>The state of the cluster at the end of one interval of a timeline.</summary>
/// <param name="Loads">The replica requests of each node since the run started. Empty if they are unknown.</param>
internal sealed record ClusterSample(Instant At, int Hints, int DivergentKeys, ImmutableArray<long> Loads)
{
    private const double BalanceTolerance = 0.15; // The threshold of the Dynamo paper, section 6.2.

    /// <summary>Counts the nodes whose load since an earlier sample is more than 15% from the mean.</summary>
    /// <returns>Two zeros if there was no load.</returns>
    public (int OutOfBalance, int Nodes) MeasureImbalance(ClusterSample? earlier)
    {
        long[] loads = [.. Loads.Select((load, node) => load - (earlier?.Loads.ElementAtOrDefault(node) ?? 0))];
        var mean = loads.DefaultIfEmpty().Average();
        return mean == 0 ? (0, 0) : (loads.Count(load => Math.Abs(load - mean) > BalanceTolerance * mean), loads.Length);
    }
}
