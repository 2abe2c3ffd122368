// Snapshots of a node's incoming and outgoing range transfers, for display.
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>A snapshot of a node's range transfers (Dynamo paper, section 4.9).</summary>
/// <param name="IsPaused">Whether an administrator has paused transfers on this node.</param>
/// <param name="Transfers">The transfers of the pending change, outgoing first.</param>
/// <param name="StraysLeft">The number of orphaned rows found but not yet handed off.</param>
public sealed record TransferSnapshot(bool IsPaused, ImmutableArray<TransferView> Transfers, long StraysLeft)
{
    public static TransferSnapshot None { get; } = new(IsPaused: false, [], StraysLeft: 0);

    /// <summary>True while the node may hold rows from a backup that belong on other nodes.</summary>
    public bool HasRestoredRows { get; init; }

    /// <summary>Null if the node neither sends nor accepts orphaned rows during a change.</summary>
    [JsonInclude]
    internal OrphanedRowStatus? Orphans { get; init; }
}

/// <summary>The state of a range transfer.</summary>
public enum TransferState
{
    /// <summary>The target has not requested any rows yet.</summary>
    Offered,

    Running,

    /// <summary>The peer is not responding, or an error blocks the transfer.</summary>
    Waiting,

    /// <summary>
    /// An administrator has paused transfers on the source or the target, or the transfer is suspended because the
    /// node that it replaces has returned.
    /// </summary>
    Paused,

    Done,
}

/// <summary>One transfer as seen by its source or its target.</summary>
/// <param name="InsteadOf">The unresponsive node that the source replaces, if any.</param>
/// <param name="Reason">The cause of the transfer, such as "F is joining".</param>
/// <param name="KeysDone">
/// The number of keys received. On the source, the number sent since it started, including resends.
/// </param>
/// <param name="KeysTotal">The estimated total, or null if unknown.</param>
/// <param name="KeysPerSecond">The recent average key rate.</param>
/// <param name="BytesPerSecond">The recent average throughput of keys and values.</param>
/// <param name="Problem">A description of what blocks or suspends the transfer, if anything.</param>
public sealed record TransferView(
    NodeId Source, NodeId? InsteadOf, NodeId Target, int Ranges, string Reason, long KeysDone, long? KeysTotal,
    double KeysPerSecond, double BytesPerSecond, TransferState State, string? Problem);
