using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.MembershipChanges;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>What the Membership tab shows about a simulated or real cluster, as of the latest update.</summary>
internal sealed class MembershipModel
{
    private readonly LastResult<RingFactory> _catalog = new();
    private readonly LastResult<RingComparison> _comparison = new();
    private readonly LastResult<PlanReview> _changeReview = new();
    private readonly LastResult<PlanReview> _removalReview = new();
    private readonly LastResult<ImmutableArray<ReplicaGain>> _gains = new();
    private IReadOnlyCluster _session = null!;
    private ClusterSnapshot _cluster = null!;

    /// <summary>Called when the plan changes without an event in the cluster.</summary>
    public Action? Changed { get; set; }

    public bool IsLive { get; private set; }

    /// <summary>The statuses of the nodes that respond.</summary>
    public IReadOnlyList<NodeSnapshot> Statuses { get; private set; } = [];

    public IEnumerable<NodeSnapshot> RespondingMembers => Statuses.Where(status => status.IsMember);

    /// <summary>The member on which the user wants to stage the next plan.</summary>
    public NodeId? PreferredPlanner { get; set; }

    /// <summary>The member that stores the plan, or that will store the next one. Null if none responds.</summary>
    public NodeSnapshot? Planner => RespondingMembers.FirstOrDefault(status => status.Membership.Plan is not null)
        ?? RespondingMembers.FirstOrDefault(status => status.Self == PreferredPlanner)
        ?? RespondingMembers.FirstOrDefault();

    public MembershipPlan? Plan => Planner?.Membership.Plan ?? Removal?.Plan;

    /// <summary>The removal that the user is reviewing. It is dropped when the facts behind it change.</summary>
    public PlannedRemoval? Removal { get; private set; }

    /// <summary>The joining nodes that the change waits for, and that do not respond at their addresses.</summary>
    public IEnumerable<MemberRecord> SilentJoins =>
        Records.Where(record => record.Phase == MemberPhase.Joining && MayBeLost(record.Id));

    /// <summary>The newest membership that a member reports, which gossip will bring to the others.</summary>
    public MembershipSnapshot? Newest { get; private set; }

    public Placement Placement { get; private set; } = null!;

    /// <summary>True if a change is planned or in progress.</summary>
    public bool HasChange => Plan is not null || Placement.Next is not null;

    /// <summary>The current ring, and the ring after both the change in progress and the plan.</summary>
    public RingComparison Rings { get; private set; } = null!;

    /// <summary>The overview's nodes and the planned ones. Nodes that join or leave come first.</summary>
    public IReadOnlyList<MemberTableRow> Rows { get; private set; } = [];

    /// <summary>True until the first node reports, because a real cluster is polled only on demand.</summary>
    public bool IsAwaitingStatus => _cluster.Nodes.Values.All(node => node.Condition == NodeCondition.Unknown);

    /// <summary>The reason that the cluster cannot take a membership change, or null if it can.</summary>
    public string? UnavailableReason => Planner switch
    {
        null => IsAwaitingStatus ? HealthText.Waiting : MembershipText.MembersNone,
        { Membership.Members.IsEmpty: true } => MembershipText.MembersFixed,
        _ => null,
    };

    public int DefaultTokenCount => RingMember.EvenTokens(
        Records.Where(record => record.Phase == MemberPhase.Joined).Select(record => record.Tokens));

    public string SuggestedName =>
        NodeNameGenerator.GetNextName([.. Rows.Select(row => row.Id), .. Records.Select(record => record.Id)]);

    /// <summary>The rack for a new simulated node, or null if the cluster has no racks.</summary>
    public string? SuggestedRack => RackChooser.FindSmallest([.. Records]);

    private IEnumerable<MemberRecord> Records => Newest?.Members.Select(member => member.Record) ?? [];

    /// <summary>The planned nodes that the cluster does not know yet.</summary>
    private IEnumerable<NodeId> Newcomers => Plan?.Joining.Except(_cluster.Nodes.Keys) ?? [];

