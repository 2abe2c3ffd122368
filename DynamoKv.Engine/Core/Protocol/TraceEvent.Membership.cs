// Trace events for membership and failure detection (Dynamo paper, section 4.8).

namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    public closed record OfMembership : TraceEvent;

    /// <summary>The node learned of a new member or of a change in a member's phase.</summary>
    public sealed record MemberChanged(NodeId Member, MemberPhase Phase, int Generation) : OfMembership;

    /// <summary>The node's key placement changed.</summary>
    /// <param name="Members">The members of the current ring.</param>
    /// <param name="Next">The members of the next ring, or empty if no change is in progress.</param>
    public sealed record PlacementChanged(long Epoch, ImmutableArray<NodeId> Members, ImmutableArray<NodeId> Next) : OfMembership;

    /// <summary>The node learned that a change to the cluster's N, R and W started or completed.</summary>
    /// <param name="Quorum">The active settings.</param>
    /// <param name="Next">The pending settings, or null if the change has completed.</param>
    public sealed record QuorumChanged(Quorum Quorum, Quorum? Next) : OfMembership;

    /// <summary>The failure detector changed a peer's status.</summary>
    /// <param name="Phi">The suspicion level.</param>
    /// <param name="Silence">The time since the peer's last heartbeat.</param>
    public sealed record PeerStatusChanged(NodeId Peer, PeerStatus Status, double Phi, TimeSpan Silence) : OfMembership;

    public sealed record ChangeStaged(NodeId Member, bool IsJoin) : OfMembership;

    /// <summary>The staged membership changes were committed or discarded.</summary>
    public sealed record PlanEmptied(bool IsCommitted, ImmutableArray<NodeId> Joining, ImmutableArray<NodeId> Leaving) : OfMembership;

    /// <summary>The node completed a membership change because all members were ready.</summary>
    public sealed record ChangeCompleted(long Epoch) : OfMembership;
}
