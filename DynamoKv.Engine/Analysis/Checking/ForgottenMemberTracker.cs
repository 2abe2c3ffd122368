namespace DynamoKv.Engine.Checking;

/// <summary>Tracks the former members whose disks or hints an operator gave up.</summary>
/// <param name="waitsForLeavingMembers">
/// False for the plain protocol, in which every leave gives up a member that is unreachable when the change completes.
/// </param>
internal sealed class ForgottenMemberTracker(bool waitsForLeavingMembers)
{
    private readonly HashSet<NodeId> _stopped = [];
    private readonly HashSet<(NodeId Observer, NodeId Peer)> _presumedDown = [];
    private readonly HashSet<(NodeId Member, int Generation)> _removals = [];
    private readonly HashSet<(NodeId Member, int Generation)> _knownDepartures = [];
    private readonly HashSet<(OperatorDecision Decision, int Generation)> _decisions = [];
    private readonly Dictionary<NodeId, int> _generations = [];
    private readonly Dictionary<NodeId, (OperatorDecision Decision, int Generation)> _givenUp = [];

    /// <summary>Returns the decision under which a former member was removed, or null if there was none.</summary>
    public OperatorDecision? Find(NodeId node) => _givenUp.GetValueOrDefault(node).Decision;

    /// <summary>Records a decision, which takes effect when the member's current generation is removed.</summary>
    public void Record(OperatorDecision decision) =>
        _decisions.Add((decision, _generations.GetValueOrDefault(decision.Member)));

    /// <summary>Returns the decision that takes effect with the event, or null if there is none.</summary>
    public OperatorDecision? ProcessEvent(TraceEvent what, NodeId node)
    {
        switch (what)
        {
            case WorldEvent.NodeCrashed or WorldEvent.NodePaused: _stopped.Add(node); break;
            case WorldEvent.NodeRestarted or WorldEvent.NodeResumed: _stopped.Remove(node); break;
            case TraceEvent.PeerStatusChanged { Status: PeerStatus.Down } peer:
                _presumedDown.Add((node, peer.Peer));
                break;
            case TraceEvent.PeerStatusChanged peer: _presumedDown.Remove((node, peer.Peer)); break;
            case TraceEvent.MemberChanged changed: return ProcessChange(changed, node);
            default: break;
        }

        return null;
    }

    private OperatorDecision? ProcessChange(TraceEvent.MemberChanged changed, NodeId observer)
    {
        var (member, generation) = (changed.Member, changed.Generation);
        _generations[member] = Math.Max(generation, _generations.GetValueOrDefault(member));
        if (member == observer && changed.Phase == MemberPhase.Leaving)
        {
            _knownDepartures.Add((member, generation));
        }

        if (changed.Phase == MemberPhase.Joined && generation > _givenUp.GetValueOrDefault(member).Generation)
        {
            _givenUp.Remove(member);
        }

        var isFirstReport = changed.Phase == MemberPhase.Removed && _removals.Add((member, generation));
        if (!isFirstReport || FindDecision(member, generation, observer) is not { } decision)
        {
            return null;
        }

        _givenUp[member] = (decision, generation);
        return decision;
    }

    private OperatorDecision? FindDecision(NodeId member, int generation, NodeId observer)
    {
        OperatorDecision disk = new(member, IsForgotten: true), hints = new(member, IsForgotten: false);
        var isUnreachable = _stopped.Contains(member)
            || _presumedDown.Contains((observer, member))
            || !_knownDepartures.Contains((member, generation));
        return _decisions.Contains((disk, generation)) || (isUnreachable && !waitsForLeavingMembers) ? disk
            : _decisions.Contains((hints, generation)) ? hints
            : null;
    }
}
