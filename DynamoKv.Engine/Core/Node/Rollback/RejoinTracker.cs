using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Keeps a node from using the old data of a peer that is rejoining the cluster (docs/adr/0068).</summary>
/// <remarks>
/// The cluster reaps tombstones without a removed member. That member starts an audit when it learns that it has
/// rejoined, but its peers can know sooner. A join completes only after the member has learned of it.
/// </remarks>
internal sealed class RejoinTracker(NodeScope scope, MembershipRole membership)
{
    // The generation that each peer has reported for itself. Never enumerated.
    private readonly Dictionary<NodeId, int> _reportedGenerations = [];

    /// <summary>False while no peer can be in the middle of a rejoin.</summary>
    public bool IsActive => scope.AuditsRejoins && scope.Placement?.Next is not null;

    public void Record(Message.OfMembership gossip, NodeId sender)
    {
        var generation = gossip.View.Find(sender)?.Record.Generation ?? 0;
        if (generation > _reportedGenerations.GetValueOrDefault(sender))
        {
            _reportedGenerations[sender] = generation;
        }
    }

    /// <summary>Returns true if a peer may not know that it has rejoined, and may therefore serve old data.</summary>
    /// <remarks>A peer whose join was canceled is leaving, and may never have learned of the join.</remarks>
    public bool MayBeUnaware(NodeId peer) =>
        FindChangingRecord(peer)?.Generation > _reportedGenerations.GetValueOrDefault(peer);

    /// <summary>Returns true if a message may hold a hint that its sender has not audited.</summary>
    /// <remarks>A hint can arrive after the gossip that followed it, so hints wait for the end of the join.</remarks>
    public bool MayHoldUnauditedHint(Message.OfHandoff message, NodeId sender) =>
        message is not (Message.HintAcknowledged or Message.HintRefused)
        && (MayBeUnaware(sender) || FindChangingRecord(sender) is { Phase: MemberPhase.Joining, Generation: > 0 });

    private MemberRecord? FindChangingRecord(NodeId peer) =>
        IsActive && membership.View.Find(peer)?.Record is { Phase: MemberPhase.Joining or MemberPhase.Leaving } record
            ? record
            : null;
}
