namespace DynamoKv.Web.Sessions;

/// <summary>Whether reads and writes that ask for no numbers of their own find enough members.</summary>
public static class DefaultRequests
{
    /// <summary>
    /// What does not work as far as a node hears its members; null: it hears enough, or knows no cluster.
    /// </summary>
    public static string? Problem(NodeSnapshot said)
    {
        ArgumentNullException.ThrowIfNull(said);
        var members = said.Membership.Members.Where(member => member.Record.IsInCurrentRing).ToList();
        var heard = members.Count(member => member.Status is PeerStatus.Up or PeerStatus.Suspect && !said.Suspects.Contains(member.Record.Id));
        return said.Placement is { } placement && Problem(placement.Quorum, heard, Math.Max(1, members.Count)) is { } problem
            ? $"{said.Self} can reach {heard} of {members.Count} members, including itself. {problem}"
            : null;
    }

    /// <summary>What does not work, in one sentence; null: the members that are there are enough.</summary>
    /// <param name="quorum">The cluster's N, R and W.</param>
    /// <param name="alive">How many members are there.</param>
    /// <param name="members">How many there are in all, at least 1.</param>
    public static string? Problem(Quorum quorum, int alive, int members)
    {
        ArgumentNullException.ThrowIfNull(quorum);
        var needed = quorum.Among(members);
        return (alive < needed.R, alive < needed.W) switch
        {
            (true, true) => $"Too few members are reachable for reads and writes with the default quorums (R = {needed.R}, W = {needed.W}).",
            (true, false) => $"Too few members are reachable for reads with the default quorum (R = {needed.R}).",
            (false, true) => $"Too few members are reachable for writes with the default quorum (W = {needed.W}).",
            _ => null,
        };
    }
}
