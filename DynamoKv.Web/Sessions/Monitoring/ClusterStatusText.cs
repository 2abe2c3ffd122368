using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Writes the status of a real cluster: one sentence, then the risks to data, then other problems.</summary>
internal static class ClusterStatusText
{
    /// <summary>Returns the lines of the status, which describes the viewer in more detail than its peers.</summary>
    public static IEnumerable<string> GetLines(IClusterMembers session, ClusterSnapshot cluster, NodeId viewer)
    {
        var (own, quorum) = (session.GetNodeStatus(viewer), session.Options.Quorum);
        NodeSnapshot[] statuses = [.. cluster.Nodes.Keys.Select(session.GetNodeStatus).OfType<NodeSnapshot>()];
        var node = NodeHealthSummary.Assess(session, cluster, viewer, own, session.Now);
        var members = session.Ring.Members;
        var alive = members.Count(member => cluster.Nodes.GetValueOrDefault(member.Id)?.Condition == NodeCondition.Up);
        string?[] risks =
        [
            DescribeOverdueHints(statuses),
            CorruptRowText.Describe(viewer, own?.CorruptRows ?? 0),
            .. NodeHealthSummary.GetDuplicateWarnings(session, cluster),
            .. NodeHealthSummary.GetRebuildWarnings(session, cluster),
            .. StopBlocker.DescribeRecoveries(statuses),
            .. RecoveryReport.List(statuses).Select(recovery => recovery.Describe()),
            quorum.GetShortageWarning(members.Length),
        ];

        // The viewer's own versions of the warnings that other lines state for all members together.
        string?[] merged = own is null
            ? []
            : [OverdueHintText.Describe(own), NodeHealthSummary.FormatRecoveryWarning(own),
                FullDiskText.FormatOwnWarning(own), RecoveryReport.From(own)?.Describe()];
        string?[] lines =
        [
            $"{node.State}; {alive} of {members.Length} members are responding.",
            .. risks,
            .. SecretWarnings.Describe(session, cluster),
            .. NodeHealthSummary.GetResourceWarnings(session, cluster),
            .. OrphanedRowWarnings.Describe(statuses),
            .. ChangeWarnings.DescribeWait(session, own),
            QuorumShortfall.Describe(session, cluster, viewer),
            SlowLink.Describe(SlowLink.List(session, cluster)),
            .. node.Problems.Select(problem => $"{viewer} {problem}."),
            .. node.Warnings.Except(merged),
            ClockWarnings.Describe(own),
            .. statuses.Select(status => status.SeedWarning),
            .. statuses.Select(status => status.RackWarning),
            DescribeMixedVersions(session, statuses),
        ];

        // Names and messages from other members must not start a line of their own.
        return lines.OfType<string>().Distinct().Select(TerminalText.Escape);
    }

    private static string? DescribeMixedVersions(IClusterMembers session, NodeSnapshot[] statuses)
    {
        var versions = statuses.Select(status => status.Self).Order()
            .GroupBy(node => session.GetBuildInfo(node)?.Version).Where(nodes => nodes.Key is not null)
            .Select(nodes => $"{nodes.Key} on {string.Join(", ", nodes)}").ToList();
        return versions.Count < 2
            ? null
            : $"Members run different versions: {string.Join("; ", versions)}. Finish the upgrade or the rollback.";
    }

    private static string? DescribeOverdueHints(NodeSnapshot[] statuses)
    {
        var holders = Array.FindAll(statuses, status => status.Handoff.Targets.Any(hints => hints.Overdue > 0));
        if (holders.Length < 2)
        {
            return holders is [var only] ? OverdueHintText.Describe(only) : null;
        }

        var overdue = holders.SelectMany(holder => holder.Handoff.Targets).Where(hints => hints.Overdue > 0).ToList();
        var count = CountedNoun.Format(overdue.Sum(hints => hints.Overdue), "overdue hint");
        return $"{string.Join(", ", holders.Select(holder => holder.Self))} hold {count} for "
            + $"{string.Join(", ", overdue.Select(hints => hints.Target).Distinct().Order())}. "
            + "Too few replicas have confirmed these writes, so the hints may be the only copies. "
            + "Keep the data folders that hold the hints, and start the members that are down or free their disks. "
            + "If a member has failed permanently, use 'admin forget' or 'admin replace'.";
    }
}
