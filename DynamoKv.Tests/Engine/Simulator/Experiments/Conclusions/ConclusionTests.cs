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
        (Harm.LostWrites, "(?:at least )?(.+) (?:write is|writes are) lost per run"),
        (Harm.FailedWrites, "(.+) of writes fail"),
        (Harm.FailedReads, "(.+) of reads fail"),
        (Harm.StaleReads, "(.+) of reads are stale"),
        (Harm.WriteMedian, "the median write takes (.+)"),
        (Harm.WriteLatency, "write p99 reaches (.+)"),
        (Harm.ReadMedian, "the median read takes (.+)"),
        (Harm.ReadLatency, "read p99 reaches (.+)"),
        (Harm.Recovery, "a run ends with replicas still out of sync after (.+)"),
    ];

    [Fact]
    public void Each_sentence_of_a_headline_restates_a_cell_of_the_row_that_it_names()
    {
        HashSet<Harm> seen = [];
        for (var seed = 0UL; seed < 16; seed++)
        {
            var conclusion = Run(Generate(new DeterministicRandom(seed))).Conclude();
            var rows = conclusion.Table.Rows;
            var marked = ImpactColumns.All.Where(harm => rows.Any(row => row[harm].IsMarked)).ToList();

            var stated = marked.Count == 0 ? [] : conclusion.Headline[..^1].Split(". ").Select(Parse).ToList();

            Assert.All(stated, sentence => Assert.Contains(
                sentence.Amount,
                rows.Where(row => sentence.W is null || row.Cell.File.Cluster.Node.Quorum.W == sentence.W)
                    .Select(row => Format(row[sentence.Harm]))));
            var columns = stated.DistinctBy(sentence => sentence.Harm).ToList();
            Assert.All(columns, first => Assert.Equal(
                Format(rows.Select(row => row[first.Harm]).MaxBy(value => (!value.IsRare, value.Magnitude))!), first.Amount));
            Assert.Equal(Math.Min(3, marked.Count), columns.Count);
            Assert.Equal(marked.Contains(Harm.LostWrites), columns is [{ Harm: Harm.LostWrites }, ..]);
            seen.UnionWith(columns.Select(sentence => sentence.Harm));
        }

        Assert.InRange(seen.Count, 5, Phrases.Length);

        static string? Format(ImpactValue value) => value.Magnitude is { } size ? value.Format(size) : null;
    }

    [Fact]
    public void The_headline_states_the_largest_cell_even_if_it_is_gray_and_then_the_largest_red_one()
    {
        var conclusion = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 3", "service: { time: 10ms, queue: 5 }"), Crash, "repeat: 2",
            Workload(keys: 100, "rate: { open: 20/s }, mix: { put: 1 }"), "sweep: { workload.rate.open: [20/s, 900/s] }");

        Assert.Matches(
            @"^With a load of 900 per second, \S+ of writes fail, even without the fault\. "
            + @"With a load of 20 per second, \S+ of writes fail\.",
            conclusion.Headline);
    }

    [Fact]
    public void Rows_that_do_not_differ_in_a_column_are_not_singled_out() => Assert.StartsWith(
        "In every row, ",
        Run(Cluster("n: 3, r: 1, w: 3"), Crash, "sweep: { cluster.quorum.r: [1, 2] }").Conclude().Headline,
        StringComparison.Ordinal);

    [Fact]
    public void A_refused_command_and_a_fault_that_never_starts_are_reported_with_their_runs()
    {
        var conclusion = Run(
            "repeat: 2", "by_hand: [ { at: 1s, command: { node: A, plan: commit } } ]",
            "faults: [ { id: retire, on: { event: change.completed }, crash: { node: B } } ]").Conclude();

        Assert.Collection(
            conclusion.Warnings,
            text => Assert.StartsWith("Node A refused the command 'plan: commit' in 2 of 2 runs. No changes", text),
            text => Assert.Equal("The fault 'retire' did not start in 2 of 2 runs, because its event did not occur.", text));
    }

    [Fact]
    public void The_simulator_does_not_warn_about_the_commands_that_it_repeats_itself() => Assert.Empty(Run(
        "repeat: 1", "settle: 20s",
        "faults: [ { id: a, at: 1s, join: { node: F } }, { id: b, at: 1001ms, leave: { node: C } } ]").Conclude().Warnings);

    [Theory]
    [InlineData("", true)]
    [InlineData("for: 1s,", false)]
    public void A_crash_without_a_duration_is_said_to_end_with_a_restart(string duration, bool isRestarted) => Assert.Equal(
        isRestarted,
        Run("repeat: 1", $"faults: [ {{ id: f, at: 1s, {duration} crash: {{ node: C }} }} ]").Conclude().Notes
            .Any(note => note.StartsWith("Node C was restarted", StringComparison.Ordinal)));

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

    private static (int? W, Harm Harm, string Amount) Parse(string sentence)
    {
        var parts = Regex.Match(sentence, @"^(?:With W = (\d)|In every row), (.+)$").Groups;
        var (harm, match) = Phrases.Select(phrase => (phrase.Harm, Regex.Match(parts[2].Value.Replace("up to ", ""), $"^{phrase.Pattern}$")))
            .Single(phrase => phrase.Item2.Success);
        return (parts[1].Success ? parts[1].Value[0] - '0' : null, harm, match.Groups[1].Value);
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
