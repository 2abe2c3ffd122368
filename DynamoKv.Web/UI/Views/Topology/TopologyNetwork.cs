namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>
/// Divides a cluster into groups, and its links into a rule, one bridge per pair of groups, and the exceptions.
/// Nodes that have left the cluster are omitted.
/// </summary>
internal sealed class TopologyNetwork
{
    /// <summary>With more groups than this, the links between the groups would cross other groups.</summary>
    public const int MaxBridgedGroups = NetworkSides.MaxDrawn;

    private readonly IClusterSession _session;
    private readonly ClusterSnapshot _snapshot;
    private readonly HashRing _ring;
    private readonly Dictionary<NodeId, int> _groupByNode;

    /// <param name="snapshot">The cluster state, which may be ahead of the cursor after a user action.</param>
    public TopologyNetwork(ViewContext context, ClusterSnapshot snapshot)
    {
        var placement = context.Session.PlacementAt(context.Cursor);
        (_session, _snapshot, _ring) = (context.Session, snapshot, placement.Current);
        Model = NetworkSides.Create(snapshot, placement);
        var departed = snapshot.Nodes.Keys.Where(node => Model.GetSide(node) is null);
        var shown = snapshot with { Nodes = snapshot.Nodes.RemoveRange(departed) };
        IsClean = Model.Sides.All(Model.IsClean);
        ImmutableArray<NodeId> all = [.. shown.Nodes.Keys];
        Sides = IsPartitioned ? [.. Model.Sides.Select(side => side.Nodes)] : [all];
        RackByNode = _ring.Members.Where(member => member.Rack is not null)
            .ToDictionary(member => member.Id, member => member.Rack!);

        // A bridge between racks would hide the cuts that are only counted.
        Groups = IsSplit ? Sides : [.. all.GroupBy(GetRackName).Select(rack => rack.ToImmutableArray())];
        _groupByNode = Groups.SelectMany((nodes, group) => nodes.Select(node => (node, group))).ToDictionary();
        Links = new TopologyLinkReader(context, shown, Model).ReadAll();
        Rule = FindMostCommon(Links.Where(FollowsRule).SelectMany(link => new[] { link.Forward, link.Back })
            .Where(quality => !quality.IsCut));
        Bridges = FindBridges();
        Exceptions = [.. Links.Where(IsException)];
        Summary = TopologySummary.DescribeReachability(Model, Links, shown);
    }

    public NetworkSides Model { get; }

    /// <summary>True if no message passes from any side to another.</summary>
    public bool IsClean { get; }

    /// <summary>The nodes of each side that is drawn, or else one list of all nodes.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> Sides { get; }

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

    /// <summary>True if the groups are sides.</summary>
    public bool IsPartitioned => Model.Form == NetworkForm.Sides;

    /// <summary>True if the cuts are drawn as sides or counted, instead of being drawn as separate links.</summary>
    public bool IsSplit => Model.Form is NetworkForm.Sides or NetworkForm.Count;

    public bool HasRackBridges => !IsPartitioned && Groups.Length is > 1 and <= MaxBridgedGroups;

    public int GetGroup(NodeId node) => _groupByNode[node];

    public string GetRackName(NodeId node) => RackByNode.GetValueOrDefault(node) ?? TopologyText.NoRack;

    public bool IsException(TopologyLink link) => FollowsRule(link)
        ? link.Forward != Rule || link.Back != Rule
        : Orient(link) != Bridges[GetGroups(link)];

    public LinkCaption Describe(TopologyLink link) => LinkCaption.Create(
        link.First.Value, link.Second.Value, link.Forward, link.Back, FollowsRule(link) ? Rule : null);

    /// <summary>Returns true if the links are unchanged. Live links change without events.</summary>
    public bool IsCurrent(ViewContext context, ClusterSnapshot snapshot) =>
        !context.IsLive && context.Session == _session && snapshot.Faults == _snapshot.Faults
        && context.Session.PlacementAt(context.Cursor).Current == _ring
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
