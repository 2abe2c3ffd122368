namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Formats the summaries and warnings for a membership plan.</summary>
internal static class MembershipPlanFormatter
{
    /// <summary>Formats a plan as one sentence per change.</summary>
    /// <param name="quorum">The new N, R and W, or null if unchanged.</param>
    /// <param name="members">The number of current members that stay or are joining.</param>
    public static string FormatSummary(ImmutableArray<NodeId> joining, ImmutableArray<NodeId> leaving, Quorum? quorum, int members) => string.Join(' ', (string[])
    [
        .. joining.IsEmpty ? [] : new[] { $"{FormatNodes(joining)} will join the cluster." },
        .. leaving.IsEmpty ? [] : new[] { $"{FormatNodes(leaving)} will leave the cluster." },
        .. quorum is null ? [] : (string[])[$"The cluster will use {Format(quorum)}.", .. GetQuorumWarnings(quorum, members)],
    ]);

    public static IEnumerable<string> GetQuorumWarnings(Quorum quorum, int members)
    {
        if (members > 1 && Math.Max(quorum.R, quorum.W) >= members)
        {
            var failing = quorum.W < members ? "reads" : quorum.R < members ? "writes" : "reads and writes";
            yield return $"All {members} members must respond, so {failing} will fail while any member is down.";
        }

        if (quorum.Weakness is { } weakness)
        {
            yield return weakness;
        }
    }

    /// <summary>Formats a node list with a matching verb, such as "Node a is" or "Nodes a, b are".</summary>
    public static string FormatNodesWithVerb(IReadOnlyCollection<NodeId> nodes, string singularVerb, string pluralVerb) =>
        $"{FormatNodes(nodes)} {(nodes.Count == 1 ? singularVerb : pluralVerb)}";

    private static string FormatNodes(IReadOnlyCollection<NodeId> nodes) =>
        $"{(nodes.Count == 1 ? "Node" : "Nodes")} {string.Join(", ", nodes)}";

    public static string GetPronoun(int count) => count == 1 ? "it" : "them";

    public static string Format(Quorum quorum) => $"N = {quorum.N}, R = {quorum.R} and W = {quorum.W}";

    public static string Format(MemberPhase phase) => phase switch
    {
        MemberPhase.Joining => "joining",
        MemberPhase.Joined => "joined",
        MemberPhase.Leaving => "leaving",
        _ => "removed",
    };
}
