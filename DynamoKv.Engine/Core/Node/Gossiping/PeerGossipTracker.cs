namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Tracks which peers have gossiped since this node started.</summary>
internal sealed class PeerGossipTracker(NodeScope scope)
{
    // Never enumerated.
    private readonly HashSet<NodeId> _senders = [scope.Self];

    /// <summary>True if every member of the current ring has gossiped.</summary>
    public bool HaveAllGossiped => scope.Placement?.Current.Members.All(member => HasGossiped(member.Id)) == true;

    public bool HasGossiped(NodeId peer) => _senders.Contains(peer);

    public void Record(NodeId sender) => _senders.Add(sender);
}
