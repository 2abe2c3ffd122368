using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Web.UI.Player.Health;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>What the nodes have reported about anti-entropy. An update never starts a comparison.</summary>
internal sealed class RepairReports(IReadOnlyCluster session)
{
    private readonly ExchangeAges _ages = new(session);

    public bool IsEnabled => session.Options.AntiEntropy is not null;

    /// <summary>The overview's rows, in an order that does not depend on the nodes' health.</summary>
    public IReadOnlyList<DashboardNode> Nodes { get; private set; } = [];

    public IReadOnlyList<DashboardNode> Members { get; private set; } = [];

    public IEnumerable<DashboardNode> UnavailableMembers => Members.Where(IsUnavailable);

    public IEnumerable<HintBacklog> Hints => Nodes.SelectMany(node => node.View.KeptHints);

    /// <summary>The anti-entropy state of each node that responds.</summary>
    public Dictionary<NodeId, AntiEntropySnapshot> States { get; } = [];

    public IReadOnlyList<NodeId> PausedNodes => [.. States.Keys.Where(node => States[node].IsPaused)];

    /// <summary>One report for every two members. The left node comes first in <see cref="Members"/>.</summary>
    public IReadOnlyList<PairReport> Pairs { get; private set; } = [];

    public DashboardNode? FindNode(NodeId id) => Nodes.FirstOrDefault(node => node.View.Id == id);

    public bool IsSeparated(ReplicaPair pair) => Pairs.Any(
        report => report.Outcome == PairOutcome.Separated && (report.Pair == pair || report.Pair == pair.Swapped));

    /// <summary>Counts a node's hints that may be the only copies of their writes.</summary>
    public long CountOverdueHints(NodeId holder, NodeId target) =>
        FindNode(holder)?.Status?.Handoff.Targets.FirstOrDefault(hints => hints.Target == target)?.Overdue ?? 0;

    public void Update(ClusterSnapshot head, IEnumerable<NodeSnapshot> statuses)
    {
        _ages.Update(head);
        Nodes = [.. DashboardNode.List(session, head).OrderBy(node => node.View.Place)];
        Members = [.. Nodes.Where(node => node.Health.IsMember)];
        States.Clear();
        foreach (var status in statuses)
        {
            if (status.AntiEntropy is { } state && FindNode(status.Self)?.View.Condition == NodeCondition.Up)
            {
                States[status.Self] = state;
            }
        }

        Pairs =
        [
            .. Members.SelectMany((left, index) => Members.Skip(index + 1).Select(right => Report(left, right, head))),
        ];
    }

    private static bool IsUnavailable(DashboardNode node) =>
        node.Health.Level == HealthLevel.Failure || node.View.Condition != NodeCondition.Up;

    private PairReport Report(DashboardNode left, DashboardNode right, ClusterSnapshot head)
    {
        var pair = new ReplicaPair(left.View.Id, right.View.Id);
        if (Array.Find([left, right], IsUnavailable) is { } absent)
        {
            var reason = TextTemplate.Format(RepairText.NodeIs, absent.View.Id, absent.Health.Words);
            return new(pair, PairOutcome.Unavailable, reason);
        }

        if (ReportsNoSharedRange(pair) && ReportsNoSharedRange(pair.Swapped))
        {
            return new(pair, PairOutcome.Unshared, RepairText.NothingShared);
        }

        if (head.IsCut(pair.Left, pair.Right) || head.IsCut(pair.Right, pair.Left))
        {
            return new(pair, PairOutcome.Separated, RepairText.Separated);
        }

        return ListResults(pair).OrderBy(result => result.Age).ToArray() is [var latest, ..]
            ? PairReport.FromExchange(pair, latest.Exchange, latest.Age)
            : new(pair, PairOutcome.Unknown, RepairText.NoResult);
    }

    /// <summary>Only the initiator records an exchange, so each of the two nodes may have a result.</summary>
    private IEnumerable<(PeerComparison Exchange, TimeSpan Age)> ListResults(ReplicaPair pair)
    {
        foreach (var direction in new[] { pair, pair.Swapped })
        {
            var exchange = FindExchange(direction);
            var wasCanceled = exchange?.Failure is ExchangeRefusal.Interrupted or ExchangeRefusal.Paused;
            if (exchange is { EndedAt: { } end } && !wasCanceled)
            {
                yield return (exchange, _ages.GetAge(direction, end));
            }
        }
    }

    private bool ReportsNoSharedRange(ReplicaPair direction) =>
        States.GetValueOrDefault(direction.Left) is { IsReady: true } && FindExchange(direction) is null;

    private PeerComparison? FindExchange(ReplicaPair direction) =>
        States.GetValueOrDefault(direction.Left)?.Peers.FirstOrDefault(latest => latest.Peer == direction.Right);
}
