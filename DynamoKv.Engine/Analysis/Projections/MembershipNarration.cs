using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Projections;

/// <summary>Builds captions for membership and failure detection events.</summary>
internal static class MembershipNarration
{
    public static Narration.CaptionDraft? Describe(LogEntry entry, TraceEvent.OfMembership membershipEvent) => membershipEvent switch
    {
        TraceEvent.MemberChanged changed => new(CaptionTone.Progress, FillTemplate(GetPhaseTemplate(changed, entry), entry.Node, changed.Member), null),
        TraceEvent.PeerStatusChanged { Status: PeerStatus.Down } down => new(
            CaptionTone.Fault,
            FillTemplate(
                "{0} marks {1} as down after {2} without a new heartbeat.",
                entry.Node, down.Peer, DurationText.Rounded(down.Silence)), null),
        TraceEvent.PeerStatusChanged { Status: PeerStatus.Suspect, Phi: > 0.5 } suspect => new(
            CaptionTone.Fault,
            FillTemplate(
                "{0} suspects {1} after {2} without a new heartbeat.",
                entry.Node, suspect.Peer, DurationText.Rounded(suspect.Silence)), null),
        TraceEvent.QuorumChanged { Next: { } next } => new(
            CaptionTone.Progress, FillTemplate(
                "{0} learns of a change to N = {1}, R = {2}, W = {3}. Until the change completes, both old and new quorums apply.",
                entry.Node, next.N, next.R, next.W), null),
        TraceEvent.QuorumChanged { Quorum: var quorum } => new(
            CaptionTone.Progress, FillTemplate("{0} now uses N = {1}, R = {2}, W = {3}.", entry.Node, quorum.N, quorum.R, quorum.W), null),
        TraceEvent.ChangeStaged staged => new(
            CaptionTone.Request,
            FillTemplate(staged.IsJoin ? "{0} stages a plan to add {1}. Nothing changes until the plan is committed."
                : "{0} stages a plan to decommission {1}. Nothing changes until the plan is committed.", entry.Node, staged.Member), null),
        TraceEvent.PlanEmptied { IsCommitted: true } => new(CaptionTone.Request, FillTemplate("{0} commits the staged membership plan.", entry.Node), null),
        TraceEvent.PlanEmptied => new(CaptionTone.Request, FillTemplate("{0} clears the staged membership plan.", entry.Node), null),
        TraceEvent.ChangeCompleted => new(
            CaptionTone.Mended, FillTemplate("{0} sees that all members are ready. The membership change is complete.", entry.Node), null),
        _ => null,
    };

    private static string GetPhaseTemplate(TraceEvent.MemberChanged changed, LogEntry entry) => changed.Phase switch
    {
        MemberPhase.Joining when changed.Member == entry.Node =>
            "{0} starts joining the cluster and now receives writes for its future ranges.",
        MemberPhase.Joined when changed.Member == entry.Node => "{0} is now a member of the cluster.",
        MemberPhase.Leaving when changed.Member == entry.Node =>
            "{0} starts leaving the cluster. Writes to its ranges now also go to their new replicas.",
        MemberPhase.Removed when changed.Member == entry.Node => "{0} has left the cluster.",
        MemberPhase.Joining => "{0} learns that {1} is joining. Writes to {1}'s future ranges now also go to {1}.",
        MemberPhase.Joined => "{0} now lists {1} as a member.",
        MemberPhase.Leaving => "{0} learns that {1} is leaving. Writes to {1}'s ranges now also go to their new replicas.",
        _ => "{0} learns that {1} has left the cluster.",
    };
}
