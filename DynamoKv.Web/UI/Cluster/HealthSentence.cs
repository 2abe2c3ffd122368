using DynamoKv.Engine.Node.Availability;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>States what is wrong, whether every key is available, and whether a node can be stopped.</summary>
internal static class HealthSentence
{
    public static (HealthLevel Level, string Text) Describe(
        IReadOnlyCluster session, ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes, KeyAvailability keys)
    {
        if (nodes.All(node => node.View.Condition == NodeCondition.Unknown))
        {
            return (HealthLevel.Neutral, HealthText.Waiting);
        }

        var placement = session.PlacementAt(cluster.EventNumber);
        var memberCount = placement.Current.Members.Length;
        LinkBarrier[] cuts = [.. cluster.Faults.Values.SelectMany(fault => fault.Barriers)];
        string[] duplicates = [.. NodeHealthSummary.GetDuplicateWarnings(session, cluster)];
        string[] shortages = [.. NodeHealthSummary.GetResourceWarnings(session, cluster)];
        string[] secrets = [.. SecretWarnings.Describe(session, cluster)];
        string[] nodeWarnings = [.. DescribeWarnings(nodes)];
        var fewReplicas = placement.Quorum.GetShortageWarning(memberCount);
        var isSettled = cluster.Faults.IsEmpty && nodes.All(node => node.Blocker is null);

        // A real member that does not respond to this server may still serve its own clients.
        var mayHaveOtherSides = nodes.Any(node => node.View.IsSilent);
        string?[] sentences =
        [
            .. duplicates,
            .. shortages,
            .. isSettled ? secrets.Concat(nodeWarnings) : [],
            DescribeNodes(nodes, memberCount, isCut: cuts.Length > 0),
            SlowLink.Describe(SlowLink.List(session, cluster)),
            DescribeNetwork(cuts, isSplit: keys.Sides.Length > 1),
            HasUnexplainedFault(cluster, nodes, keys) && cuts is [] ? DashboardText.FaultActive : null,
            .. DescribeLimits(keys, mayHaveOtherSides),

            // A member that is up may still refuse requests, so a shortage rules out any promise.
            shortages is [] || keys.Risk != RequestRisk.None ? DescribeOtherRequests(keys) : null,
            isSettled ? DescribeStop(session, cluster, nodes, shortages is not []) : AdviseAgainstStop(nodes),
            fewReplicas,
            .. NodeHealthSummary.GetRebuildWarnings(session, cluster),
            .. isSettled ? [] : secrets.Concat(nodeWarnings), // A failure or fault comes first.
        ];
        var hasWarnings = fewReplicas is not null || nodes.Any(node => node.HasWarnings);
        var level = keys.IsLimited ? HealthLevel.Failure
            : isSettled && (duplicates, shortages, secrets) is ([], [], []) && !hasWarnings ? HealthLevel.Good
            : HealthLevel.Warning;
        return (level, string.Join(' ', sentences.OfType<string>()));
    }

    /// <summary>Names the nodes' warnings, except for those that the banner states in full.</summary>
    private static IEnumerable<string> DescribeWarnings(IReadOnlyList<DashboardNode> nodes) =>
        from node in nodes
        from warning in node.Status is { } status ? NodeWarningNames.ListLocal(status).Intersect(node.Warnings) : []
        group node.View.Id by warning into same
        select TextTemplate.Format(DashboardText.NodeWarning, NodeNameList.Format(same), same.Key);

    private static bool HasUnexplainedFault(
        ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes, KeyAvailability keys) =>
        !cluster.Faults.IsEmpty && keys is { Risk: RequestRisk.None, IsLimited: false }
        && nodes.All(node => node.Blocker is null && !node.HasWarnings);

