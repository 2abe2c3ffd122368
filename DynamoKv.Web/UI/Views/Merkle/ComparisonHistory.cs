namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>What the nodes remember about anti-entropy at one event, according to the log.</summary>
/// <param name="Paused">The nodes on which anti-entropy is paused.</param>
/// <param name="Last">The result of the last comparison that the left node started with the right node.</param>
internal sealed record ComparisonHistory(
    ImmutableHashSet<NodeId> Paused,
    ImmutableDictionary<ReplicaPair, (ComparisonCounts Counts, ExchangeRefusal? Failure)> Last)
{
    public static ComparisonHistory Empty { get; } =
        new([], ImmutableDictionary<ReplicaPair, (ComparisonCounts, ExchangeRefusal?)>.Empty);

    public ComparisonHistory Apply(LogEntry entry) => (entry.Node, entry.What) switch
    {
        ({ } node, TraceEvent.AntiEntropyPaused) => this with { Paused = Paused.Add(node) },
        ({ } node, TraceEvent.AntiEntropyResumed) => this with { Paused = Paused.Remove(node) },
        ({ } node, TraceEvent.ExchangeEnded ended) =>
            this with { Last = Last.SetItem(new(node, ended.Peer), (ended.Counts, null)) },
        ({ } node, TraceEvent.ExchangeAbandoned failed) =>
            this with { Last = Last.SetItem(new(node, failed.Peer), (failed.Counts, failed.Reason)) },
        (_, WorldEvent.NodeCrashed crashed) =>
            new(Paused.Remove(crashed.Node), Last.RemoveRange(Last.Keys.Where(pair => pair.Left == crashed.Node))),
        _ => this,
    };
}
