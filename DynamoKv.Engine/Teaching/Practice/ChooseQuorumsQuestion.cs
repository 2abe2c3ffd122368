using static DynamoKv.Engine.Practice.PracticePicture;
using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks for R and W that meet a list of requirements. Every pair that meets them is right.</summary>
internal sealed class ChooseQuorumsQuestion(int n, ChooseQuorumsQuestion.Requirement[] requirements) : PracticeQuestion
{
    private const int MaxRightAnswers = 3;

    public override string Setup =>
        $"A cluster stores each key on N = {n} replicas and uses strict quorums. It has these requirements.";

    public override IReadOnlyList<string> Facts =>
        [.. requirements.Select((requirement, index) => $"{index + 1}. {requirement.Text}")];

    public override string Instruction => "Choose R and W. If several pairs meet the requirements, give any one.";

    public override string AnswerFormat => "Type R and W as whole numbers, in the form R=1, W=1.";

    public override string Answer => Format(Solutions[0]);

    public override IReadOnlyList<string> Steps =>
    [
        .. requirements.Select((requirement, index) => $"Requirement {index + 1}: {requirement.Rule}"),
        Solutions.Length == 1
            ? $"Only one pair meets every requirement: {Answer}."
            : $"These pairs meet every requirement: {AllAnswers}.",
    ];

    public override PracticePicture Picture => new PracticePicture.Quorums(
        "✓ marks a right answer. Every other cell shows the first requirement that it breaks. Below the grid, the "
            + "write and read quorums overlap even when they start from opposite ends.",
        $"A grid of all values of R and W from 1 to {n}, with a check mark at {AllAnswers}. With {Answer}, the "
            + $"quorums share at least {CountedNoun.Format(Solutions[0].R + Solutions[0].W - n, "replica")}.",
        Solutions[0],
        [.. Pairs(n).Select(pair => new QuorumCell(pair.R, pair.W, FindBroken(pair) + 1))]);

    private Quorum[] Solutions => field ??= [.. Pairs(n).Where(pair => FindBroken(pair) is null)];

    private string AllAnswers => JoinWithAnd(Solutions.Select(pair => $"({Format(pair)})"));

    public static ChooseQuorumsQuestion? Draw(DeterministicRandom random, bool hasMinimum)
    {
        var replicas = random.Between(4, 9);
        List<Requirement> list =
        [
            Overlap(replicas),
            Availability("read", "R", pair => pair.R, replicas, down: random.Between(1, replicas - 2)),
            Availability("write", "W", pair => pair.W, replicas, down: random.Between(1, replicas - 2)),
        ];
        if (random.NextInt32(2) == 1)
        {
            list.Add(Durability(lostDisks: random.Between(1, replicas - 2)));
        }

        var candidates = new ChooseQuorumsQuestion(replicas, [.. list]).Solutions;
        if (hasMinimum && candidates.Length > 1)
        {
            list.Add(random.NextInt32(2) == 0
                ? Minimum("read", "R", pair => pair.R, candidates)
                : Minimum("write", "W", pair => pair.W, candidates));
        }

        var question = new ChooseQuorumsQuestion(replicas, [.. list]);
        var isSolvable = candidates.Length > (hasMinimum ? 1 : 0);
        return isSolvable && question.Solutions.Length <= MaxRightAnswers ? question : null;
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        // A student may repeat the given N in front of the answer.
        var rest = words is ["N", var given, ..] && AnswerWords.ReadNumber(given) == n ? words[2..] : words;
        rest = rest is ["R", "W", _] or ["W", "R", _] ? ["R", rest[2], "W", rest[2]] : rest; // R = W = 4
        if (AnswerWords.ReadNamedNumbers(rest, ["R", "W"]) is not [{ } r, { } w])
        {
            return null;
        }

        var pair = new Quorum(n, r, w);
        return pair.Validate() is not null ? Wrong($"R and W must each be from 1 to N = {n}.")
            : FindBroken(pair) is { } index
                ? Wrong($"Requirement {index + 1} is not met. {requirements[index].Objection(pair)}")
            : Right(Solutions.Length == 1
                ? "That is the only pair that meets every requirement."
                : $"That is one of {Solutions.Length} pairs that meet every requirement.");
    }

    private static IEnumerable<Quorum> Pairs(int replicas) =>
        from r in Enumerable.Range(1, replicas)
        from w in Enumerable.Range(1, replicas)
        select new Quorum(replicas, r, w);

    private static string Format(Quorum pair) => $"R={pair.R}, W={pair.W}";

    private static Requirement Overlap(int replicas) => new(
        "Every read must reach at least one replica that has the latest acknowledged write.",
        $"the read and write quorums must overlap, so R + W > {replicas}.",
        pair => pair.Overlaps,
        pair => $"R + W = {pair.R + pair.W} is not greater than N, so a read can miss the latest write.");

    private static Requirement Availability(
        string operation, string name, Func<Quorum, int> size, int replicas, int down) => new(
        $"A {operation} must succeed while {CountedNoun.Format(down, "replica")} {(down == 1 ? "is" : "are")} down.",
        $"only {replicas} − {down} = {replicas - down} replicas can respond, so {name} ≤ {replicas - down}.",
        pair => CanReachQuorum(replicas, size(pair), down),
        pair => $"A {operation} waits for {size(pair)} replicas, but only {replicas - down} are up.");

    private static Requirement Durability(int lostDisks) => new(
        $"An acknowledged write must survive the immediate loss of {CountedNoun.Format(lostDisks, "disk")}.",
        $"only W replicas are certain to have the write, and one copy must remain, so W ≥ {lostDisks + 1}.",
        pair => pair.W > lostDisks,
        pair => $"The write may be on only {CountedNoun.Format(pair.W, "disk")}, so every copy can be lost.");

    private static Requirement Minimum(string operation, string name, Func<Quorum, int> size, Quorum[] candidates)
    {
        var smallest = candidates.Min(size);
        return new(
            $"A {operation} must wait for as few replicas as the other requirements allow.",
            $"among the pairs that remain, the smallest {name} is {smallest}.",
            pair => size(pair) == smallest,
            _ => $"The other requirements also allow a smaller {name}.");
    }

    // Counts the responses as a coordinator does.
    private static bool CanReachQuorum(int replicas, int needed, int down)
    {
        ImmutableArray<NodeId> nodes = [.. PaperNotation.Nodes(replicas)];
        var tally = new QuorumCounter(nodes, needed, nodes, primariesNeeded: 0);
        foreach (var node in nodes[down..])
        {
            tally.Succeed(node);
        }

        return tally.State == QuorumState.Reached;
    }

    private int? FindBroken(Quorum pair) =>
        Array.FindIndex(requirements, requirement => !requirement.IsMet(pair)) is >= 0 and var index ? index : null;

    /// <summary>A requirement, the rule that follows from it, and the feedback for a pair that breaks it.</summary>
    internal sealed record Requirement(
        string Text, string Rule, Func<Quorum, bool> IsMet, Func<Quorum, string> Objection);
}
