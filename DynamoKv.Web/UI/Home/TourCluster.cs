using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Lab.Faults;
using DynamoKv.Web.UI.Lab.Requests;

namespace DynamoKv.Web.UI.Home;

/// <summary>The facts about the tour's key at one event, and the actions that follow from them.</summary>
internal sealed class TourCluster(ClusterSnapshot snapshot, HashRing ring, Quorum quorum)
{
    /// <summary>The simulated clients do not use this key.</summary>
    public static Key Key { get; } = Key.Of("cart:you");

    public ClusterSnapshot Snapshot => snapshot;

    public int MemberCount => ring.Members.Length;

    public Quorum Quorum => quorum.LimitTo(MemberCount);

    /// <summary>The key's replicas, ordered by name, as they are drawn.</summary>
    public NodeId[] Replicas { get; } =
        [.. ring.PreferenceListOf(Key, quorum.N).Where(snapshot.Nodes.ContainsKey).Order()];

    public NodeId[] UpReplicas => [.. Replicas.Intersect(GetNodes(NodeCondition.Up))];

    public NodeId[] DownReplicas => [.. Replicas.Intersect(GetNodes(NodeCondition.Down))];

    /// <summary>The replicas that store a value.</summary>
    public NodeId[] Holders => [.. Replicas.Where(node => GetValues([node]).Length > 0)];

    /// <summary>The running replica that reaches the most nodes, or null if no replica is running.</summary>
    public NodeId? Entry => UpReplicas.OrderByDescending(node => GetSide(node).Length).Cast<NodeId?>().FirstOrDefault();

    /// <summary>The replica to crash. It is the one that the user talks to only if no other is running.</summary>
    public NodeId Victim => UpReplicas.OrderBy(node => node == Entry).Concat(Replicas).FirstOrDefault();

    /// <summary>A replica that the first replica cannot reach, or null if no partition separates them.</summary>
    public NodeId? SeparatedReplica =>
        Replicas.Where(node => snapshot.IsCut(Replicas[0], node)).Cast<NodeId?>().FirstOrDefault();

    /// <summary>True if no running replica still avoids a node that it can reach.</summary>
    public bool HasReconnected => UpReplicas.All(node => !snapshot.Nodes[node].AvoidedPeers.Overlaps(GetSide(node)));

    public static string[] FormatValues(SiblingSet versions) =>
        [.. versions.Siblings.Where(version => !version.IsTombstone).Select(ClientResponseFormatter.FormatValue)];

    public NodeId[] GetNodes(NodeCondition condition) =>
    [
        .. snapshot.Nodes.Values.Where(node => node.Condition == condition).Select(node => node.Id)
            .Intersect(ring.Members.Select(member => member.Id)),
    ];

    /// <summary>Returns the running nodes that a node can reach, including itself.</summary>
    public NodeId[] GetSide(NodeId node) =>
        [.. GetNodes(NodeCondition.Up).Where(other => !snapshot.IsCut(node, other))];

    public string[] GetValues(IEnumerable<NodeId> nodes) =>
    [
        .. nodes.SelectMany(node => snapshot.Nodes[node].Rows.TryGetValue(Key, out var row) ? FormatValues(row) : [])
            .Distinct(),
    ];

    public ImmutableArray<ScenarioAction> CreateRestarts() =>
    [
        .. GetNodes(NodeCondition.Down).Select(node => new RestartAction(node)),
        .. GetNodes(NodeCondition.Paused).Select(node => new ResumeAction(node)),
    ];

    public ImmutableArray<ScenarioAction> CreateHeals() =>
        [.. snapshot.Faults.Values.Where(fault => !fault.Barriers.IsEmpty).Select(fault => new HealAction(fault.Id))];

    /// <summary>Cuts the picture near its middle, between the first and the last of at least two replicas.</summary>
    public PartitionAction CreatePartition()
    {
        var nodes = snapshot.Nodes.Keys.ToList();
        var size = Math.Clamp((nodes.Count + 1) / 2, nodes.IndexOf(Replicas[0]) + 1, nodes.IndexOf(Replicas[^1]));
        return FaultActionFactory.CreatePartition(snapshot, nodes.Take(size).ToHashSet());
    }
}
