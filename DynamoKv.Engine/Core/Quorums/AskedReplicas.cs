namespace DynamoKv.Engine.Quorums;

/// <summary>The nodes that an operation contacts, and the key's primary replicas.</summary>
/// <param name="Nodes">Distinct nodes in preference order, at most <see cref="QuorumCounter.MaxAsked"/>.</param>
/// <param name="Primaries">The key's primary replicas, whether contacted or not.</param>
/// <param name="Next">
/// The primary replicas after a pending membership change, or the same array if the key is not moving. Both groups need
/// a quorum, so that quorums intersect even if only some coordinators have seen the change complete.
/// </param>
/// <param name="StandIns">The fallback nodes among the contacted nodes.</param>
public sealed record AskedReplicas(
    ImmutableArray<NodeId> Nodes, ImmutableArray<NodeId> Primaries, ImmutableArray<NodeId> Next, ImmutableArray<FallbackReplica> StandIns)
{
    /// <summary>True while the key is moving. The old and the new replicas then each need a quorum.</summary>
    public bool IsMoving => Primaries != Next;

    /// <summary>
    /// The key's future replicas that also count toward the current ring's quorum, each in place of an unreachable
    /// replica. They store a write as their own row, and may not have received the key's earlier versions yet.
    /// </summary>
    internal ImmutableArray<NodeId> SubstituteOwners { get; init; } = [];

    /// <summary>True if a fallback node or a future replica takes the place of a primary replica.</summary>
    internal bool HasSubstitutes => !StandIns.IsEmpty || !SubstituteOwners.IsEmpty;

    /// <summary>Returns true if the node is a primary replica before or after the membership change.</summary>
    internal bool IsOwner(NodeId node) => Primaries.Contains(node) || Next.Contains(node);

    /// <summary>Returns the primary replica that a fallback node substitutes for, or null for other nodes.</summary>
    public NodeId? IntendedOf(NodeId holder)
    {
        foreach (var standIn in StandIns)
        {
            if (standIn.Holder == holder)
            {
                return standIn.Intended;
            }
        }

        return null;
    }

    /// <summary>Returns the fallback node most recently contacted for a primary replica, or null if none.</summary>
    public NodeId? NewestStandInOf(NodeId intended)
    {
        for (var i = StandIns.Length - 1; i >= 0; i--)
        {
            if (StandIns[i].Intended == intended)
            {
                return StandIns[i].Holder;
            }
        }

        return null;
    }

    public AskedReplicas With(FallbackReplica standIn) => this with { Nodes = Nodes.Add(standIn.Holder), StandIns = StandIns.Add(standIn) };

    /// <summary>
    /// Returns a bit mask of the nodes that count toward a replica group's quorum: the group's members and their
    /// fallback nodes. If the key is not moving, every contacted node counts.
    /// </summary>
    internal ulong GetCountingMask(ImmutableArray<NodeId> group)
    {
        if (!IsMoving)
        {
            return NodeBitmask.GetFullMask(Nodes);
        }

        var bits = NodeBitmask.GetMask(Nodes, group);
        foreach (var (holder, intended) in StandIns)
        {
            bits |= group.Contains(intended) ? NodeBitmask.GetMask(Nodes, holder) : 0;
        }

        return bits;
    }
}
