using static DynamoKv.Engine.Practice.PracticePicture;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks for the merged clock of siblings, or for the clock of the write that reconciles them.</summary>
/// <param name="coordinator">The node that coordinates the write, or null if the question ends at the merge.</param>
internal sealed class MergeClocksQuestion(NodeId[] nodes, VectorClock[] siblings, NodeId? coordinator)
    : PracticeQuestion
{
    private const int NodeCount = 4;

    public override string Setup =>
        $"A client reads a key and receives {(siblings.Length == 2 ? "two" : "three")} siblings with these vector "
        + $"clocks. Each entry is a node (A to {nodes[^1]}) and its counter.";

    public override IReadOnlyList<string> Facts => [.. siblings.Select((clock, index) => $"V{index + 1} = {clock}")];

    public override string Instruction => coordinator is null
        ? "Merge the clocks: what is the smallest vector clock that descends from every sibling?"
        : $"The client reconciles the siblings and writes the result with the context of its read. Node {coordinator} "
            + "coordinates the write, and the key has no other versions. What is the vector clock of the new version?";

    public override string AnswerFormat =>
        "Type each node with its counter, such as A:12, C:10. You can omit counters that are 0.";

    public override string Answer => Result.ToString();

    public override IReadOnlyList<string> Steps
    {
        get
        {
            List<string> steps =
            [
                "Take the highest counter of each node. A missing entry counts as 0.",
                .. nodes.Select(node =>
                    $"Node {node}: max({string.Join(", ", CountersOf(node))}) = {Merged.CounterOf(node)}."),
                $"The merged clock is {Merged}.",
            ];
            if (coordinator is { } writer)
            {
                steps.Add($"Node {writer} coordinates the write, so it increments its own counter from "
                    + $"{Merged.CounterOf(writer)} to {Result.CounterOf(writer)}. The new clock is {Result}.");
            }

            return steps;
        }
    }

    public override PracticePicture Picture
    {
        get
        {
            List<ClockLine> lines =
            [
                .. siblings.Select((clock, index) => new ClockLine($"V{index + 1}", Cells(clock, Emphasis.None))),
                new("max", Cells(Merged, Emphasis.None), "merged", StartsGroup: true),
            ];
            if (coordinator is not null)
            {
                lines.Add(new("new", Cells(Result, Emphasis.Higher), $"{coordinator} writes"));
            }

            var caption = "The highest counter of each node is highlighted."
                + (coordinator is null ? "" : " ▲ marks the counter that the coordinator increments.");
            return new Clocks(caption, nodes, [.. lines]);
        }
    }

    private VectorClock Merged => siblings.Aggregate((left, right) => left.Merge(right));

    private VectorClock Result => coordinator is { } writer
        ? Merged.Including(new Dot(new VersionActor(writer, 0), Merged.CounterOf(writer) + 1))
        : Merged;

    public static MergeClocksQuestion Draw(DeterministicRandom random, bool hasWrite)
    {
        var counters = new int[random.Between(2, 3)][];
        for (var sibling = 0; sibling < counters.Length; sibling++)
        {
            counters[sibling] = [.. Enumerable.Range(0, NodeCount).Select(_ => Math.Max(0, random.Between(-1, 6)))];
        }

        // Each sibling is ahead at the node that wrote it, which makes the siblings concurrent.
        foreach (var (sibling, writer) in counters.Zip(random.Shuffled(Enumerable.Range(0, NodeCount))))
        {
            sibling[writer] = counters.Max(other => other[writer]) + random.Between(1, 2);
        }

        var names = PaperNotation.Nodes(NodeCount);
        NodeId? reconciler = hasWrite ? names[random.NextInt32(NodeCount)] : null;
        return new(names, [.. counters.Select(PaperNotation.Clock)], reconciler);
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        if (AnswerWords.ReadNamedNumbers(words, [.. nodes.Select(node => node.Value)]) is not { } counters)
        {
            return null;
        }

        var typed = PaperNotation.Clock([.. counters.Select(counter => counter ?? 0)]);
        return typed.CompareTo(Result) == ClockRelation.Equal
            ? Right("That clock descends from every sibling.")
            : Wrong(string.Join(' ', nodes
                .Where(node => typed.CounterOf(node) != Result.CounterOf(node))
                .Select(node => Diagnose(node, typed.CounterOf(node)))));
    }

    private IEnumerable<long> CountersOf(NodeId node) => siblings.Select(clock => clock.CounterOf(node));

    private (long, Emphasis)[] Cells(VectorClock clock, Emphasis ifDifferent) =>
    [
        .. nodes.Select(node => (clock.CounterOf(node), clock.CounterOf(node) != Merged.CounterOf(node) ? ifDifferent
            : clock.CounterOf(node) > 0 ? Emphasis.Chosen : Emphasis.None)),
    ];

    private string Diagnose(NodeId node, long typed)
    {
        var highest = Merged.CounterOf(node);
        var sibling = Array.FindIndex(siblings, clock => clock.CounterOf(node) == highest) + 1;
        return typed < highest ? $"The counter of {node} is too low: V{sibling} has a higher one."
            : typed == highest ? $"Node {node} coordinates the write, so it must increment its own counter."
            : typed == highest + 1 && coordinator is null ? $"A merge is not a write, so it does not increment {node}."
            : typed == highest + 1 ? $"Only the coordinator increments its counter, and {node} is not the coordinator."
            : typed == CountersOf(node).Sum() ? $"Take the highest counter of {node}, not the sum."
            : $"The counter of {node} is too high.";
    }
}
