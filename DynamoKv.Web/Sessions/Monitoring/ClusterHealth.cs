namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Summarizes which members respond and whether every key has enough available replicas.</summary>
public static class ClusterHealth
{
    /// <summary>An unresponsive member is described as not responding, never as down.</summary>
    public static string Describe(ClusterSnapshot snapshot, Placement placement, Quorum quorum)
    {
        NodeId[] unavailable = [.. snapshot.Nodes.Values.Where(node => node.Condition != NodeCondition.Up).Select(node => node.Id)];
        var members = snapshot.Nodes.Count;
        if (members > 0 && unavailable.Length == members)
        {
            return "Waiting for the first response from the cluster members.";
        }

        var memberSummary = unavailable.Length == 0
            ? members == 1 ? "The only member is up" : FormatInvariant("All {0} members are up", members)
            : FormatInvariant(
                "{0} of {1} members {3} up (not responding: {2})", members - unavailable.Length, members,
                string.Join(", ", unavailable), members - unavailable.Length == 1 ? "is" : "are");
        var hints = snapshot.Nodes.Values.Sum(node => (long)node.HintCount);
        var hintSummary = hints == 0 ? "" : FormatInvariant(" {0:N0} {1} awaiting delivery.", hints, hints == 1 ? "hint is" : "hints are");
        var effectiveQuorum = quorum.LimitTo(placement.Current.Members.Length);
        var shortage = quorum.GetShortageWarning(placement.Current.Members.Length) is { } sentence ? " " + sentence : "";
        var replicaSummary = unavailable.Length > 0 && members - unavailable.Length < Math.Max(effectiveQuorum.R, effectiveQuorum.W)
            ? $"No key has enough replicas available for {FormatUnmetQuorums(members - unavailable.Length, effectiveQuorum)}"
            : DescribeReplicaAvailability(GetMinAvailableReplicas(placement, unavailable.ToHashSet(), effectiveQuorum.N), effectiveQuorum);
        return $"{memberSummary}. {replicaSummary}.{hintSummary}{shortage}";
    }

    internal static int GetMinAvailableReplicas(Placement placement, IReadOnlySet<NodeId> unavailable, int replicas)
    {
        var ring = placement.Current;
        return unavailable.Count == 0
            ? Math.Min(replicas, ring.Members.Length)
            : ring.Partitions().Min(range => ring.PreferenceList(range.End, replicas).Count(replica => !unavailable.Contains(replica)));
    }

    private static string DescribeReplicaAvailability(int available, Quorum quorum) =>
        available == quorum.N ? available == 1 ? "Every key has its replica available" : FormatInvariant("Every key has all {0} replicas available", available)
        : available >= Math.Max(quorum.R, quorum.W) ? FormatInvariant("Every key has at least {0} of {1} replicas available, enough for R = {2} and W = {3}", available, quorum.N, quorum.R, quorum.W)
        : FormatInvariant(
            "Some keys have {0} of their {1} replicas available, too few for {2} without fallback nodes",
            available == 0 ? "none" : $"only {available}", quorum.N, FormatUnmetQuorums(available, quorum));

    private static string FormatUnmetQuorums(int available, Quorum quorum) => (available < quorum.R, available < quorum.W) switch
    {
        (true, true) => FormatInvariant("R = {0} and W = {1}", quorum.R, quorum.W),
        (true, false) => FormatInvariant("R = {0}", quorum.R),
        _ => FormatInvariant("W = {0}", quorum.W),
    };

    private static string FormatInvariant(string template, params object[] parts) =>
        string.Format(CultureInfo.InvariantCulture, template, parts);
}
