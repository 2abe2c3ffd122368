namespace DynamoKv.Web.Sessions;

/// <summary>
/// How a cluster is, in one sentence, from what its members answer: who does, and whether every key has enough homes
/// that do.
/// </summary>
public static class ClusterHealth
{
    /// <summary>The sentence. What nobody answered for counts as away here, never as down.</summary>
    /// <param name="snapshot">What the picture knows of the members.</param>
    /// <param name="placement">Where keys live.</param>
    /// <param name="quorum">N, R and W.</param>
    public static string Of(ClusterSnapshot snapshot, Placement placement, Quorum quorum)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        ArgumentNullException.ThrowIfNull(placement);
        ArgumentNullException.ThrowIfNull(quorum);
        NodeId[] away = [.. snapshot.Nodes.Values.Where(node => node.Condition != NodeCondition.Up).Select(node => node.Id)];
        var members = snapshot.Nodes.Count;
        if (members > 0 && away.Length == members)
        {
            return "No member has answered yet: this page has just begun to ask them.";
        }

        var answers = away.Length == 0
            ? members == 1 ? "The one member answers" : Fill("All {0} members answer", members)
            : Fill("{0} of {1} members answer, {2} {3} not", members - away.Length, members, string.Join(", ", away), away.Length == 1 ? "does" : "do");
        var hints = snapshot.Nodes.Values.Sum(node => (long)node.HintCount);
        var waiting = hints == 0 ? "" : Fill("; {0:N0} {1} as hints to be handed over", hints, hints == 1 ? "copy waits" : "copies wait");
        var carried = quorum.Among(placement.Current.Members.Length);
        var shortage = quorum.Shortage(placement.Current.Members.Length) is { } sentence ? " " + sentence : "";
        var homes = away.Length > 0 && members - away.Length < Math.Max(carried.R, carried.W)
            ? $"that is too few for {Missed(members - away.Length, carried)}, whatever the key"
            : Homes(FewestHomes(placement, away.ToHashSet(), carried.N), carried);
        return $"{answers}; {homes}{waiting}.{shortage}";
    }

    /// <summary>Of the key that is worst off: how many of its homes answer.</summary>
    internal static int FewestHomes(Placement placement, IReadOnlySet<NodeId> away, int replicas)
    {
        var ring = placement.Current;
        return away.Count == 0
            ? Math.Min(replicas, ring.Members.Length)
            : ring.Partitions().Min(range => ring.PreferenceList(range.End, replicas).Count(home => !away.Contains(home)));
    }

    private static string Homes(int fewest, Quorum quorum) =>
        fewest == quorum.N ? fewest == 1 ? "every key has its home" : Fill("every key has all of its {0} homes", fewest)
        : fewest >= Math.Max(quorum.R, quorum.W) ? Fill("every key has at least {0} of its {1} homes, enough for R = {2} and W = {3}", fewest, quorum.N, quorum.R, quorum.W)
        : Fill("some keys have {0} of their {1} homes, too few for {2} unless others stand in", fewest == 0 ? "none" : $"only {fewest}", quorum.N, Missed(fewest, quorum));

    private static string Missed(int fewest, Quorum quorum) => (fewest < quorum.R, fewest < quorum.W) switch
    {
        (true, true) => Fill("R = {0} and W = {1}", quorum.R, quorum.W),
        (true, false) => Fill("R = {0}", quorum.R),
        _ => Fill("W = {0}", quorum.W),
    };

    private static string Fill(string template, params object[] parts) =>
        string.Format(CultureInfo.InvariantCulture, template, parts);
}
