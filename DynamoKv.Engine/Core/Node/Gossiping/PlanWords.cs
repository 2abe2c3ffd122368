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
        .. joining.IsEmpty ? [] : new[] { Do(joining, "joins", "join") + "." },
        .. leaving.IsEmpty ? [] : new[] { Do(leaving, "leaves", "leave") + "." },
        .. quorum is null ? [] : (string[])[$"{Of(quorum)} will hold.", .. Risks(quorum, members)],
    ]);

    /// <summary>What whoever plans such numbers should know, a sentence each.</summary>
    public static IEnumerable<string> Risks(Quorum quorum, int members)
    {
        if (members > 1 && Math.Max(quorum.R, quorum.W) >= members)
        {
            var failing = quorum.W < members ? "reads fail" : quorum.R < members ? "writes fail" : "nothing works";
            yield return $"With {members} members all of them have to answer: {failing} while one is down.";
        }

        if (quorum.Weakness is { } weakness)
        {
            yield return weakness;
        }
    }

    /// <summary>"a joins", "a, b join".</summary>
    public static string Do(IReadOnlyCollection<NodeId> nodes, string one, string several) =>
        $"{string.Join(", ", nodes)} {(nodes.Count == 1 ? one : several)}";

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
