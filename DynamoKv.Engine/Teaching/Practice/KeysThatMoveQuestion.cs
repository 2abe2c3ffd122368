using static DynamoKv.Engine.Practice.PracticePicture;
using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks which keys a joining node receives.</summary>
/// <param name="keys">The positions of the keys k1, k2 and so on.</param>
internal sealed class KeysThatMoveQuestion(HashRing before, HashRing after, RingPosition[] keys, int n)
    : PracticeQuestion
{
    private const int TokenCount = 10;
    private const int KeyCount = 6;

    public override string Setup =>
        $"A cluster uses consistent hashing with N = {n}. {PaperNotation.RingRule} Each key is stored on the first "
        + $"{(n == 1 ? "node" : $"{n} distinct nodes")} clockwise from its position. The tokens (virtual nodes) and "
        + "the keys have these positions.";

    public override IReadOnlyList<string> Facts =>
    [
        .. before.Members.Select(member => PaperNotation.FormatTokens(before, member.Id)),
        "Keys: " + string.Join(", ", keys.Select((position, index) => $"{Name(index)}={position}")),
    ];

    public override string Instruction =>
        $"Node {Joiner} joins with tokens at {JoinWithAnd(NewPositions)}. Which keys move to {Joiner}?"
        + (n == 1 ? "" : " A key moves if one of its replicas moves.");

    public override string AnswerFormat => "Type the names of the keys (k1 to k6) in any order, or type none.";

    public override string Answer => string.Join(", ", Moved.Select(Name));

    public override IReadOnlyList<string> Steps =>
    [
        $"Sort the tokens, including the new ones: {PaperNotation.FormatTokens(after.Tokens)}.",
        $"Walk clockwise from each key to the first {(n == 1 ? "node" : $"{n} distinct nodes")}, before and after the "
            + "join. After 99, continue at 0.",
        .. keys.Select((position, index) => $"{Name(index)} at {position} " + (Moved.Contains(index)
            ? $"moves from {Owners(before, index)} to {Owners(after, index)}."
            : $"stays on {Owners(before, index)}.")),
    ];

    public override PracticePicture Picture => new PracticePicture.Ring(
        $"The arcs are the ranges that {Joiner} stores after the join. The highlighted keys are in those ranges.",
        $"A ring with the tokens {PaperNotation.FormatTokens(after.Tokens)}. The ranges of the new node {Joiner} "
            + $"contain {Answer}.",
        [.. after.Tokens.Select(token => new TokenMark(token, token.Node == Joiner))],
        [.. keys.Select((position, index) => new KeyMark(Name(index), position, Moved.Contains(index)))],
        [.. after.Partitions().Where(range => after.PreferenceList(range.End, n).Contains(Joiner))],
        Joiner,
        Answer);

    private NodeId Joiner => after.Members[^1].Id;

    private IEnumerable<RingPosition> NewPositions =>
        after.Tokens.Where(token => token.Node == Joiner).Select(token => token.Position);

    private int[] Moved => field ??=
        [.. Enumerable.Range(0, keys.Length).Where(index => after.PreferenceList(keys[index], n).Contains(Joiner))];

    public static KeysThatMoveQuestion? Draw(DeterministicRandom random, int replicas)
    {
        var positions = random.Positions(TokenCount + KeyCount, minGap: 5);
        var question = new KeysThatMoveQuestion(
            PaperNotation.Ring(positions[..(TokenCount - 2)]),
            PaperNotation.Ring(positions[..TokenCount]),
            positions[TokenCount..],
            replicas);

        // There are too few smaller or larger sets of keys, so those answers would be easy to guess.
        return question.Moved.Length is >= 2 and <= 4 ? question : null;
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        int?[] numbers =
            [.. words.Where(word => word is not ("K" or "KEY" or "KEYS")).Select(AnswerWords.ReadNumber).Distinct()];
        var namesKeys = numbers.Length > 0 && numbers.All(number => number is >= 1 and <= KeyCount);
        if (!namesKeys && words is not ["NONE"])
        {
            return null;
        }

        int[] typed = [.. numbers.OfType<int>().Select(number => number - 1).Order()];
        List<string> mistakes =
        [
            .. typed.Except(Moved).Select(index => $"{Name(index)} stays, because the walk from {keys[index]} finds "
                + $"{Owners(after, index)} before it reaches {Joiner}."),
        ];
        if (Moved.Except(typed).ToArray() is [var first, ..] missing)
        {
            var isFirstReplica = after.PreferenceList(keys[first], n)[0] == Joiner;
            mistakes.Add($"Your answer is missing {CountedNoun.Format(missing.Length, "key")}. " + (isFirstReplica
                ? $"Look counterclockwise from both tokens of {Joiner}."
                : $"A key also moves if {Joiner} becomes its second replica."));
        }

        return mistakes.Count == 0 ? Right("All other keys stay where they are.") : Wrong(string.Join(' ', mistakes));
    }

    private static string Name(int index) => $"k{index + 1}";

    private string Owners(HashRing ring, int index) => JoinWithAnd(ring.PreferenceList(keys[index], n));
}
