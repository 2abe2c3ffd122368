namespace DynamoKv.Web.UI.Cluster;

/// <summary>Picks out the first report of each membership change.</summary>
/// <remarks>Every node logs a change when it learns of it, and a new node also learns of all earlier changes.</remarks>
internal sealed class MembershipNewsFilter
{
    private readonly Dictionary<NodeId, (int Generation, MemberPhase Phase)> _phases = [];
    private readonly Dictionary<NodeId, MemberPhase> _phasesAfterGap = [];

    /// <summary>Accepts a placement as known, because the events that led to it may be missing from the log.</summary>
    public void ResumeFrom(Placement placement)
    {
        foreach (var member in placement.Current.Members)
        {
            _phasesAfterGap[member.Id] = MemberPhase.Joined;
        }

        foreach (var former in placement.Former)
        {
            _phasesAfterGap[former] = MemberPhase.Removed;
        }
    }

    /// <summary>Records a report, and returns true if the change was not known before.</summary>
    public bool Record(TraceEvent.MemberChanged change)
    {
        var phase = (change.Generation, change.Phase);
        var wasReported = _phases.TryGetValue(change.Member, out var known);
        if (wasReported && phase.CompareTo(known) <= 0)
        {
            return false;
        }

        _phases[change.Member] = phase;
        var happenedInGap = _phasesAfterGap.Remove(change.Member, out var afterGap) && afterGap == change.Phase;
        var isExistingMember = !wasReported && change.Phase == MemberPhase.Joined;
        return !happenedInGap && !isExistingMember;
    }
}
