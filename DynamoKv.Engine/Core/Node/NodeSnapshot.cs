using System.Text.Json.Serialization;
using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Engine.Node;

/// <summary>A point-in-time view of a node's state.</summary>
/// <param name="Incarnation">The current incarnation, or 0 if the node has not started.</param>
/// <param name="PendingOperations">The unfinished operations that the node coordinates or has forwarded.</param>
/// <param name="Suspects">The sorted list of peers that the node suspects are down.</param>
public sealed record NodeSnapshot(
    NodeId Self, long Incarnation, int PendingOperations, ImmutableArray<NodeId> Suspects, StoreStatistics Store)
{
    /// <summary>The node's view of the key placement, or null until the node discovers a cluster.</summary>
    public required Placement? Placement { get; init; }

    /// <summary>True if the node owns keys now or will own keys after the pending membership change.</summary>
    public bool IsMember => Placement?.HasMember(Self) == true;

    /// <summary>The time at which the node last started.</summary>
    [JsonPropertyName("LifeBegan")]
    public Instant StartedAt { get; init; }

    public required HandoffSnapshot Handoff { get; init; }

    public required MembershipSnapshot Membership { get; init; }

    /// <summary>The state of incoming and outgoing range transfers (Dynamo paper, section 4.9).</summary>
    public TransferSnapshot Transfers { get; init; } = TransferSnapshot.None;

    /// <summary>The anti-entropy state, or null if anti-entropy is disabled.</summary>
    public AntiEntropySnapshot? AntiEntropy { get; init; }

    /// <summary>True while the node is fetching its data from peers, or is handing off rows from a backup.</summary>
    public bool IsRebuilding => AntiEntropy is { FilledFrom: [_, ..] } || Transfers.HasRestoredRows;

    /// <summary>The nodes blocking tombstone removal, or null if there are none or they are not reported.</summary>
    public ReapBlockers? Reaping { get; init; }

    /// <summary>
    /// The number of rows acknowledged but not yet written to disk. A crash loses these rows (Dynamo paper, section
    /// 6.1).
    /// </summary>
    public int BufferedRows { get; init; }

    /// <summary>The number of corrupt rows that a real node has found and not yet repaired.</summary>
    public int CorruptRows { get; init; }

    /// <summary>The admission control state, or null if background work is not throttled.</summary>
    public AdmissionSnapshot? Admission { get; init; }

    /// <summary>The clock measurements, or null if the node is simulated.</summary>
    internal ClockStatus? Clocks { get; init; }

    /// <summary>The audit that follows a disk rollback, or null if none is in progress.</summary>
    [JsonInclude]
    internal AuditStatus? Audit { get; init; }

    /// <summary>Null if reaping is disabled, or if the node's release keeps deletes only for the grace period.</summary>
    [JsonInclude]
    internal RetentionStatus? Retention { get; init; }

    /// <summary>True if the node refuses new values.</summary>
    [JsonInclude]
    internal bool? IsDiskFull { get; init; }

    /// <summary>How much of its disk reserve the node has used.</summary>
    [JsonInclude]
    internal ReserveLevel ReserveLevel { get; init; }

    /// <summary>The error that keeps a real node from working, such as a full disk. Null if there is none.</summary>
    internal string? HostError { get; init; }

    /// <summary>A real node's warnings about its links and settings.</summary>
    internal IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>A real node's warnings about members that two processes claim to be.</summary>
    internal IReadOnlyList<string> DuplicateWarnings { get; init; } = [];

    /// <summary>The warnings that a real node is short of a resource. The status shows them for every member.</summary>
    internal IReadOnlyList<string> ResourceWarnings { get; init; } = [];

    /// <summary>The subjects of a real node's warnings.</summary>
    [JsonInclude]
    internal NodeWarningKinds WarningKinds { get; init; }

    /// <summary>The peers to which a real node's link is broken, or null if the node does not report them.</summary>
    internal IReadOnlyList<NodeId>? BrokenLinks { get; init; }

    /// <summary>A real node's warning that it would not find its cluster after losing its disk, or null.</summary>
    internal string? SeedWarning { get; init; }

    /// <summary>The warning that a real member's rack setting differs from its rack in the ring, if it does.</summary>
    internal string? RackWarning { get; init; }

    /// <summary>The state of a real node's secrets, or null in a simulation.</summary>
    internal SecretsStatus? Secrets { get; init; }
}
