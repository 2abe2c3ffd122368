namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Tracks which peers have gossiped since this node started, and whether they run an older release.</summary>
internal sealed class PeerGossipTracker(NodeScope scope)
{
    // Older releases send no reap horizon. Never enumerated.
    private readonly Dictionary<NodeId, bool> _sendsHorizon = new() { [scope.Self] = true };

    /// <summary>True if every current and joining member is known to accept contexts that are bound to a key.</summary>
    public bool AllAcceptBoundContexts =>
        scope.Placement is { } placement && IsUpgraded(placement.Current) && IsUpgraded(placement.Next);

    /// <summary>True if every member of the current ring has gossiped.</summary>
    public bool HaveAllGossiped => scope.Placement?.Current.Members.All(member => HasGossiped(member.Id)) == true;

    public bool HasGossiped(NodeId peer) => _sendsHorizon.ContainsKey(peer);

    public void Record(Message.OfMembership gossip, NodeId sender) =>
        _sendsHorizon[sender] = gossip.Horizon is not null;

    // The host asks after every commit, so this loop must not allocate.
    private bool IsUpgraded(HashRing? ring)
    {
        foreach (var member in ring?.Members ?? [])
        {
            if (!_sendsHorizon.GetValueOrDefault(member.Id))
            {
                return false;
            }
        }

        return true;
    }
}
