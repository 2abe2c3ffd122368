namespace DynamoKv.Engine.Projections;

/// <summary>The most recent status report from a node of a live cluster.</summary>
/// <param name="Keys">The number of rows on the node's disk.</param>
/// <param name="Kept">The hints that the node stores for other nodes, sorted by target.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeStatusReport(Instant At, long Keys, ImmutableArray<HintBacklog> Kept)
{
    /// <summary>The number of rows in <see cref="Keys"/> that are tombstones.</summary>
    public long Tombstones { get; init; }

    /// <summary>The node's view of each member.</summary>
    internal ImmutableDictionary<NodeId, PeerAssessment> Peers { get; init; } =
        ImmutableDictionary<NodeId, PeerAssessment>.Empty;
}
