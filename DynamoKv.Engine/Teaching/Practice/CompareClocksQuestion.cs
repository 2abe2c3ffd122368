using static DynamoKv.Engine.Practice.PracticePicture;
using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks how three vector clocks relate to a fourth. A single comparison would be too easy to guess.</summary>
internal sealed class CompareClocksQuestion(NodeId[] nodes, VectorClock reference, VectorClock[] versions)
    : PracticeQuestion
{
    private const int VersionCount = 3;

    private static readonly string[] FillerWords = ["V", "IS", "HAPPENED", "HAPPENS", "TO", "WITH", "THAN", "AS"];

    public override string Setup =>
        $"Four versions of a key have these vector clocks. Each entry is a node (A to {nodes[^1]}) and its counter.";

    public override IReadOnlyList<string> Facts =>
        [$"X = {reference}", .. versions.Select((clock, index) => $"{Name(index)} = {clock}")];

    public override string Instruction =>
        "For each of V1, V2 and V3, state whether it is before X, after X, equal to X, or concurrent with X.";

    public override string AnswerFormat =>
        "Type three words, for V1, V2 and V3 in that order. Each word is before, after, equal or concurrent.";

    public override string Answer => string.Join(", ", versions.Select(Relate));

    public override IReadOnlyList<string> Steps =>
    [
        "Compare the clocks one node at a time. A missing entry counts as 0.",
        .. versions.Select((clock, index) => $"{DescribeDifferences(index)} " + clock.CompareTo(reference) switch
        {
            ClockRelation.Before => $"X includes every write in {Name(index)}, so {Name(index)} is before X.",
            ClockRelation.After => $"{Name(index)} includes every write in X, so {Name(index)} is after X.",
            ClockRelation.Equal => "The clocks are equal.",
            _ => "Each clock includes a write that the other lacks, so they are concurrent.",
        }),
    ];

    public override PracticePicture Picture => new Clocks(
        "▲ marks a counter that is higher than in X, and ▼ one that is lower. A clock with both is concurrent with X.",
        nodes,
        [
            new("X", [.. nodes.Select(node => (reference.CounterOf(node), Emphasis.None))]),
            .. versions.Select((clock, index) => new ClockLine(
                Name(index),
                [.. nodes.Select(node => (clock.CounterOf(node), Compare(clock, node)))],
                Relate(clock),
                StartsGroup: index == 0)),
        ]);

    public static CompareClocksQuestion? Draw(DeterministicRandom random, int nodeCount)
    {
        int[] counters = [.. Enumerable.Range(0, nodeCount).Select(_ => random.Between(0, 6))];
        VectorClock[] clocks = [.. Enumerable.Range(0, VersionCount).Select(_ => DrawNear(counters, random))];
        var first = PaperNotation.Clock(counters);
        return first.Count < 2 || clocks.Any(clock => clock.IsEmpty) || clocks.Distinct().Count() < VersionCount
            ? null
            : new(PaperNotation.Nodes(nodeCount), first, clocks);
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        if (ReadRelations(words) is not { } relations)
        {
            return null;
        }

        string[] mistakes =
        [
            .. Enumerable.Range(0, VersionCount)
                .Where(index => relations[index] != versions[index].CompareTo(reference))
                .Select(index => Refute(index, relations[index])),
        ];
        return mistakes.Length == 0 ? Right("All three comparisons are right.") : Wrong(string.Join(' ', mistakes));
    }

    // Changes a few counters, so that the relation is not obvious at a glance.
    private static VectorClock DrawNear(int[] counters, DeterministicRandom random)
    {
        int[][] patterns = [[], [1], [1, 1], [1, 1], [-1], [-1, -1], [-1, -1], [1, -1], [1, 1, -1], [1, -1, -1]];
        var signs = patterns[random.NextInt32(patterns.Length)];
        int[] changed = [.. counters];
        foreach (var (sign, node) in signs.Zip(random.Shuffled(Enumerable.Range(0, counters.Length))))
        {
            changed[node] = Math.Max(0, changed[node] + (sign * random.Between(1, 3)));
        }

        return PaperNotation.Clock(changed);
    }

    // Reads "before after equal" or "V2 is after X, V1 ...". X may only follow a relation, because "X before V1" means
    // the opposite.
    private static ClockRelation[]? ReadRelations(string[] words)
    {
        var rest = new Queue<string>(words.Where(word => !FillerWords.Contains(word)));
        var relations = new SortedList<int, ClockRelation>();
        while (rest.TryDequeue(out var word))
        {
            var label = AnswerWords.ReadNumber(word);
            var number = label ?? (relations.Count + 1);
            if ((label is not null && !rest.TryDequeue(out word)) || ReadRelation(word) is not { } relation
                || number is < 1 or > VersionCount || !relations.TryAdd(number, relation))
            {
                return null;
            }

            if (rest.TryPeek(out var next) && next == "X")
            {
                rest.Dequeue();
            }
        }

        return relations.Count == VersionCount ? [.. relations.Values] : null;
    }

    private static ClockRelation? ReadRelation(string word) => word switch
    {
        "BEFORE" or "B" or "OLDER" or "EARLIER" or "ANCESTOR" => ClockRelation.Before,
        "AFTER" or "A" or "NEWER" or "LATER" or "DESCENDANT" => ClockRelation.After,
        "EQUAL" or "E" or "EQUALS" or "SAME" or "IDENTICAL" => ClockRelation.Equal,
        "CONCURRENT" or "C" or "CONFLICT" or "CONFLICTS" or "SIBLING" => ClockRelation.Concurrent,
        _ => null,
    };

    private static string Name(int index) => $"V{index + 1}";

    private string Relate(VectorClock clock) => clock.CompareTo(reference).ToString().ToLowerInvariant();

    private Emphasis Compare(VectorClock clock, NodeId node) =>
        clock.CounterOf(node) > reference.CounterOf(node) ? Emphasis.Higher
        : clock.CounterOf(node) < reference.CounterOf(node) ? Emphasis.Lower
        : Emphasis.None;

    // Lists the nodes at which a version is higher or lower than X, as "A (3 > 1) and C (2 > 0)".
    private string ListNodes(int index, Emphasis side) => JoinWithAnd(nodes
        .Where(node => Compare(versions[index], node) == side)
        .Select(node => $"{node} ({versions[index].CounterOf(node)} {(side == Emphasis.Higher ? '>' : '<')} "
            + $"{reference.CounterOf(node)})"));

    private string DescribeDifferences(int index) =>
        (ListNodes(index, Emphasis.Higher), ListNodes(index, Emphasis.Lower)) switch
        {
            ("", "") => $"{Name(index)} has the same counters as X.",
            (var higher, "") => $"{Name(index)} is higher than X at {higher}, and is never lower.",
            ("", var lower) => $"{Name(index)} is lower than X at {lower}, and is never higher.",
            var (higher, lower) => $"{Name(index)} is higher than X at {higher}, but lower at {lower}.",
        };

    private string Refute(int index, ClockRelation claimed)
    {
        var (name, higher, lower) = (Name(index), ListNodes(index, Emphasis.Higher), ListNodes(index, Emphasis.Lower));
        return claimed switch
        {
            ClockRelation.Before when higher != "" => $"{name} cannot be before X, because it is higher at {higher}.",
            ClockRelation.After when lower != "" => $"{name} cannot be after X, because it is lower at {lower}.",
            ClockRelation.Equal => $"{name} is not equal to X: it differs at {(higher == "" ? lower : higher)}.",
            ClockRelation.Concurrent =>
                $"To be concurrent with X, {name} would need both a higher counter and a lower counter.",
            _ => $"{name} does not differ from X in any counter.",
        };
    }
}
