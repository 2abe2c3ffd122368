// The state of a node at a given position in the event log.

namespace DynamoKv.Engine.Projections;

/// <summary>The lifecycle state of a node, as far as the event log shows.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NodeCondition
{
    /// <summary>The log has no events for the node yet.</summary>
    Unknown,

    Up,

    /// <summary>The node is running but does not process input.</summary>
    Paused,

    /// <summary>The process has stopped or, in a live cluster, has been unresponsive for too long.</summary>
    Down,

    /// <summary>The node does not respond but may still be running. Used only in a live cluster.</summary>
    Silent,
}

/// <summary>The state of a node at a given position in the event log.</summary>
/// <param name="Incarnation">The node's latest incarnation number, or 0 before its first start.</param>
/// <param name="StartedAt">The start time of the incarnation, or null while the node is not up.</param>
/// <param name="Suspects">The peers that this node considers unreachable.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeView(
    NodeId Id,
    NodeCondition Condition,
    long Incarnation,
    Instant? StartedAt,
    ImmutableSortedDictionary<Key, SiblingSet> Rows,
    ImmutableSortedSet<NodeId> Suspects)
{
    /// <summary>
    /// The zero-based display index. In a simulation, initial nodes are ordered by name, followed by the others in join
    /// order. In a live cluster, all nodes are ordered by name.
    /// </summary>
    public int Place { get; init; }

    /// <summary>The hints that the node stores, indexed by target node and then by key.</summary>
    public ImmutableSortedDictionary<NodeId, ImmutableSortedDictionary<Key, HintView>> Hints { get; init; } = HintReducer.Empty;

    /// <summary>The time below which the simulated clock cannot fall. Null if no fault has changed the clock.</summary>
    internal Instant? ClockFloor { get; init; }

    /// <summary>The peers that the node's failure detector marks as down.</summary>
    internal ImmutableSortedSet<NodeId> MarkedDown { get; init; } = [];

    /// <summary>The latest status and phase that the node has logged for each peer.</summary>
    internal ImmutableDictionary<NodeId, PeerAssessment> LoggedPeers { get; init; } =
        ImmutableDictionary<NodeId, PeerAssessment>.Empty;

    /// <summary>The peers that the node avoids. A live node's log has gaps, so only its report counts.</summary>
    internal ImmutableSortedSet<NodeId> AvoidedPeers => Suspects.Union(
        Told?.Peers.Values.Where(known => known.Status == PeerStatus.Down).Select(known => known.Peer) ?? MarkedDown);

    /// <summary>The peers for which <see cref="IsSuspiciousOf"/> is true, sorted.</summary>
    internal ImmutableArray<NodeId> SuspectedPeers =>
        [.. (Told?.Peers ?? LoggedPeers).Keys.Union(Suspects).Where(IsSuspiciousOf).Order()];

    /// <summary>The node's latest status report, or null if there is none. Always null in a simulation.</summary>
    public NodeStatusReport? Told { get; init; }

    /// <summary>The number of keys on disk. In a live cluster, <see cref="Rows"/> may hold only a subset.</summary>
    public long KeyCount => Told?.Keys ?? Rows.Count;

    /// <summary>True if the node's counts are known. False for a live node that has never responded.</summary>
    public bool AreCountsKnown => Told is not null || IsWhole;

    public long TombstoneCount => Told?.Tombstones ?? Rows.Values.Count(row => !row.HasLiveValue);

    /// <summary>The node's start time, or null unless the node is known to be running.</summary>
    public Instant? UpSince => Condition is NodeCondition.Down or NodeCondition.Silent ? null : StartedAt;

    public IEnumerable<HintBacklog> KeptHints =>
        Told?.Kept ?? Hints.Select(kept => new HintBacklog(kept.Key, kept.Value.Count, kept.Value.Values.Min(hint => hint.Since)));

    public int HintCount => Told is { } report ? (int)Math.Min(int.MaxValue, report.Kept.Sum(kept => kept.Count)) : Hints.Values.Sum(kept => kept.Count);

    /// <summary>Rows not yet flushed to disk, which a crash would lose (Dynamo paper, section 6.1).</summary>
    public ImmutableSortedDictionary<Key, SiblingSet> Buffered { get; init; } = ImmutableSortedDictionary<Key, SiblingSet>.Empty;

    /// <summary>True if the log has all of the node's events. A live node is traced only while it is viewed.</summary>
    public bool IsTraced { get; init; } = true;

    /// <summary>True if <see cref="Rows"/> contains every row on the node's disk, as in a simulation.</summary>
    public bool IsWhole => !HasMissingRows && KeyCount <= Rows.Count;

    /// <summary>True if the snapshot lacks some of a live node's rows. The reported key count may be stale.</summary>
    internal bool HasMissingRows { get; init; }

    /// <summary>True if a node in a live cluster is not responding, whether or not it is marked down.</summary>
    public bool IsSilent => Condition == NodeCondition.Silent || (Condition == NodeCondition.Down && Told is not null);

    public static NodeView Unheard(NodeId node) => new(
        node, NodeCondition.Unknown, 0, null, ImmutableSortedDictionary<Key, SiblingSet>.Empty, ImmutableSortedSet<NodeId>.Empty);

    /// <summary>Returns what the node believes about a peer. For a live node, only its report counts.</summary>
    internal PeerAssessment GetAssessment(NodeId peer) =>
        (Told?.Peers ?? LoggedPeers).GetValueOrDefault(peer, new PeerAssessment(peer, PeerStatus.Unknown, null));

    /// <summary>Returns true if a member missed a response to this node, or if its heartbeat is late.</summary>
    internal bool IsSuspiciousOf(NodeId peer) =>
        peer != Id && GetAssessment(peer) is { Phase: not MemberPhase.Removed, Status: var status }
        && (status is PeerStatus.Suspect or PeerStatus.Down || Suspects.Contains(peer));
}
