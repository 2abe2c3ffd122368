namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>What is planned, and what speaks against it, in words.</summary>
internal static class PlanWords
{
    /// <summary>A plan, a sentence for each of its parts.</summary>
    /// <param name="joining">Who joins.</param>
    /// <param name="leaving">Who leaves.</param>
    /// <param name="quorum">The numbers that will hold; null: they stay.</param>
    /// <param name="members">How many members there are now that stay or join.</param>
    public static string Summary(ImmutableArray<NodeId> joining, ImmutableArray<NodeId> leaving, Quorum? quorum, int members) => string.Join(' ', (string[])
    [
        .. joining.IsEmpty ? [] : new[] { $"{Nodes(joining)} will join the cluster." },
        .. leaving.IsEmpty ? [] : new[] { $"{Nodes(leaving)} will leave the cluster." },
        .. quorum is null ? [] : (string[])[$"The cluster will use {Of(quorum)}.", .. Risks(quorum, members)],
    ]);

    /// <summary>What whoever plans such numbers should know, a sentence each.</summary>
    public static IEnumerable<string> Risks(Quorum quorum, int members)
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

    /// <summary>"Node a is", "Nodes a, b are".</summary>
    public static string Do(IReadOnlyCollection<NodeId> nodes, string one, string several) =>
        $"{Nodes(nodes)} {(nodes.Count == 1 ? one : several)}";

    private static string Nodes(IReadOnlyCollection<NodeId> nodes) =>
        $"{(nodes.Count == 1 ? "Node" : "Nodes")} {string.Join(", ", nodes)}";

    public static string Them(int count) => count == 1 ? "it" : "them";

    public static string Of(Quorum quorum) => $"N = {quorum.N}, R = {quorum.R} and W = {quorum.W}";

    public static string Of(MemberPhase phase) => phase switch
    {
        MemberPhase.Joining => "joining",
        MemberPhase.Joined => "joined",
        MemberPhase.Leaving => "leaving",
        _ => "removed",
    };
}
