using DynamoKv.Engine.Node.Availability;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Reports the requests that are certain to fail, in the status and in a node's readiness.</summary>
internal static class QuorumShortfall
{
    /// <summary>Describes the failures that follow from a node's own status. Null if there are none.</summary>
    public static string? Describe(NodeSnapshot node, AvailabilityForecaster forecaster)
    {
        if (node.Placement is not { } placement)
        {
            return null;
        }

        var reachable = node.Membership.Present.Where(member => IsReachable(node, member))
            .ToDictionary(member => member.Record.Id, member => member.Record.Id == node.Self ? node : null);
        var members = placement.Current.Members;
        return Describe(forecaster.ForEveryKey(placement, forecaster.GetLimits(reachable, [])), placement) is { } text
            ? $"{node.Self} can reach {reachable.Keys.Count(placement.Current.HasMember)} of {members.Length} members, "
                + $"including itself. {text}"
            : null;
    }

    /// <summary>Describes the failures through the members that a viewer can reach. Null if there are none.</summary>
    public static string? Describe(IClusterMembers session, ClusterSnapshot cluster, NodeId viewer) =>
        Forecast(session, cluster, viewer) is var (keys, placement) ? Describe(keys, placement) : null;

    /// <summary>Returns true if a member has responded, and no request is certain to fail.</summary>
    public static bool HasQuorums(IClusterMembers session, ClusterSnapshot cluster, NodeId viewer) =>
        Forecast(session, cluster, viewer) is { Keys.HasFailures: false };

    private static (RingAvailability Keys, Placement Placement)? Forecast(
        IClusterMembers session, ClusterSnapshot cluster, NodeId viewer)
    {
        // The polling member can miss its own poll too.
        var observer = cluster.Nodes.Keys.OrderBy(node => (node != viewer, node != session.Self))
            .Select(session.GetNodeStatus).FirstOrDefault(status => status?.Placement is not null);
        if (observer?.Placement is not { } placement)
        {
            return null;
        }

        // A busy real member can miss a poll and still serve requests.
        var heard = observer.Membership.Present
            .Where(member => session.Mode == SessionMode.Live && IsReachable(observer, member))
            .Select(member => member.Record.Id).ToHashSet();
        var reachable = StopSafety.GetStatuses(session, cluster)
            .Where(node => node.Value is not null || heard.Contains(node.Key))
            .Where(node => !IsCutOff(observer, node.Key, cluster)).ToDictionary();
        var forecaster = AvailabilityForecaster.For(session);
        return (forecaster.ForEveryKey(placement, forecaster.GetLimits(reachable, cluster.Faults.Values)), placement);
    }

    // The heartbeats of a node behind a single cut link still arrive through other nodes, which can also coordinate.
    private static bool IsCutOff(NodeSnapshot observer, NodeId node, ClusterSnapshot cluster) =>
        cluster.IsCut(observer.Self, node) && cluster.IsCut(node, observer.Self)
        && observer.Membership.Present.Any(member => member.Record.Id == node && member.Status == PeerStatus.Down);

    private static string? Describe(RingAvailability keys, Placement placement)
    {
        var needed = placement.Quorum.LimitTo(placement.Current.Members.Length);
        const string TooFew = "Too few members are reachable for";
        return (LacksMembers(keys.Reads), LacksMembers(keys.Writes)) switch
        {
            _ when !keys.HasFailures => null,
            (true, true) => $"{TooFew} reads and writes with the default quorums (R = {needed.R}, W = {needed.W}).",
            (true, false) when !keys.Writes.HasFailures => $"{TooFew} reads with the default quorum (R = {needed.R}).",
            (false, true) when !keys.Reads.HasFailures => $"{TooFew} writes with the default quorum (W = {needed.W}).",
            _ => "With the default quorums, "
                + $"{string.Join(", and ", AvailabilityText.DescribeFailures(keys, includesDoubts: false))}.",
        };

        static bool LacksMembers(RingOutlook outlook) =>
            outlook is { Coverage: KeyCoverage.None, Cause.Limits: NodeLimits.None };
    }

    private static bool IsReachable(NodeSnapshot observer, MemberView member) =>
        member.Status is PeerStatus.Up or PeerStatus.Suspect && !observer.Suspects.Contains(member.Record.Id);
}
