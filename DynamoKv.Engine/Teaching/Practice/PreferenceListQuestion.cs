using static DynamoKv.Engine.Practice.PracticePicture;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks for the first N nodes of a preference list on a ring with virtual nodes.</summary>
/// <param name="down">A primary replica that has failed, or null if every node is up.</param>
internal sealed class PreferenceListQuestion(HashRing ring, RingPosition key, int n, NodeId? down) : PracticeQuestion
{
    private const int TokenCount = 10;

    public override string Setup =>
        $"A cluster uses consistent hashing with N = {n}. {PaperNotation.RingRule} Each node has two tokens (virtual "
        + "nodes), at these positions.";

    public override IReadOnlyList<string> Facts =>
        [.. ring.Members.Select(member => PaperNotation.FormatTokens(ring, member.Id))];

    public override string Instruction => $"A key hashes to position {key}. " + (down is null
        ? $"Write the first {n} nodes of its preference list, in order."
        : $"Node {down} is down, and the cluster uses a sloppy quorum. Write the {n} nodes that receive a write of "
            + "the key, in the order of its preference list.");

    public override string AnswerFormat => "Type the letters of the nodes in order, separated by commas or spaces.";

    public override string Answer => string.Join(", ", Replicas);

    public override IReadOnlyList<string> Steps =>
    [
        $"Sort the tokens: {PaperNotation.FormatTokens(ring.Tokens)}.",
        $"Walk clockwise from position {key}. After 99, continue at 0.",
        .. Walk.Select(step => $"Token {step.Token.Position} belongs to {step.Token.Node}" + (
            step.Token.Node == down ? ", which is down. Skip it."
            : step.Verdict != WalkVerdict.Taken ? ", which is already in the list. Skip it."
            : step.Rank > n ? $". Add {step.Token.Node} as the fallback node, which stores a hint for {down}."
            : $". Add {step.Token.Node}.")),
    ];

    public override PracticePicture Picture
    {
        get
        {
            var marks = Walk.ToDictionary(step => step.Token, step =>
                step.Token.Node == down ? new TokenMark(step.Token, false, "down")
                : step.Verdict != WalkVerdict.Taken ? new TokenMark(step.Token, false, "skip")
                : new TokenMark(step.Token, true, $"{Replicas.IndexOf(step.Token.Node) + 1}"));
            return new PracticePicture.Ring(
                "The walk goes clockwise from the key. The numbers inside the ring give the order of the nodes.",
                $"A ring. The walk from the key at {key} visits the tokens "
                    + $"{PaperNotation.FormatTokens(Walk.Select(step => step.Token))}, and selects {Answer}.",
                [.. ring.Tokens.Select(token => marks.GetValueOrDefault(token, new(token, false)))],
                [new("key", key, true)],
                [new(key, Walk[^1].Token.Position)],
                null,
                Answer);
        }
    }

    // A sloppy quorum uses the first N healthy nodes, so one failure extends the walk by one node.
    private int WalkLength => down is null ? n : n + 1;

    private ImmutableArray<NodeId> Replicas => ring.PreferenceList(key, WalkLength).RemoveAll(node => node == down);

    private ImmutableArray<WalkStep> Walk => RingSteps.Of(ring, key, WalkLength);

    public static PreferenceListQuestion? Draw(DeterministicRandom random, bool hasFailure)
    {
        var positions = random.Positions(TokenCount + 1, minGap: 7);
        var (tokens, start) = (PaperNotation.Ring(positions[..TokenCount]), positions[TokenCount]);
        var count = hasFailure ? 3 : random.Between(3, 4);
        NodeId? failed = hasFailure ? tokens.PreferenceList(start, count)[random.NextInt32(count)] : null;
        var question = new PreferenceListQuestion(tokens, start, count, failed);

        // Virtual nodes matter only if the walk meets a node twice.
        return question.Walk.Any(step => step.Verdict == WalkVerdict.SameNode) ? question : null;
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        var letters = string.Concat(words.Where(word => word is not ("NODE" or "NODES" or "THEN")));
        NodeId[] typed = [.. letters.Select(letter => new NodeId(letter.ToString()))];
        return typed.Length == 0 || !typed.All(ring.HasMember) ? null
            : typed.SequenceEqual(Replicas) ? Right($"Those are the first {n} distinct healthy nodes after the key.")
            : Wrong(Diagnose(typed));
    }

    private string Diagnose(NodeId[] typed)
    {
        var matching = typed.Zip(Replicas).TakeWhile(pair => pair.First == pair.Second).Count();
        if (down is { } failed && typed.Contains(failed))
        {
            return $"Node {down} is down, so it cannot receive the write. Continue clockwise to a fallback node.";
        }

        return typed.Distinct().Count() < typed.Length ? "List each node once. Skip a node that is already listed."
            : typed.Length != n ? $"The list needs {n} nodes, but yours has {typed.Length}."
            : typed.All(Replicas.Contains) ? "The nodes are right, but they are not in clockwise order."
            : matching == 0 ? $"The first node is wrong. Start at position {key} and move to higher positions. "
                + "After 99, continue at 0."
            : $"The list is right up to {typed[matching - 1]}, but {typed[matching]} does not come next. "
                + "Check both tokens of every node.";
    }
}
