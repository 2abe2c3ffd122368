using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Keeps the old data of a removed member, this node or a peer, out of use (docs/adr/0068).</summary>
/// <remarks>
/// The cluster reaps tombstones without a removed member. That member starts an audit when it learns that it has
/// rejoined, but its peers can know sooner. A join completes only after the member has learned of it.
/// </remarks>
/// <param name="startAudit">Starts the <see cref="RollbackAudit"/>, and throws if the disk is full.</param>
internal sealed class RejoinTracker(NodeScope scope, LocalReplica local, MembershipRole membership, Action startAudit)
{
    // Unlike the flag for restored rows, this marker outlasts their handoff, which can end before any peer responds.
    private const string RestoredMarkerName = "rejoin/restored";

    // The generation that each peer has reported for itself. Never enumerated.
    private readonly Dictionary<NodeId, int> _reportedGenerations = [];

    /// <summary>False while no peer can be in the middle of a rejoin.</summary>
    public bool IsActive => scope.AuditsRejoins && scope.Placement?.Next is not null;

    /// <summary>True if this disk replaces another, so its list of members may include one that was removed.</summary>
    public bool MayCopyFromRemovedNode => scope.AuditsRejoins && !membership.DiskRegistry.MayBeFirstDisk;

    private bool HasData => local.Statistics.Keys > 0 || local.Buffer.Count > 0 || local.Store.HintTargets.Count > 0;

    private bool IsRestored => local.Store.ReadMetadata(RestoredMarkerName) is not null;

    /// <summary>Marks an empty store that receives a backup, before its node starts.</summary>
    public static void MarkRestored(IReplicaStore store) => store.WriteMetadata(RestoredMarkerName, new byte[] { 1 });

    /// <summary>
    /// Starts an audit if a peer's view shows that this node has rejoined with old data, or may have copied old data
    /// from a removed node.
    /// </summary>
    /// <returns>False if the disk is too full to record the audit. The next gossip message repeats the view.</returns>
    public bool TryStartAuditIfOutdated(MembershipView reported)
    {
        var isOutdated = scope.AuditsRejoins && (HasRejoined(reported) || HasMissedRemoval(reported));
        if (!isOutdated || !HasData)
        {
            return true;
        }

        // The message also carries a horizon that covers everything that the cluster has reaped meanwhile.
        if (!membership.DiskRegistry.Horizon.IsSaved)
        {
            return false;
        }

        try
        {
            startAudit();
            return true;
        }
        catch (StoreFullException)
        {
            return false;
        }
    }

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

    // A disk without a revision has never been in contact with the cluster, so it is empty or holds a restored backup.
    private bool HasRejoined(MembershipView reported) =>
        reported.Find(scope.Self)?.Record is { Phase: not MemberPhase.Removed } record
        && record.Generation > membership.View.Find(scope.Self)?.Record.Generation
        && membership.DiskRegistry.Current?.Find(scope.Self).Revision > 0
        && !RejoinedBeforeRestore(record);

    // A removal completes only after every remaining member has stored that the node is leaving. A member that never
    // saw that phase has lost its disk since, and has treated the removed node as a source for its rebuild.
    private bool HasMissedRemoval(MembershipView reported) =>
        reported.Epoch > membership.View.Epoch
        && reported.Find(scope.Self)?.Record.IsInCurrentRing == true
        && membership.View.Members.Any(known => reported.Find(known.Record.Id)?.Record is { } record
            && WasRemoved(known.Record, record) && !RejoinedBeforeRestore(record) && MayHaveCopiedFrom(record.Id));

    // A restored disk without the cluster's identity has met only other new disks, whose lists of founders show no
    // rejoin. A join needs the joining member, so another disk has completed this node's own. If that disk came after
    // this one, its revisions reveal a rollback, which starts the audit instead.
    private bool RejoinedBeforeRestore(MemberRecord reported) =>
        membership.DiskRegistry.Current is { ClusterId: 0 } && IsRestored
        && (reported.Phase == MemberPhase.Joined || IsLeavingAfterEarlierJoin(reported));

    // A leave may be a canceled join, which no other disk has completed. Only the time of the join can then tell.
    private bool IsLeavingAfterEarlierJoin(MemberRecord reported) =>
        reported is { Phase: MemberPhase.Leaving, Stays: [.., var latest] }
        && membership.DiskRegistry.IsDiskNewerThan(latest.JoinedAt);

    // An audit would undo a restore. A restored node requests no data from a peer before that peer has gossiped, and
    // the gossip carries a revision of the peer's disk, also through other nodes. An empty disk does not wait.
    private bool MayHaveCopiedFrom(NodeId removed) =>
        !IsRestored || membership.DiskRegistry.Current?.Find(removed).Revision != 0;

    private static bool WasRemoved(MemberRecord known, MemberRecord reported) => known.Phase == MemberPhase.Joined
        && reported.Step >= (known with { Phase = MemberPhase.Removed }).Step;

    private MemberRecord? FindChangingRecord(NodeId peer) =>
        IsActive && membership.View.Find(peer)?.Record is { Phase: MemberPhase.Joining or MemberPhase.Leaving } record
            ? record
            : null;
}
