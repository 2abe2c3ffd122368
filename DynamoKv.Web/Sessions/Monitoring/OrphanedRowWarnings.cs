namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Describes the orphaned rows that delay a leave, and those that a leaving member has to keep.</summary>
internal static class OrphanedRowWarnings
{
    /// <summary>Returns one line per problem. <see cref="ChangeWarnings"/> names the owners that are down.</summary>
    /// <param name="statuses">The statuses of the members that respond.</param>
    public static IEnumerable<string> Describe(IReadOnlyList<NodeSnapshot> statuses) =>
    [
        .. from status in statuses
           let rejected = status.Transfers.Orphans?.RejectedCount ?? 0
           where rejected > 0
           select DescribeRejectedRows(status.Self, rejected),
        .. DescribeWait(statuses),
    ];

    public static string DescribeRejectedRows(NodeId node, long count) =>
        $"{node} keeps {CountedNoun.Format(count, "orphaned row")} that the other members rejected as possibly "
        + $"deleted. There may be no other copy, so back up {node} before you discard its data folder.";

    private static IEnumerable<string> DescribeWait(IReadOnlyList<NodeSnapshot> statuses)
    {
        var waits = (
            from leaving in statuses
            from owner in statuses
            where leaving.Transfers.Orphans?.WaitingFor.Contains(owner.Self) == true
            select (Leaving: leaving.Self, Owner: owner.Self)).ToList();
        if (waits.Count == 0)
        {
            yield break;
        }

        var (senders, owners) = (Join(waits.Select(wait => wait.Leaving)), Join(waits.Select(wait => wait.Owner)));
        yield return $"The leave of {senders} is waiting for {owners} to store orphaned rows. "
            + $"Check the free disk space and the connections of {owners}.";
    }

    private static string Join(IEnumerable<NodeId> nodes) => string.Join(", ", nodes.Distinct().Order());
}
