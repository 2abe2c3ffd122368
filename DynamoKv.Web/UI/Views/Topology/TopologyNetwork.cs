namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>
/// Divides a cluster into groups, and its links into a rule, one bridge per pair of racks, and the exceptions.
/// </summary>
internal sealed class TopologyNetwork
{
    /// <summary>With more groups than this, the links between the groups would cross other groups.</summary>
    public const int MaxBridgedGroups = 4;

    private readonly IClusterSession _session;
    private readonly ClusterSnapshot _snapshot;
    private readonly HashRing _ring;
    private readonly Dictionary<NodeId, int> _groupByNode;

    /// <param name="snapshot">The cluster state, which may be ahead of the cursor after a user action.</param>
    public TopologyNetwork(ViewContext context, ClusterSnapshot snapshot, ImmutableHashSet<NodeId> previousFarSide)
    {
        (_session, _snapshot, _ring) = (context.Session, snapshot, context.Session.PlacementAt(context.Cursor).Current);
        var components = NetworkReachability.FromFaults(snapshot.Faults.Values)
            .GetConnectedComponents(snapshot.Nodes.Keys);
        FarSideNodes = PartitionSides.GetFarSideNodes(components, previousFarSide);
        Sides = components.Length == 2 ? [.. components.OrderBy(side => FarSideNodes.Contains(side[0]))] : components;
        RackByNode = _ring.Members.Where(member => member.Rack is not null)
            .ToDictionary(member => member.Id, member => member.Rack!);
        Groups = IsPartitioned ? Sides :
        [
            .. snapshot.Nodes.Keys.GroupBy(GetRackName).Select(rack => rack.ToImmutableArray()),
        ];
        _groupByNode = Groups.SelectMany((nodes, group) => nodes.Select(node => (node, group))).ToDictionary();
        Links = new TopologyLinkReader(context, snapshot).ReadAll();
        Rule = FindMostCommon(Links.Where(FollowsRule).SelectMany(link => new[] { link.Forward, link.Back })
            .Where(quality => !quality.IsCut));
        Bridges = FindBridges();
        Exceptions = [.. Links.Where(IsException)];
        Summary = TopologySummary.DescribeReachability(components, Links, snapshot);
    }

    /// <summary>The groups between which no message passes. A connected network has one.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> Sides { get; }

    public ImmutableHashSet<NodeId> FarSideNodes { get; }

    /// <summary>The sides of a partition, or else the racks, or else one group of all nodes.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> Groups { get; }

    public IReadOnlyDictionary<NodeId, string> RackByNode { get; }

    public ImmutableArray<TopologyLink> Links { get; }

    /// <summary>The most common quality of the links that no bridge represents, or null if all are cut.</summary>
    public LinkQuality? Rule { get; }

    /// <summary>The most common qualities between each pair of groups, seen from the first group.</summary>
    public Dictionary<(int First, int Second), (LinkQuality Forward, LinkQuality Back)> Bridges { get; }

    /// <summary>The links that differ from the rule or from their bridge.</summary>
    public ImmutableArray<TopologyLink> Exceptions { get; }

    public string Summary { get; }

    public bool IsPartitioned => Sides.Length > 1;

    public bool HasRackBridges => !IsPartitioned && Groups.Length is > 1 and <= MaxBridgedGroups;

    public int GetGroup(NodeId node) => _groupByNode[node];

    public string GetRackName(NodeId node) => RackByNode.GetValueOrDefault(node) ?? TopologyText.NoRack;

    public bool IsException(TopologyLink link) => FollowsRule(link)
        ? link.Forward != Rule || link.Back != Rule
        : !IsPartitioned && Orient(link) != Bridges[GetGroups(link)];

    public LinkCaption Describe(TopologyLink link) => LinkCaption.Create(
        link.First.Value, link.Second.Value, link.Forward, link.Back, FollowsRule(link) ? Rule : null);

    /// <summary>Returns true if the links are unchanged. Live links change without events.</summary>
    public bool IsCurrent(ViewContext context, ClusterSnapshot snapshot, ImmutableHashSet<NodeId> farSide) =>
        !context.IsLive && context.Session == _session && snapshot.Faults == _snapshot.Faults
        && context.Session.PlacementAt(context.Cursor).Current == _ring && farSide.SetEquals(FarSideNodes)
        && snapshot.Nodes.Values.Select(node => (node.Id, node.Condition))
            .SequenceEqual(_snapshot.Nodes.Values.Select(node => (node.Id, node.Condition)));

    private static T? FindMostCommon<T>(IEnumerable<T> values)
        where T : struct =>
        values.CountBy(value => value).OrderByDescending(count => count.Value).Select(count => (T?)count.Key)
            .FirstOrDefault();

    private Dictionary<(int, int), (LinkQuality, LinkQuality)> FindBridges() => Groups.Length > MaxBridgedGroups
        ? []
        : Links.Where(link => !IsInsideGroup(link)).GroupBy(GetGroups)
            .ToDictionary(links => links.Key, links => FindMostCommon(links.Select(Orient))!.Value);

    private bool IsInsideGroup(TopologyLink link) => GetGroup(link.First) == GetGroup(link.Second);

    private bool FollowsRule(TopologyLink link) => IsInsideGroup(link) || !(IsPartitioned || HasRackBridges);

    private (int, int) GetGroups(TopologyLink link) =>
        (Math.Min(GetGroup(link.First), GetGroup(link.Second)), Math.Max(GetGroup(link.First), GetGroup(link.Second)));

    private (LinkQuality, LinkQuality) Orient(TopologyLink link) =>
        GetGroup(link.First) < GetGroup(link.Second) ? (link.Forward, link.Back) : (link.Back, link.Forward);
}
