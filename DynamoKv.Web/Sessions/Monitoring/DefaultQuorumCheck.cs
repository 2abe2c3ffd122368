using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Checks whether enough members are reachable for requests that use the default quorums.</summary>
public static class DefaultQuorumCheck
{
    /// <summary>Describes the quorums that a node cannot reach. Null if it reaches all or has no ring.</summary>
    public static string? DescribeShortfall(NodeSnapshot snapshot)
    {
        var members = snapshot.Membership.Members.Where(member => member.Record.IsInCurrentRing).ToList();
        var reachable = members.Count(member => IsReachable(snapshot, member));
        return snapshot.Placement is { } placement && DescribeShortfall(placement.Quorum, reachable, Math.Max(1, members.Count)) is { } problem
            ? $"{snapshot.Self} can reach {reachable} of {members.Count} members, including itself. {problem}"
            : null;
    }

    /// <summary>Describes the default quorums that cannot be met, or returns null if both can.</summary>
    /// <param name="members">The total number of members, which must be at least 1.</param>
    public static string? DescribeShortfall(Quorum quorum, int alive, int members)
    {
        var needed = quorum.LimitTo(members);
        return (alive < needed.R, alive < needed.W) switch
        {
            (true, true) => $"Too few members are reachable for reads and writes with the default quorums (R = {needed.R}, W = {needed.W}).",
            (true, false) => $"Too few members are reachable for reads with the default quorum (R = {needed.R}).",
            (false, true) => $"Too few members are reachable for writes with the default quorum (W = {needed.W}).",
            _ => null,
        };
    }

    /// <summary>
    /// Counts the members of a real cluster that responded to the latest poll, or that the failure detector considers
    /// reachable. A busy member can miss a poll and still serve requests.
    /// </summary>
    /// <returns>Null if no member responded, because no failure detector is then available.</returns>
    internal static int? CountReachable(IClusterMembers session, ClusterSnapshot cluster)
    {
        // The polling member can miss its own poll too.
        var observer = cluster.Nodes.Keys.OrderBy(node => node != session.Self).Select(session.GetNodeStatus)
            .FirstOrDefault(status => status is not null);
        return observer is null ? null : session.Ring.Members.Count(member =>
            cluster.Nodes.GetValueOrDefault(member.Id)?.Condition == NodeCondition.Up
            || observer.Membership.Members.Any(view => view.Record.Id == member.Id && IsReachable(observer, view)));
    }

    private static bool IsReachable(NodeSnapshot observer, MemberView member) =>
        member.Status is PeerStatus.Up or PeerStatus.Suspect && !observer.Suspects.Contains(member.Record.Id);
}
