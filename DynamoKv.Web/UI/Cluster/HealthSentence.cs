using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Lab.Views.Topology;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>States what is wrong, whether every key is available, and whether a node can be stopped.</summary>
internal sealed class HealthSentence
{
    private const int MaxCachedCounts = 256;

    // Counting the available replicas scans the whole ring, which is too slow for every frame.
    private readonly Dictionary<(HashRing Ring, int N, string Unavailable), int> _replicaCounts = [];

    public (HealthLevel Level, string Text) Describe(
        IReadOnlyCluster session, ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes)
    {
        if (nodes.All(node => node.View.Condition == NodeCondition.Unknown))
        {
            return (HealthLevel.Neutral, DashboardText.Waiting);
        }

        var placement = session.PlacementAt(cluster.EventNumber);
        var memberCount = placement.Current.Members.Length;
        var quorum = placement.Quorum.LimitTo(memberCount);
        var isSloppy = session.Options.Handoff is { IsSloppy: true };
        var isCut = cluster.Faults.Values.Any(fault => !fault.Barriers.IsEmpty);
        string[] duplicates = [.. NodeHealthSummary.GetDuplicateWarnings(session, cluster)];
        var isSettled = !isCut && nodes.All(node => node.Blocker is null);
        var limits = DescribeLimits(FindUnavailableMembers(cluster, placement, nodes).ToLookup(
            entry => ClusterHealth.GetCoverage(
                quorum, isSloppy, memberCount - entry.Unavailable.Count,
                CountReplicas(placement, quorum, entry.Unavailable)),
            entry => entry.Node));
        var toleratesStop = ClusterHealth.GetCoverageAfterStop(placement, session.Options)
            is (KeyCoverage.All, KeyCoverage.All);
        var advice = isSettled ? (toleratesStop ? DashboardText.CanStop : DashboardText.StopBreaksQuorum)
            : nodes.Any(node => node.Health.Level == HealthLevel.Failure) ? DashboardText.DoNotStopAnother
            : DashboardText.DoNotStop;
        string?[] sentences =
        [
            .. duplicates, DescribeNodes(nodes, memberCount), isCut ? DashboardText.LinksCut : null,
            limits ?? DashboardText.AllKeysAvailable, advice, placement.Quorum.GetShortageWarning(memberCount),
            .. NodeHealthSummary.GetRebuildWarnings(session, cluster),
        ];
        var level = limits is not null ? HealthLevel.Failure
            : isSettled && duplicates is [] ? HealthLevel.Good
            : HealthLevel.Warning;
        return (level, string.Join(' ', sentences.OfType<string>()));
    }

    private static string DescribeNodes(IReadOnlyList<DashboardNode> nodes, int memberCount)
    {
        var clauses = nodes.Where(node => node.Health.Level < HealthLevel.Good).OrderBy(node => node.Health.Level)
            .GroupBy(node => node.Health.Words, node => node.View.Id)
            .Select(same => TextTemplate.Format(
                same.Count() == 1 ? DashboardText.NodeIs : DashboardText.NodesAre, NodeNameList.Format(same), same.Key))
            .ToArray();
        return clauses switch
        {
            [] => memberCount == 1 ? DashboardText.OnlyNodeUp : TextTemplate.Format(DashboardText.AllUp, memberCount),
            [var only] => only + ".",
            [.. var first, var last] => TextTemplate.Format(DashboardText.Clauses, string.Join(", ", first), last),
        };
    }

    /// <summary>Returns, for each working member, the members that it cannot use.</summary>
    private static IEnumerable<(NodeId Node, SortedSet<NodeId> Unavailable)> FindUnavailableMembers(
        ClusterSnapshot cluster, Placement placement, IReadOnlyList<DashboardNode> nodes)
    {
        var network = NetworkReachability.FromFaults(cluster.Faults.Values);
        var members = placement.Current.Members.Select(member => member.Id).ToHashSet();
        var working = nodes
            .Where(node => node is { View.Condition: NodeCondition.Up, Health.Level: not HealthLevel.Failure })
            .Where(node => members.Contains(node.View.Id)).ToDictionary(node => node.View.Id);
        foreach (var (id, node) in working)
        {
            var lost = node.Blocker is { Kind: StopBlockerKind.Disconnected } blocker ? blocker.WaitingFor : [];
            yield return (id, [.. members.Where(peer =>
                !working.ContainsKey(peer) || lost.Contains(peer)
                || network.IsCut(id, peer) || network.IsCut(peer, id))]);
        }
    }

    /// <summary>Describes the requests that fail, or returns null if every node serves every key.</summary>
    private static string? DescribeLimits(ILookup<(KeyCoverage Reads, KeyCoverage Writes), NodeId> groups)
    {
        if (groups.Count == 0)
        {
            return TextTemplate.Format(DashboardText.NoKey, DashboardText.ReadOrWritten);
        }

        var sentences = (
            from nodes in groups
            from limit in ListRequests(nodes.Key.Reads, nodes.Key.Writes)
            where limit.Keys != KeyCoverage.All
            let requests = groups.Count == 1
                ? limit.Verb
                : TextTemplate.Format(DashboardText.Through, limit.Verb, NodeNameList.Format(nodes))
            select TextTemplate.Format(
                limit.Keys == KeyCoverage.None ? DashboardText.NoKey : DashboardText.SomeKeys, requests)).ToArray();
        return sentences.Length == 0 ? null : string.Join(' ', sentences);
    }

    private static (KeyCoverage Keys, string Verb)[] ListRequests(KeyCoverage reads, KeyCoverage writes) =>
        reads == writes
            ? [(reads, DashboardText.ReadOrWritten)]
            : [(reads, DashboardText.Read), (writes, DashboardText.Written)];

    private int CountReplicas(Placement placement, Quorum quorum, SortedSet<NodeId> unavailable)
    {
        if (_replicaCounts.Count > MaxCachedCounts)
        {
            _replicaCounts.Clear();
        }

        var key = (placement.Current, quorum.N, string.Join(',', unavailable));
        return _replicaCounts.TryGetValue(key, out var count)
            ? count
            : _replicaCounts[key] = ClusterHealth.GetMinAvailableReplicas(placement, unavailable, quorum.N);
    }
}
