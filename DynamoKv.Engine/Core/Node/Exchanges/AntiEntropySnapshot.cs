// Snapshots of a node's anti-entropy state, for display.
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Node.Exchanges;

/// <summary>A node's anti-entropy state (Dynamo paper, section 4.7). Counts reset when the node restarts.</summary>
/// <param name="IsReady">Whether the Merkle trees are fully built.</param>
/// <param name="RowsRead">The number of rows added to the trees so far.</param>
/// <param name="RowsToRead">The number of rows on disk.</param>
/// <param name="IsPaused">Whether only manual exchanges are allowed.</param>
/// <param name="ExchangingWith">The peer of the current exchange, or null if idle.</param>
/// <param name="Exchanges">The number of exchanges that the node initiated and completed.</param>
/// <param name="Abandoned">The number of exchanges that the node initiated and abandoned.</param>
/// <param name="Totals">The total cost and results of those exchanges.</param>
/// <param name="FullCopyBytes">The estimated bytes that full copies would have needed instead.</param>
/// <param name="Peers">The sorted peers that share ranges with the node.</param>
/// <param name="Trees">The trees, sorted by range end.</param>
public sealed record AntiEntropySnapshot(
    bool IsReady, long RowsRead, long RowsToRead, bool IsPaused, NodeId? ExchangingWith, long Exchanges, long Abandoned,
    ComparisonCounts Totals, long FullCopyBytes, ImmutableArray<PeerComparison> Peers, ImmutableArray<TreeSummary> Trees)
{
    /// <summary>The peers from which this node still needs data, sorted by ID. Empty unless it is rebuilding.</summary>
    public ImmutableArray<NodeId> FilledFrom { get; init; } = [];

    /// <summary>
    /// The sorted peers that may hold writes that this node missed while it was stopped. Null if the node does not
    /// track them, because it lacks <see cref="ProtocolFeatures.StartupAntiEntropy"/>.
    /// </summary>
    [JsonInclude]
    internal ImmutableArray<NodeId>? CatchingUpWith { get; init; }

    /// <summary>The progress of a rebuild or a catch-up. Null without one, or if the node runs 0.13.0.</summary>
    [JsonInclude]
    internal RecoveryProgress? Recovery { get; init; }

    /// <summary>The progress of the Merkle tree build, from 0 to 1.</summary>
    public double Progress => IsReady ? 1 : RowsToRead == 0 ? 0 : Math.Min(1, (double)RowsRead / RowsToRead);
}

/// <summary>The result of the latest anti-entropy exchange with a peer.</summary>
/// <param name="EndedAt">The end time, or null if no exchange has run.</param>
/// <param name="Failure">The reason the exchange was abandoned, if it was.</param>
public sealed record PeerComparison(NodeId Peer, Instant? EndedAt, ExchangeRefusal? Failure, ComparisonCounts Counts)
{
    /// <summary>
    /// The time of the last completed exchange with the peer, or null if none has completed. A dry run that found
    /// differences does not count.
    /// </summary>
    public Instant? EvenAt { get; init; }

    /// <summary>True if both nodes merged every key that differed.</summary>
    [JsonInclude]
    internal bool IsRepaired { get; init; }
}

/// <summary>A summary of one Merkle tree.</summary>
/// <param name="Root">The root hash as 16 hexadecimal digits.</param>
/// <param name="Depth">The number of levels below the root.</param>
public sealed record TreeSummary(RingRange Range, string Root, int KeyCount, int Depth);
