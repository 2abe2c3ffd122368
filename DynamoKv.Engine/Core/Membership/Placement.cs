// Maps keys to replicas, including during a membership change.

namespace DynamoKv.Engine.Membership;

/// <summary>One node's view of which replicas store each key.</summary>
/// <remarks>
/// During a membership change there are two rings, and an operation needs a quorum in both. Quorums therefore overlap
/// even if only some coordinators know that the change has completed.
/// </remarks>
/// <param name="Current">The ring whose members hold the data.</param>
/// <param name="Next">The ring after the pending change, or null if no change is in progress.</param>
/// <param name="Epoch">The membership epoch. A higher epoch is newer.</param>
public sealed record Placement(HashRing Current, HashRing? Next, long Epoch)
{
    private readonly Quorum? _nextQuorum;

    /// <summary>The cluster's N, R and W. With fewer than N members, every member replicates every key.</summary>
    public Quorum Quorum { get; init; } = Quorum.Default;

    /// <summary>The N, R and W after the pending change, or <see cref="Quorum"/> if only members change.</summary>
    public Quorum NextQuorum
    {
        get => _nextQuorum ?? Quorum;
        init => _nextQuorum = value;
    }

    public ReplicaGroup GroupOf(RingPosition position) => GroupOf(position, Quorum.N, NextQuorum.N);

    /// <summary>Returns the first <paramref name="count"/> replicas in a key's preference list.</summary>
    public ReplicaGroup GroupOf(RingPosition position, int count) => GroupOf(position, count, count);

    /// <summary>The removed members, sorted by node ID. They may still hold data not yet handed off.</summary>
    public ImmutableArray<NodeId> Former { get; init; } = [];

    internal ImmutableArray<NodeId> RejoinedMembers { get; init; } = [];

    /// <summary>Returns true if a node owns keys now or will own keys after the pending change.</summary>
    public bool HasMember(NodeId node) => Current.HasMember(node) || Next?.HasMember(node) == true;

    /// <summary>Returns true if the pending change removes a node.</summary>
    internal bool IsLeaving(NodeId node) => Next is { } next && Current.HasMember(node) && !next.HasMember(node);

    /// <summary>Returns true if a node is a replica for a ring position, now or after the pending change.</summary>
    public bool IsReplica(NodeId node, RingPosition position) => GroupOf(position).Contains(node);

    /// <summary>
    /// Returns true if a node is among the first <paramref name="count"/> replicas of a position in the current or the
    /// next ring.
    /// </summary>
    public bool IsReplica(NodeId node, RingPosition position, int count) => GroupOf(position, count).Contains(node);

    private ReplicaGroup GroupOf(RingPosition position, int count, int nextCount)
    {
        var primaries = Current.PreferenceList(position, count);
        var next = Next?.PreferenceList(position, nextCount) ?? primaries;
        return new ReplicaGroup(primaries, primaries.AsSpan().SequenceEqual(next.AsSpan()) ? primaries : next);
    }
}

/// <summary>A key's replicas before and after the pending membership change.</summary>
/// <param name="Primaries">The replicas in the current ring, in preference order.</param>
/// <param name="Next">The replicas in the next ring. The same array instance if the key is unaffected.</param>
public readonly record struct ReplicaGroup(ImmutableArray<NodeId> Primaries, ImmutableArray<NodeId> Next)
{
    /// <summary>True if the pending change alters the key's replicas.</summary>
    public bool IsMoving => Primaries != Next;

    internal bool Contains(NodeId node) => Primaries.Contains(node) || Next.Contains(node);
}
