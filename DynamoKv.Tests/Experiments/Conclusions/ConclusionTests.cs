using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests what a conclusion claims, and how often it ranks rows that do not differ.</summary>
[Slow]
public sealed class ConclusionTests
{
    private const string Skew = "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: -5s } } ]";
    private const string VariableNetwork = "network: { latency: { dist: exponential, mean: 5ms } }";

    [Fact]
    public void Lost_writes_come_before_any_number_of_failures() => AssertConcludes(
        @"^With the loss of the disk, about [\d.]+ acknowledged writes are lost per run.* requests fail",
        Cluster("n: 1, r: 1, w: 1"), Workload(keys: 1000), Crash, "sweep: { faults.f.crash.lose: [memory, disk] }");

    [Fact]
    public void A_trade_off_names_both_sides() => AssertConcludes(
        @"^With strict quorums, .* fail.*[Ww]ith sloppy quorums, [\d.]+% of reads are stale",
        Workload(keys: 20), "faults: [ { id: f, at: 1s, for: 5s, partition: { groups: [[A, B, C], [D, E]] } } ]",
        "until: 6s", "sweep: { cluster.quorum.sloppy: [false, true] }", "repeat: 8");

    [Fact]
    public void A_pause_reports_the_latency_of_the_requests_that_succeed() => AssertConcludes(
        @"p99 rises from [\d.]+ ms to \d{3} ms", "faults: [ { id: f, at: 1s, for: 1s, pause: { node: C } } ]");

    [Fact]
    public void A_harmless_fault_is_called_harmless() => AssertConcludes(
        @"^The clock skew did no measurable harm\.", Skew, VariableNetwork, "sweep: { cluster.quorum.w: [2, 3] }",
        Workload(keys: 100, "rate: { open: 200/s }"));

    [Fact]
    public void Conflicts_are_not_blamed_on_the_fault() => AssertConcludes(
        "lost per run to conflicts, which need no fault",
        Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }"), Workload(keys: 5), Crash);

    [Fact]
    public void Failures_that_precede_the_fault_are_not_blamed_on_it() => AssertConcludes(
        "fail regardless of the clock skew", Skew, "network: { loss: 0.1 }", Cluster("n: 3, r: 3, w: 3", "suspicion: 1ms"));

    [Theory]
    [InlineData("cluster.hints.enabled: [false, true]", "Hinted handoff needs sloppy quorums")]
    [InlineData("cluster.transfers.keys_per_second: [15, 100]", "The transfer rate needs a join or a leave")]
    [InlineData("cluster.admission: [off, on]", "Admission control needs limited capacity")]
    public void A_setting_without_its_precondition_names_it(string sweep, string expected) =>
        AssertConcludes(expected, Crash, $"sweep: {{ {sweep} }}");

    [Fact]
    public void A_lost_disk_is_not_excused_as_conflicts() => AssertConcludes(
        @"^About [\d.]+ acknowledged writes are lost per run\.",
        Cluster("n: 1, r: 1, w: 1", "versions: { mode: last_write_wins }"), Workload(keys: 5),
        "faults: [ { id: f, at: 1s, for: 1s, crash: { node: all, lose: disk } } ]");

    [Fact]
    public void A_latency_without_a_baseline_is_stated() => AssertConcludes(
        @"but a p99 of \d+ ms has no baseline", "faults: [ { id: f, at: 0s, link: { delay: 30ms } } ]");

    [Fact]
    public void Harm_that_cannot_be_counted_is_not_reported_as_absent() => AssertConcludes(
        "but lost writes and stale reads could not be counted", Workload(keys: 2, "put: { modify: add_to_set }"));

    [Fact]
    public void Harm_after_the_fault_in_one_row_does_not_hide_harm_during_it_in_another() => AssertConcludes(
        @"\b(99[\d.]*|100)% of writes fail.*\b[3-6]\d% of writes fail after the outage",
        "until: 5s", "cluster: {}", Crash,
        Workload(keys: 1, "rate: { open: 50/s, changes: [ { at: 2s, to: 400/s } ] }, mix: { put: 1 }"),
        "sweep: { cluster: [ { nodes: 3, quorum: { w: 3 }, profile: production }, "
            + "{ nodes: 3, service: { time: 5ms, queue: 10 }, profile: production } ] }");

    [Fact]
    public void Rows_are_ranked_only_after_every_seed_has_finished()
    {
        var cells = Run("sweep: { network.latency: [1ms, 5ms] }").Reports;

        Assert.True(new Conclusion(cells, isComplete: true).RanksRows);
        Assert.False(new Conclusion(cells, isComplete: false).RanksRows);
    }

    [Fact]
    public void A_certain_but_small_difference_is_not_ranked() =>
        Assert.False(Run("sweep: { network.latency: [10ms, 11ms] }").Conclude().RanksRows);

    // Each trial deals independent runs of one scenario to six cells. The last cell can get runs of another scenario.
    [Fact]
    public void Identical_cells_are_rarely_ranked_and_a_real_difference_usually_is()
    {
        SweepRun[] Simulate(string quorum, int count) =>
        [
            .. Run(Cluster(quorum, "nodes: 6"), Workload(keys: 20), VariableNetwork, Crash, $"repeat: {count}")
                .Cells[0].Runs.Select(one => one.Run),
        ];
        var (usual, worse) = (Simulate("n: 3, r: 1, w: 2", 300), Simulate("n: 3, r: 1, w: 3", 50));
        var cells = SweepCells.Of(Read(
            Cluster("n: 3, r: 1, w: 2", "nodes: 6"), Crash, "sweep: { faults.f.crash.node: [A, B, C, D, E, F] }"));

        bool IsRanked(int trial, bool hasWorseCell)
        {
            var random = new DeterministicRandom((ulong)trial);
            var hands = random.Shuffled([.. usual]).Chunk(10).Take(cells.Length).ToArray();
            hands[^1] = hasWorseCell ? [.. random.Shuffled([.. worse]).Take(10)] : hands[^1];
            var reports = cells.Zip(hands, (cell, runs) => new CellResults(cell, [.. runs.Select(Renumber)]).Report);
            return new Conclusion([.. reports], isComplete: true).RanksRows;
        }

        var falseRankings = Enumerable.Range(0, 200).Count(trial => IsRanked(trial, hasWorseCell: false));
        var trueRankings = Enumerable.Range(0, 50).Count(trial => IsRanked(trial, hasWorseCell: true));
        TestContext.Current.TestOutputHelper!.WriteLine($"Ranked {falseRankings} of 200 and {trueRankings} of 50.");
        Assert.InRange(falseRankings, 0, 16);
        Assert.InRange(trueRankings, 45, 50);
    }

    private static (ulong, SweepRun) Renumber(SweepRun run, int seed) =>
        ((ulong)seed, run with { Impact = run.Impact! with { Seed = (ulong)seed } });

    private static void AssertConcludes(string pattern, params string[] fields)
    {
        var text = Run(fields).Conclude().Text;

        Assert.True(System.Text.RegularExpressions.Regex.IsMatch(text, pattern), text);
        Assert.InRange(text.Split(' ').Length, 1, 40);
        Assert.InRange(text.Split(". ").Length, 1, 2);
    }
}
