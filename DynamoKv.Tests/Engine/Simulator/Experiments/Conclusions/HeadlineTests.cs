using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests that a headline restates its table, and when it names a row.</summary>
[Slow]
public sealed class HeadlineTests
{
    private const string LostDisks = "faults: [ { id: f, at: 1s, for: 1s, crash: { node: [A, B], lose: disk } } ]";

    [Fact]
    public void The_headline_of_a_generated_sweep_restates_its_table()
    {
        HashSet<Harm> seen = [];
        for (var seed = 0UL; seed < 16; seed++)
        {
            var conclusion = Run(Generate(new DeterministicRandom(seed))).Conclude();

            seen.UnionWith(HeadlineChecker.Check(conclusion.Table, conclusion.Headline, string.Join(' ', conclusion.Findings)));
            Assert.All(
                from row in conclusion.Table.Rows
                from p99 in ImpactColumns.All
                where p99.GetMedian() is not null
                select (row, p99),
                cell => Assert.False(cell.row[cell.p99].Value < cell.row[cell.p99.GetMedian()!.Value].Value));
        }

        Assert.InRange(seen.Count, 7, ImpactColumns.All.Length);
    }

    [Fact]
    public void Lost_data_has_the_first_sentence_and_every_other_harm_follows() => Assert.Matches(
        @"^\S+ writes are lost per run\. \S+ of writes fail, \S+ of reads fail, \S+ of reads are stale, "
        + @"and the replicas are not in sync within 1 s \(in 5 of 5 runs; \d+ keys? copied\)\.$",
        Run(Cluster("n: 2, r: 1, w: 1", "profile: plain"), LostDisks, "settle: 0s").Conclude().Headline);

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public void Harmless_rows_are_compared_by_their_throughput(int seeds) => Assert.Matches(
        @"^With W = 3, throughput is \d+/s, against \d+/s with W = 2\. No request failed",
        Run(
            "workload: { clients: 1, rate: { closed: true }, mix: { put: 1 } }", "until: 1s", $"repeat: {seeds}",
            "network: { latency: 1ms }", "faults: [ { id: f, at: 0s, link: { to: C, delay: 1ms } } ]",
            Cluster("n: 3, r: 2, w: 2", "nodes: 3"), "sweep: { cluster.quorum.w: [2, 3] }").Conclude().Headline);

    [Fact]
    public void Rows_with_the_same_number_of_unfinished_recoveries_state_it_exactly() => Assert.Contains(
        "the replicas are not in sync within 1 s (in 3 of 3 runs; ",
        Run(
            Cluster("n: 2, r: 1, w: 1", "profile: plain"), LostDisks, "settle: 0s", "repeat: 3",
            "sweep: { cluster.quorum.r: [1, 2] }").Conclude().Text);

    [Fact]
    public void A_gray_cell_is_counted_together_with_a_red_one()
    {
        var conclusion = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 3", "service: { time: 10ms, queue: 5 }"), Crash, "repeat: 2",
            Workload(keys: 100, "rate: { open: 20/s }, mix: { put: 1 }"),
            "sweep: { workload.rate.open: [20/s, 900/s] }");

        var (red, gray) = (conclusion.Table.Rows[0][Harm.FailedWrites], conclusion.Table.Rows[1][Harm.FailedWrites]);
        Assert.Contains(
            $"In every row, {red.Amount} to {gray.Amount} of writes fail "
            + "(about as bad without the fault in 1 of 2 rows).",
            conclusion.Text);
    }

    [Fact]
    public void Lost_data_states_its_baseline_only_if_that_is_above_zero()
    {
        var usual = ConcludeWithBaseline(
            Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }"), "repeat: 2",
            Workload(keys: 2, "rate: { open: 100/s }, put: { modify: add_to_set }"), "network: { latency: 10ms }",
            "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: 1us } } ]");
        var caused = ConcludeWithBaseline(Cluster("n: 1, r: 1, w: 1"), LostDisks, "repeat: 2");

        var lost = usual.Table.Rows[0][Harm.LostWrites];
        Assert.StartsWith(
            $"{lost.Amount} writes are lost per run ({lost.BaselineText} without the fault)", usual.Headline);
        Assert.Contains(" writes are lost per run. ", caused.Headline);
    }

    [Fact]
    public void A_row_that_loses_most_does_not_hide_that_others_lose_writes_too() => Assert.Matches(
        @"^With N = 1, \S+ writes are lost per run \(\S+ with N = 2\), against none( seen)? with N = 5\.",
        Run(Cluster("n: 1, r: 1, w: 1"), LostDisks, "sweep: { cluster.quorum.n: [1, 2, 5] }").Conclude().Headline);

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void The_worst_row_is_compared_with_the_best(int seeds) => Assert.Matches(
        @"^With W = 3, \d+% of writes fail, against (0%|\S+ per run) with W = [12]\.",
        Run(Crash, $"repeat: {seeds}", "sweep: { cluster.quorum.w: [1, 2, 3] }").Conclude().Headline);

    [Fact]
    public void Rows_that_do_not_differ_in_a_column_are_not_singled_out() => Assert.Matches(
        @"In every row, (\d+% to )?\d+% of writes fail",
        Run(Cluster("n: 3, r: 1, w: 3"), Crash, "sweep: { cluster.quorum.r: [1, 2] }").Conclude().Text);

    [Theory]
    [InlineData(3, "A, B, C")]
    [InlineData(5, "A, B, C, D, E")]
    public void At_most_3_of_20_trials_find_a_difference_between_equivalent_nodes(int seeds, string nodes)
    {
        var trials = Enumerable.Range(0, 20).Select(trial => Run(
            $"seed: {1 + (100 * trial)}", $"repeat: {seeds}", "until: 1s", "settle: 0s",
            "cluster: { quorum: { w: 3, sloppy: false }, ring: { tokens: 4 }, timeout: 200ms }",
            Workload(keys: 5, "rate: { open: 40/s }"), "network: { latency: { dist: exponential, mean: 5ms } }",
            "faults: [ { id: f, at: 200ms, for: 500ms, crash: { node: A } } ]",
            $"sweep: {{ faults.f.crash.node: [{nodes}] }}").Conclude().Text).ToList();

        var similar = trials.FindAll(text => !text.Contains("against", StringComparison.Ordinal));
        Assert.InRange(similar.Count, 17, 20);
        Assert.All(similar, text => Assert.StartsWith(
            $"No column differs significantly between the rows in {seeds} seeds.", text, StringComparison.Ordinal));
        if (seeds >= RowComparer.MinSeeds)
        {
            Assert.All(similar, text => Assert.DoesNotContain("With ", text, StringComparison.Ordinal));
        }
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