    public void Update(IReadOnlyCluster session, ClusterSnapshot cluster)
    {
        (_session, _cluster) = (session, cluster);
        IsLive = session.Mode == SessionMode.Live;
        PreferredPlanner ??= session.Self;
        Statuses = [.. StopSafety.GetStatuses(session, cluster).Values.OfType<NodeSnapshot>()];
        Newest = RespondingMembers.Select(status => status.Membership).MaxBy(membership => membership.Epoch);
        Placement = session.PlacementAt(cluster.EventNumber);
        if (Removal is { } removal
            && (removal.Epoch != Newest?.Epoch || !ReferenceEquals(Plan, removal.Plan)
                || !MayBeLost(removal.Command.Node)))
        {
            Removal = null;
        }

        var after = FindStagedRing() ?? Placement.Next ?? Placement.Current;
        Rings = _comparison.Get((Placement.Current, after), () => new RingComparison(Placement.Current, after));

        var known = DashboardNode.List(session, cluster).Select(node => CreateRow(node.View.Id, node.RowState));
        Rows = [.. known.Concat(Newcomers.Select(node => CreateRow(node, null))).OrderBy(row => !row.IsChanging)];
    }

    /// <param name="removal">The removal to review, or null to discard the current one.</param>
    public void SetRemoval(PlannedRemoval? removal)
    {
        Removal = removal;
        Update(_session, _session.Current.Head);
        Changed?.Invoke();
    }

    /// <summary>Returns the address at which the cluster expects a member, or an empty string if unknown.</summary>
    public string GetAddress(NodeId node) => _session.GetAddress(node);

    public NodeStyle GetStyle(NodeId node) => _cluster.Nodes.TryGetValue(node, out var view)
        ? NodeStyle.ForNode(view)
        : new NodeStyle(_cluster.Nodes.Count + Newcomers.TakeWhile(other => other != node).Count());

    public string? FindRack(NodeId node) =>
        Rings.After.Members.Concat(Rings.Before.Members).FirstOrDefault(member => member.Id == node)?.Rack;

    /// <summary>Returns true if a real member is considered down. A simulated one can simply be restarted.</summary>
    public bool MayBeLost(NodeId node) =>
        IsLive && Planner is { } planner && ChangeWarnings.FindDownMembers(_session, planner).Contains(node);

    /// <summary>Says what the members that are down mean for the planned or pending change, if there are any.</summary>
    public PlanReview ReviewChange()
    {
        if (!HasChange || Planner is not { } planner)
        {
            return PlanReview.None;
        }

        var removal = Removal is null ? null : ChangeForecast.PlanRemoval(planner.Membership, Removal.Command);
        return Review(_changeReview, planner, removal ?? Plan);
    }

    /// <summary>Returns a warning for each planned node that did not respond.</summary>
    public IEnumerable<string> GetJoinWarnings() =>
        (Plan?.Joining ?? []).Select(_session.GetJoinWarning).OfType<string>();

    /// <summary>Estimates the members' disk space after the plan. Null without a plan, and in a simulation.</summary>
    public DiskForecast? ForecastDisks()
    {
        if (!IsLive || Planner is not { } planner || Plan is not { } plan)
        {
            return null;
        }

        var gains = _gains.Get((planner.Membership.Digest, plan.Id), () => ReplicaGain.Of(planner, plan));
        return DiskForecast.Create(gains, _session.GetDiskUsage);
    }

    /// <summary>Says what would happen if a member were removed as lost, without a replacement.</summary>
    public string DescribeRemoval(NodeId lost) => Planner is { } planner
        ? Review(_removalReview, planner, ChangeForecast.PlanRemoval(planner.Membership, new(0, lost, null))).Warning
        : "";

    // A forecast visits every range of the ring, which is too slow for every frame.
    private PlanReview Review(LastResult<PlanReview> cache, NodeSnapshot planner, MembershipPlan? plan)
    {
        var down = ChangeWarnings.FindDownMembers(_session, planner);
        var wait = ChangeWarnings.GetWait(_session, planner);
        var inputs = (planner.Membership.Digest, plan?.Id, plan?.Forgotten, string.Join(' ', down), wait);
        return cache.Get(inputs, () => ChangeWarnings.Review(_session, planner, plan));
    }

    private HashRing? FindStagedRing()
    {
        var options = Placement.Current.Options;
        var catalog = _catalog.Get(options, () => RingFactory.With(options));
        return Newest is null ? null : (Newest with { Plan = Plan }).StagedRing(catalog);
    }

    private MemberTableRow CreateRow(NodeId node, MemberHealth? health) => new(
        node,
        health,
        Records.FirstOrDefault(record => record.Id == node),
        Plan?.Staged.FirstOrDefault(record => record.Id == node));
}
