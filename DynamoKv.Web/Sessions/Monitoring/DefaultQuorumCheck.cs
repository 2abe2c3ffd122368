namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Checks whether enough members are reachable for requests that use the default quorums.</summary>
public static class DefaultQuorumCheck
{
    /// <summary>Describes the quorums that a node cannot reach. Null if it reaches all or has no ring.</summary>
    public static string? DescribeShortfall(NodeSnapshot snapshot)
    {
        var members = snapshot.Membership.Members.Where(member => member.Record.IsInCurrentRing).ToList();
        var reachable = members.Count(member => member.Status is PeerStatus.Up or PeerStatus.Suspect && !snapshot.Suspects.Contains(member.Record.Id));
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
}
