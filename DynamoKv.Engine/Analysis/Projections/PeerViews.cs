namespace DynamoKv.Engine.Projections;

/// <summary>Decides whose view of the cluster counts, so that all pages count the same suspicions.</summary>
internal sealed class PeerViews
{
    private readonly NodeView[] _nodesWithView;

    public PeerViews(IReadOnlyCollection<NodeView> nodes)
    {
        // A live node's log has gaps, so its view is unknown until its first report.
        var isLive = nodes.Any(node => node.Told is not null);
        _nodesWithView =
            [.. nodes.Where(node => node.Condition == NodeCondition.Up && (!isLive || node.Told is not null))];
    }

    /// <summary>Returns a cluster's nodes without the removed ones, unless they still act as members.</summary>
    public static IEnumerable<NodeView> ListCurrentNodes(ClusterSnapshot cluster)
    {
        var all = new PeerViews([.. cluster.Nodes.Values]);
        return cluster.Nodes.Values.Where(node => !all.IsRemoved(node.Id) || all.ActsAsMember(node));
    }

    /// <summary>Returns the peers that suspect a node, and the number of peers whose view is available.</summary>
    public static (NodeId[] Suspecting, int Observers) FindSuspicions(ClusterSnapshot cluster, NodeId node)
    {
        var observers = new PeerViews([.. ListCurrentNodes(cluster)]).GetObservers(node);
        NodeId[] suspecting = [.. observers.Where(peer => peer.IsSuspiciousOf(node)).Select(peer => peer.Id)];
        return (suspecting, observers.Length);
    }

    /// <summary>Returns true if every node that knows a node has removed it.</summary>
    public bool IsRemoved(NodeId node)
    {
        var informed = Array.FindAll(GetObservers(node), peer => Knows(peer, node));
        return informed.Length > 0 && informed.All(peer => peer.GetAssessment(node).Phase == MemberPhase.Removed);
    }

    private static bool Knows(NodeView observer, NodeId peer) =>
        observer.Suspects.Contains(peer)
        || observer.GetAssessment(peer) is not { Status: PeerStatus.Unknown, Phase: null or MemberPhase.Joined };

    private NodeView[] GetObservers(NodeId node) => Array.FindAll(_nodesWithView, peer => peer.Id != node);

    private bool ActsAsMember(NodeView node) =>
        _nodesWithView.Any(other => other.Id == node.Id)
        && node.GetAssessment(node.Id).Phase is not (MemberPhase.Leaving or MemberPhase.Removed);
}
