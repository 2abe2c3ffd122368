namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Formats the summaries and warnings for a membership plan.</summary>
internal static class MembershipPlanFormatter
{
    /// <summary>Formats a plan as one sentence per change.</summary>
    /// <param name="quorum">The new N, R and W, or null if unchanged.</param>
    /// <param name="members">The number of current members that stay or are joining.</param>
    public static string FormatSummary(
        ImmutableArray<NodeId> joining, ImmutableArray<NodeId> leaving, Quorum? quorum, int members)
    {
        List<string> sentences = [];
        if (!joining.IsEmpty)
        {
            sentences.Add($"{FormatNodes(joining)} will join the cluster.");
        }

        if (!leaving.IsEmpty)
        {
            sentences.Add($"{FormatNodes(leaving)} will leave the cluster.");
        }

        if (quorum is not null)
        {
            sentences.Add($"The cluster will use {Format(quorum)}.");
            sentences.AddRange(GetQuorumWarnings(quorum, members));
        }

        return string.Join(' ', sentences);
    }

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

    /// <summary>Returns one line per reason to wait for members that are down, and then the next step.</summary>
    /// <param name="verb">Either "will wait" or "is waiting".</param>
    public static IEnumerable<string> DescribeWait(ChangeForecast forecast, string verb)
    {
        var awaited = forecast.Awaited;
        foreach (var same in awaited.GroupBy(one => one.Reason, one => one.Node))
        {
            var (subject, possessive) = same.Count() == 1 ? ("it has", "its") : ("they have", "their");
            var reason = same.Key switch
            {
                WaitReason.HasUnsuppliedKeys => $"the other replicas cannot supply all of {possessive} keys",
                WaitReason.HasNotHandedOff => $"{subject} not handed off {possessive} keys and hints",
                _ => $"{subject} not confirmed the change",
            };
            yield return $"The change {verb} for {string.Join(", ", same)}, because {reason}.";
        }

        var addressed = forecast.AwaitedRecords.RemoveAll(record => record.Address.Length == 0);
        foreach (var record in addressed)
        {
            var address = $"The cluster expects {record.Id} at {record.Address}.";
            yield return record.Phase == MemberPhase.Joining
                ? $"{address} If {record.Id} is running at another address, correct the address on the Membership "
                    + $"page, or with 'admin plan join {record.Id} ADDRESS' and a commit."
                : address;
        }

        var start = addressed.Any(record => record.Phase == MemberPhase.Joining) ? "Otherwise, start" : "Start";
        yield return awaited is [var only]
            ? $"{start} {only.Node}. If it is permanently lost, run 'admin forget {only.Node}' or 'admin replace'."
            : $"{start} {string.Join(", ", awaited.Select(one => one.Node))}. "
                + "For each one that is permanently lost, run 'admin forget' or 'admin replace'.";
    }

    /// <summary>Formats a node list with a matching verb, such as "Node a is" or "Nodes a, b are".</summary>
    public static string FormatNodesWithVerb(
        IReadOnlyCollection<NodeId> nodes, string singularVerb, string pluralVerb) =>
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
