namespace DynamoKv.Engine.Checking;

/// <summary>Tracks the former members that were removed while they were unreachable.</summary>
internal sealed class ForgottenMemberTracker
{
    private readonly HashSet<NodeId> _stopped = [];
    private readonly HashSet<(NodeId Observer, NodeId Peer)> _presumedDown = [];
    private readonly HashSet<(NodeId Member, int Generation)> _removals = [];
    private readonly HashSet<(NodeId Member, int Generation)> _knownDepartures = [];
    private readonly Dictionary<NodeId, int> _forgottenGenerations = [];

    public bool Contains(NodeId node) => _forgottenGenerations.ContainsKey(node);

    /// <summary>Returns the member that the event removed while it was unreachable, or null if there is none.</summary>
    public NodeId? ProcessEvent(TraceEvent what, NodeId node)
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

    private NodeId? ProcessChange(TraceEvent.MemberChanged changed, NodeId observer)
    {
        var (member, generation) = (changed.Member, changed.Generation);
        if (member == observer && changed.Phase == MemberPhase.Leaving)
        {
            _knownDepartures.Add((member, generation));
        }

        if (changed.Phase == MemberPhase.Joined && generation > _forgottenGenerations.GetValueOrDefault(member))
        {
            _forgottenGenerations.Remove(member);
        }

        var isFirstReport = changed.Phase == MemberPhase.Removed && _removals.Add((member, generation));
        var isUnreachable = _stopped.Contains(member)
            || _presumedDown.Contains((observer, member))
            || !_knownDepartures.Contains((member, generation));
        if (!isFirstReport || !isUnreachable)
        {
            return null;
        }

        _forgottenGenerations[member] = generation;
        return member;
    }
}
