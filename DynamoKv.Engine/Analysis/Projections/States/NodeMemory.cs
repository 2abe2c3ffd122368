namespace DynamoKv.Engine.Projections.States;

/// <summary>An immutable view of a node's in-memory state, built from its events and reset by a crash.</summary>
internal sealed record NodeMemory(NodeId Node)
{
    /// <summary>The latest status that this node has reported for each peer.</summary>
    public ImmutableSortedDictionary<NodeId, PeerOpinion> Peers { get; init; } = ImmutableSortedDictionary<NodeId, PeerOpinion>.Empty;

    public ImmutableList<NodeOperation> Operations { get; init; } = [];

    /// <summary>The membership epoch known to the node, or 0 for the initial membership.</summary>
    public long Epoch { get; init; }

    /// <summary>The ring members known to the node, or empty for the initial membership.</summary>
    public ImmutableArray<NodeId> Members { get; init; } = [];

    /// <summary>The members after the pending membership change, or empty if no change is pending.</summary>
    public ImmutableArray<NodeId> Next { get; init; } = [];

    /// <summary>True if the node's Merkle trees are fully built, or null if the node has not reported yet.</summary>
    public bool? AreTreesReady { get; init; }

    public bool IsAntiEntropyPaused { get; init; }

    /// <summary>The peer in the current anti-entropy exchange, or null if no exchange is in progress.</summary>
    public NodeId? ComparesWith { get; init; }

    /// <summary>The start time of the last anti-entropy exchange since the node started, or null if none.</summary>
    public Instant? ComparedAt { get; init; }

    /// <summary>True while the node's transfers are paused. The setting survives a restart.</summary>
    public bool AreTransfersPaused { get; init; }

    /// <summary>The nodes from which this node is currently receiving data transfers.</summary>
    public ImmutableSortedSet<NodeId> TakesFrom { get; init; } = ImmutableSortedSet<NodeId>.Empty;

    /// <summary>The keys of corrupted rows that have not been rewritten yet.</summary>
    public ImmutableSortedSet<Key> Damaged { get; init; } = ImmutableSortedSet<Key>.Empty;

    /// <summary>The number of rows permanently removed and of disk writes rejected since the node started.</summary>
    public (int Removed, int Refused) Counts { get; init; }

    public PeerOpinion OpinionOf(NodeId peer) => Peers.GetValueOrDefault(peer, PeerOpinion.None);

    public NodeMemory Apply(IEnumerable<LogEntry> entries) =>
        entries.Aggregate(this, (memory, entry) => memory.Apply(entry));

    public NodeMemory Apply(LogEntry entry) => entry.What switch
    {
        WorldEvent.NodeCrashed crashed when crashed.Node == Node => new NodeMemory(Node) { Epoch = Epoch, Members = Members, Next = Next, AreTransfersPaused = AreTransfersPaused },
        WorldEvent => this,
        _ when entry.Node != Node => this,
        TraceEvent.OfMembership traceEvent => NodeMemoryReducer.ApplyMembershipEvent(this, traceEvent, entry.At),
        TraceEvent.OfAntiEntropy traceEvent => NodeMemoryReducer.ApplyAntiEntropyEvent(this, traceEvent, entry.At),
        TraceEvent.OfTransfer traceEvent => NodeMemoryReducer.ApplyTransferEvent(this, traceEvent),
        TraceEvent.VersionsStored stored => this with { Damaged = Damaged.Remove(stored.Key) },
        TraceEvent.RowRemoved removed => this with { Damaged = Damaged.Remove(removed.Key), Counts = Counts with { Removed = Counts.Removed + 1 } },
        TraceEvent.RowDamaged damaged => this with { Damaged = Damaged.Add(damaged.Key) },
        TraceEvent.WriteRefused => this with { Counts = Counts with { Refused = Counts.Refused + 1 } },
        TraceEvent.PeerSuspected suspected => this with { Peers = Peers.SetItem(suspected.Peer, OpinionOf(suspected.Peer) with { PassedBySince = entry.At }) },
        TraceEvent.PeerHeardAgain recovered => this with { Peers = Peers.SetItem(recovered.Peer, OpinionOf(recovered.Peer) with { PassedBySince = null }) },
        _ => this with { Operations = NodeOperationReducer.Apply(Operations, entry) },
    };
}