    private static string? DescribeNodes(IReadOnlyList<DashboardNode> nodes, int memberCount, bool isCut)
    {
        var clauses = nodes.Where(node => node.Health.Level < HealthLevel.Good && !IsExplainedByCut(node))
            .OrderBy(node => node.Health.Level)
            .GroupBy(node => node.Health.Words, node => node.View.Id)
            .Select(same => TextTemplate.Format(
                same.Count() == 1 ? DashboardText.NodeIs : DashboardText.NodesAre, NodeNameList.Format(same), same.Key))
            .ToArray();
        return clauses switch
        {
            [] when isCut => null,
            [] => memberCount == 1 ? DashboardText.OnlyNodeUp : TextTemplate.Format(DashboardText.AllUp, memberCount),
            [var only] => only + ".",
            [.. var first, var last] => TextTemplate.Format(DashboardText.Clauses, string.Join(", ", first), last),
        };

        bool IsExplainedByCut(DashboardNode node) => isCut && node.Blocker?.Kind == StopBlockerKind.Disconnected;
    }

    private static string? DescribeNetwork(LinkBarrier[] cuts, bool isSplit)
    {
        if (cuts.Length == 0)
        {
            return null;
        }

        var sides = CutLinkFormatter.Format(cuts, isOngoing: true);
        return isSplit ? TextTemplate.Format(DashboardText.NetworkSplit, sides) : sides + ".";
    }

    /// <summary>Describes the requests that cannot reach their quorum.</summary>
    private static IEnumerable<string> DescribeLimits(KeyAvailability keys, bool mayHaveOtherSides)
    {
        if (keys.Sides.IsEmpty)
        {
            return [TextTemplate.Format(DashboardText.NoKey, DashboardText.ReadOrWritten)];
        }

        var groups = keys.Sides.ToLookup(side => (side.Reads, side.Writes));
        var appliesToAllNodes = groups.Count == 1 && !mayHaveOtherSides;
        return
            from sides in groups
            from limit in ListRequests(sides.Key.Reads, sides.Key.Writes)
            where limit.Keys <= KeyCoverage.NotAll
            let nodes = NodeNameList.Format(sides.SelectMany(side => side.Nodes))
            select TextTemplate.Format(
                limit.Keys == KeyCoverage.None ? DashboardText.NoKey : DashboardText.SomeKeys,
                appliesToAllNodes ? limit.Verb : TextTemplate.Format(DashboardText.Through, limit.Verb, nodes));
    }

    private static (KeyCoverage Keys, string Verb)[] ListRequests(KeyCoverage reads, KeyCoverage writes) =>
        reads == writes
            ? [(reads, DashboardText.ReadOrWritten)]
            : [(reads, DashboardText.Read), (writes, DashboardText.Written)];

    private static string? DescribeOtherRequests(KeyAvailability keys)
    {
        var subject = keys.IsLimited ? DashboardText.OtherRequests : DashboardText.SomeRequests;
        return keys.Risk switch
        {
            _ when keys.IsUnavailable => null,
            RequestRisk.None => keys.IsLimited ? null : DashboardText.AllKeysAvailable,
            RequestRisk.UndetectedFailure => TextTemplate.Format(DashboardText.MayFailUntilDetected, subject),
            RequestRisk.ActiveFault => TextTemplate.Format(DashboardText.MayFailDuringFault, subject),
            _ => TextTemplate.Format(DashboardText.MayFail, subject),
        };
    }

    private static string? DescribeStop(
        IReadOnlyCluster session, ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes, bool hasShortage)
    {
        var statuses = nodes.ToDictionary(node => node.View.Id, node => node.Status);
        return StopForecast.Create(session, cluster, statuses).FindWarning()?.Verdict switch
        {
            null => hasShortage ? null : DashboardText.CanStop,
            StopVerdict.Never => DashboardText.StopBreaksQuorum,
            _ => DashboardText.DoNotStop,
        };
    }

    private static string AdviseAgainstStop(IReadOnlyList<DashboardNode> nodes) =>
        nodes.Any(node => node.Health.Level == HealthLevel.Failure)
            ? DashboardText.DoNotStopAnother
            : DashboardText.DoNotStop;
}
