using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests that a headline restates its table, and when each note appears.</summary>
[Slow]
public sealed class ConclusionTests
{
    private static readonly (Harm Harm, string Pattern)[] Phrases =
    [
        (Harm.LostWrites, "(?:up to|at least) (.+) (?:write is|writes are) lost per run"),
        (Harm.FailedWrites, "up to (.+) of writes fail"),
        (Harm.FailedReads, "up to (.+) of reads fail"),
        (Harm.StaleReads, "up to (.+) of reads are stale"),
        (Harm.WriteLatency, "write p99 reaches (.+)"),
        (Harm.ReadLatency, "read p99 reaches (.+)"),
        (Harm.Recovery, "a run ends with replicas still out of sync after (.+)"),
    ];

    [Fact]
    public void The_phrases_of_a_headline_are_exactly_the_marked_columns_with_their_worst_values()
    {
        HashSet<(Harm, bool IsMarked)> seen = [];
        for (var seed = 0UL; seed < 16; seed++)
        {
            var conclusion = Run(Generate(new DeterministicRandom(seed))).Conclude();

            var phrases = new Queue<string>(conclusion.Headline == HeadlineWriter.NothingMarked
                ? []
                : conclusion.Headline.TrimEnd('.').Split([", and ", ", "], StringSplitOptions.None));
            foreach (var (harm, pattern) in Phrases)
            {
                var marked = conclusion.Table.Rows.Select(row => row[harm]).Where(value => value.IsMarked).ToList();
                seen.Add((harm, marked.Count > 0));
                if (marked.Count > 0)
                {
                    var worst = marked.Max(value => harm == Harm.Recovery ? value.RecoveryLimit : value.Size);
                    var match = Regex.Match(phrases.Dequeue(), $"^{pattern}$", RegexOptions.IgnoreCase);
                    Assert.Equal(marked[0].Format(worst!.Value), match.Groups[1].Value);
                }
            }

            Assert.Empty(phrases);
        }

        // Every column was both marked and unmarked in some experiment.
        Assert.Equal(2 * Phrases.Length, seen.Count);
    }

    [Fact]
    public void Without_a_marked_cell_the_headline_says_what_was_not_seen() => Assert.Equal(
        "No request failed, and no lost write or stale read was seen.", Run("repeat: 2").Conclude().Text);

    [Theory]
    [InlineData("cluster.hints.enabled: [false, true]", "Hinted handoff needs sloppy quorums")]
    [InlineData("cluster.transfers.keys_per_second: [15, 100]", "The transfer rate needs a join or a leave")]
    public void A_setting_without_its_precondition_names_it(string sweep, string expected) =>
        Assert.Contains($"{expected} to make a difference.", Run(Crash, $"sweep: {{ {sweep} }}").Conclude().Notes);

    // Admission control slows the recovery down even without limited capacity.
    [Fact]
    public void A_setting_that_made_a_difference_is_not_said_to_need_another() =>
        Assert.Empty(Run(Crash, "sweep: { cluster.admission: [off, on] }").Conclude().Notes);

    [Fact]
    public void A_fault_that_is_too_short_for_a_p99_is_noted_although_another_has_one() => Assert.Contains(
        "Write p99 and read p99 could not be measured in some rows or periods.",
        Run("faults: [ { id: a, at: 1s, for: 1s, crash: { node: C } }, "
            + "{ id: b, at: 2500ms, for: 200ms, pause: { node: C } } ]")
            .Conclude().Notes);

    [Fact]
    public void A_latency_that_cannot_be_compared_is_noted() => Assert.Equal(
        "The rise in write p99 and the rise in read p99 could not be measured.",
        Assert.Single(Run("faults: [ { id: f, at: 0s, link: { delay: 30ms } } ]").Conclude().Notes));

    [Fact]
    public void Harm_that_cannot_be_counted_is_noted() => Assert.Equal(
        "Stale reads could not be measured.",
        Assert.Single(Run(Workload(keys: 2, "rate: { open: 60/s }, put: { modify: add_to_set }")).Conclude().Notes));

    [Theory]
    [InlineData("settle: [1s, 2s]", 5, true, true)]
    [InlineData("settle: [1s, 2s]", 4, true, false)]
    [InlineData("settle: [1s, 2s]", 5, false, false)]
    [InlineData("network.latency: [1ms, 5ms]", 5, true, false)]
    public void Rows_are_called_similar_only_if_five_finished_seeds_show_no_difference(
        string sweep, int seeds, bool isComplete, bool expected)
    {
        var cells = Run($"sweep: {{ {sweep} }}", $"repeat: {seeds}", "until: 2s").Reports;

        Assert.Equal(expected, new Conclusion(cells, isComplete).Notes.Contains(Conclusion.NoDifference));
    }

    private static string[] Generate(DeterministicRandom random)
    {
        string Pick(params string[] options) => options[random.NextInt32(options.Length)];
        string Fault() => Pick(
            "crash: { node: [A, B], lose: disk }", "partition: { groups: [[A, B], [C, D, E]] }",
            "link: { delay: 20ms }", "clock: { node: C, offset: -5s }");

        return
        [
            "until: 2s", "repeat: 1", $"settle: {Pick("0s", "2s")}", "sweep: { cluster.quorum.w: [1, 2] }",
            Cluster("n: 3, r: 2, w: 2", Pick("profile: production", "versions: { mode: last_write_wins }")),
            Workload(keys: 100, "rate: { open: 400/s }, mix: { get: 0.45, put: 0.45, delete: 0.1 }"),
            $"faults: [ {{ id: a, at: 700ms, for: 700ms, {Fault()} }}, "
                + $"{{ id: b, at: 1600ms, for: 300ms, {Fault()} }} ]",
        ];
    }
}
