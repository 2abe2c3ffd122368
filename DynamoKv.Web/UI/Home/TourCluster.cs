using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Web.UI.Home;

/// <summary>The facts about the tour's key at one event, and the actions that follow from them.</summary>
internal sealed class TourCluster(ClusterSnapshot snapshot, HashRing ring, Quorum quorum)
{
    /// <summary>
    /// On the demo's ring, this key is followed by three wide shares of different nodes, so its replicas can be read
    /// from the picture. The simulated clients do not use it.
    /// </summary>
    public static Key Key { get; } = Key.Of("tour/cart");

    public ClusterSnapshot Snapshot => snapshot;

    public int MemberCount => ring.Members.Length;

    public NodeView[] Members =>
        [.. ring.Members.Select(member => snapshot.Nodes.GetValueOrDefault(member.Id)).OfType<NodeView>()];

    public Quorum Quorum => quorum.LimitTo(MemberCount);

    /// <summary>The key's replicas, in the order in which they follow the key on the ring.</summary>
    public NodeId[] PreferenceList { get; } =
        [.. ring.PreferenceListOf(Key, quorum.N).Where(snapshot.Nodes.ContainsKey)];

    /// <summary>The key's replicas, ordered by name, as they are drawn.</summary>
    public NodeId[] Replicas => [.. PreferenceList.Order()];

    public NodeId[] UpReplicas => [.. Replicas.Intersect(GetNodes(NodeCondition.Up))];

    public NodeId[] DownReplicas => [.. Replicas.Intersect(GetNodes(NodeCondition.Down))];

    /// <summary>The replicas that store a value.</summary>
    public NodeId[] Holders => [.. Replicas.Where(node => GetValues([node]).Length > 0)];

    /// <summary>The replicas that lack a write that another replica has.</summary>
    public NodeId[] Outdated => [.. Replicas.Where(node => !GetClock([node]).Equals(GetClock(Replicas)))];

    /// <summary>The key's hints, which the tour calls copies.</summary>
    public (NodeId Keeper, NodeId Target)[] Copies =>
    [
        .. from node in snapshot.Nodes.Values
           from hints in node.Hints
           where hints.Value.ContainsKey(Key)
           select (node.Id, hints.Key),
    ];

    /// <summary>The running replica that reaches the most nodes, preferably a current one, or null.</summary>
    public NodeId? Entry => UpReplicas.OrderByDescending(node => GetSide(node).Length)
        .ThenBy(Outdated.Contains).Cast<NodeId?>().FirstOrDefault();

    /// <summary>The replica to crash. It is the one that the user talks to only if no other is running.</summary>
    public NodeId Victim => UpReplicas.OrderBy(node => node == Entry).Concat(Replicas).FirstOrDefault();

    /// <summary>A replica that the first replica cannot reach, or null if no partition separates them.</summary>
    public NodeId? SeparatedReplica =>
        Replicas.Where(node => snapshot.IsCut(Replicas[0], node)).Cast<NodeId?>().FirstOrDefault();

    public NodeId NearReplica => Replicas[0];

    public NodeId FarReplica => SeparatedReplica ?? Replicas[^1];

    /// <summary>True if no running replica still avoids a node that it can reach.</summary>
    public bool HasReconnected => UpReplicas.All(node => !snapshot.Nodes[node].AvoidedPeers.Overlaps(GetSide(node)));

    public static TourCluster At(IClusterSession run, ClusterSnapshot snapshot) =>
        new(snapshot, run.PlacementAt(snapshot.EventNumber).Current, run.OptionsAt(snapshot.EventNumber).Quorum);

    public static TourCluster AtHead(IClusterSession run) => At(run, run.Current.Head);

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

    public string[] GetValues(IEnumerable<NodeId> nodes) => [.. GetRows(nodes).SelectMany(FormatValues).Distinct()];

    /// <summary>Returns the context that a read from the nodes would return, or null if they store nothing.</summary>
    public CausalContext? GetContext(IEnumerable<NodeId> nodes) =>
        GetClock(nodes) is { IsEmpty: false } clock ? new CausalContext(clock, FastestReplica: null) : null;

    /// <summary>Returns the copies that are kept on a node's side of the network.</summary>
    public (NodeId Keeper, NodeId Target)[] GetCopiesNear(NodeId node) =>
        [.. Copies.Where(copy => GetSide(node).Contains(copy.Keeper))];

    /// <summary>Returns true if a fallback node could still take a copy for a replica out of reach.</summary>
    public bool AwaitsCopy(NodeId node) => GetCopiesNear(node).Length
        < Math.Min(Replicas.Except(GetSide(node)).Count(), GetSide(node).Except(Replicas).Count());

    /// <summary>Creates a command to deliver each copy whose replica can be reached again.</summary>
    public ImmutableArray<ScenarioAction> CreateHandoffs() =>
    [
        .. from copy in Copies
           where GetSide(copy.Keeper).Contains(copy.Target) && GetSide(copy.Target).Contains(copy.Keeper)
           select new CommandAction(copy.Keeper, new NodeCommand.DeliverHints(0, copy.Target)),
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

    private IEnumerable<SiblingSet> GetRows(IEnumerable<NodeId> nodes) =>
        nodes.Select(node => snapshot.Nodes[node].Rows.GetValueOrDefault(Key, SiblingSet.Empty));

    private VectorClock GetClock(IEnumerable<NodeId> nodes) =>
        GetRows(nodes).Aggregate(VectorClock.Empty, (clock, row) => clock.Merge(row.Context));
}
