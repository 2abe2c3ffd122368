namespace DynamoKv.Web.UI.Views.Gossip;

/// <summary>How each node sees every other node at one event. Grids that look the same are equal.</summary>
public sealed record GossipGrid
{
    private const int MaxNodesInFixedOrder = 12;

    private GossipGrid(IReadOnlyCluster session, long cursor, IReadOnlyList<NodeView> nodes)
    {
        HasGossip = session.OptionsAt(cursor).Gossip is not null;
        var isLive = session.Mode == SessionMode.Live;
        Rows = [.. nodes.Select(observer => CreateRow(observer, nodes, isLive))];
        var views = new PeerViews(nodes);
        UnawareOfRemoval = nodes.FirstOrDefault(node => views.IsRemoved(node.Id))?.Id;
    }

    /// <summary>A sentence about the most important thing that the grid shows.</summary>
    public string Summary => GossipSummary.Describe(this);

    /// <summary>One row per node. The columns have the same order.</summary>
    internal ImmutableArray<GossipRow> Rows { get; }

    internal bool HasGossip { get; }

    /// <summary>A node that its peers have removed, but that still acts as a member. Null if there is none.</summary>
    internal NodeId? UnawareOfRemoval { get; }

    /// <summary>Builds the grid. It omits removed nodes, unless they still act as members.</summary>
    public static GossipGrid Create(IReadOnlyCluster session, ClusterSnapshot snapshot)
    {
        var nodes = PeerViews.ListCurrentNodes(snapshot).OrderBy(node => node.Place).ToArray();
        var grid = new GossipGrid(session, snapshot.EventNumber, nodes);
        if (nodes.Length <= MaxNodesInFixedOrder)
        {
            return grid;
        }

        var columns = Enumerable.Range(0, nodes.Length)
            .OrderBy(column => grid.Rows[column].HasView).ThenByDescending(grid.CountDoubts);
        return new GossipGrid(session, snapshot.EventNumber, [.. columns.Select(column => nodes[column])]);
    }

    /// <inheritdoc/>
    public bool Equals(GossipGrid? other) => HasGossip == other?.HasGossip && Rows.SequenceEqual(other.Rows);

    /// <inheritdoc/>
    public override int GetHashCode() => Rows.Length;

    /// <summary>Returns how the other nodes see a node. Nodes without a view are left out.</summary>
    internal IEnumerable<GossipState> GetColumn(int column) =>
        Rows.Where(row => row.HasView).Select(row => row.Cells[column]).Where(state => state != GossipState.Self);

    internal bool NeedsAttention(int column) => !Rows[column].HasView || CountDoubts(column) > 0;

    private static string? FindMissingReason(NodeView node, bool isLive) => node.Condition switch
    {
        NodeCondition.Up when !isLive || node.Told is not null => null,
        _ when isLive => GossipText.NoResponse,
        NodeCondition.Down => GossipText.NoViewWhileDown,
        NodeCondition.Paused => GossipText.NoViewWhilePaused,
        _ => GossipText.NoViewYet,
    };

    private int CountDoubts(int column) => GetColumn(column).Count(state => state > GossipState.Unknown);

    private GossipRow CreateRow(NodeView observer, IReadOnlyList<NodeView> nodes, bool isLive)
    {
        var reason = FindMissingReason(observer, isLive);
        ImmutableArray<GossipState> cells = reason is null ? [.. nodes.Select(peer => Assess(observer, peer.Id))] : [];
        return new GossipRow(observer.Id, NodeStyle.ForNode(observer), reason, cells)
        {
            Silences = [.. cells.Zip(nodes, (state, peer) =>
                state == GossipState.Down ? observer.GetAssessment(peer.Id).Silence : TimeSpan.Zero)],
        };
    }

    private GossipState Assess(NodeView observer, NodeId peer) => observer.GetAssessment(peer) switch
    {
        _ when peer == observer.Id => GossipState.Self,
        { Phase: MemberPhase.Removed } => GossipState.Removed,
        { Status: PeerStatus.Down } => GossipState.Down,
        _ when observer.IsSuspiciousOf(peer) => GossipState.Suspected,
        { Phase: MemberPhase.Joining } => GossipState.Joining,
        { Phase: MemberPhase.Leaving } => GossipState.Leaving,

        // Without gossip, a node treats each peer as up until a request times out.
        { Status: PeerStatus.Unknown } when HasGossip => GossipState.Unknown,
        _ => GossipState.Up,
    };
}
