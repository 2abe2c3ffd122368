using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Compares the impact table with closed forms and with the assertions, and tests its periods.</summary>
[Slow]
public sealed class ImpactTableTests
{
    private const string LostDisk = "faults: [ { id: f, at: 1s, for: 1s, crash: { node: C, lose: disk } } ]";

    private static readonly string ManyRequests = Workload(keys: 10_000, "rate: { open: 200/s }");

    [Fact]
    public void A_crash_fails_the_writes_whose_three_replicas_include_one_of_five_nodes()
    {
        var row = RunRow(Cluster("n: 3, r: 1, w: 3"), ManyRequests, Crash, "repeat: 20");

        AssertEstimates(3.0 / 5, row[Harm.FailedWrites]);
        Assert.Equal(FailureCause.TooFewReplicas, row[Harm.FailedWrites].Causes[0].Cause);
        Assert.InRange(row[Harm.FailedReads].Value!.Value, 0, 0.002);
    }

    // Of the 10 sets of replicas, 7 have a majority on the side with three nodes.
    [Fact]
    public void A_partition_fails_the_requests_that_enter_on_the_side_without_a_quorum()
    {
        var row = RunRow(
            Cluster("n: 3, r: 2, w: 2", "coordinator: entry_node"), ManyRequests, "repeat: 20",
            "faults: [ { id: f, at: 1s, for: 1s, partition: { groups: [[A, B, C], [D, E]] } } ]");

        Assert.All([Harm.FailedWrites, Harm.FailedReads], harm => AssertEstimates((0.6 * 0.3) + (0.4 * 0.7), row[harm]));
    }

    [Fact]
    public void A_lost_disk_with_one_replica_loses_a_fifth_of_the_earlier_writes_as_the_assertion_counts_them()
    {
        var cell = Run(
            Cluster("n: 1, r: 1, w: 1"), ManyRequests, LostDisk, "repeat: 20",
            "assert: [ { id: lost, kind: no_lost_acked_writes, expect: any } ]").Reports[0];

        AssertEstimates(100.0 / 5, cell.Impact![Harm.LostWrites]);
        Assert.Equal(cell.Find(cell.Verdicts[0].Metric!)!.Value, cell.Impact[Harm.LostWrites].Value);
    }

    [Theory]
    [InlineData("at: 1s, for: 1s, crash: { node: C }", "faults.f.for: [200ms, 1500ms]", 1, 2.5)]
    [InlineData("at: 1s, for: 1s, crash: { node: C }", "faults.f.at: [500ms, 1s]", 0.5, 2)]
    [InlineData("at: 1s, for: 100ms, in_turn: 100ms, crash: { node: all }", "cluster.nodes: [3, 5]", 1, 1.9)]
    [InlineData("at: 1s, join: { node: F }", "faults.f.at: [1s, 2s]", 1, 3)]
    public void The_file_gives_the_span_of_the_faults_of_all_rows(string fault, string sweep, double from, double until)
    {
        var rows = ReadCsv(Run($"faults: [ {{ id: f, {fault} }} ]", $"sweep: {{ {sweep} }}", "repeat: 1"));

        var expected = (SweepTables.FormatNumber(from), SweepTables.FormatNumber(until));
        Assert.All(rows, row => Assert.Equal(expected, (row["during_from_s"], row["during_until_s"])));
    }

    [Fact]
    public void Harm_that_follows_the_fault_is_shown_with_its_period()
    {
        var row = RunRow(Cluster("n: 1, r: 1, w: 1", "profile: plain"), Workload(keys: 20), LostDisk);

        Assert.Equal(
            (RunPeriod.During, RunPeriod.After), (row[Harm.FailedReads].Period.Kind, row[Harm.StaleReads].Period.Kind));
        Assert.Equal((1, 1), (row[Harm.StaleReads].Period.Piece, row[Harm.StaleReads].Seconds));
    }

    [Fact]
    public void Without_faults_the_values_cover_the_whole_run() =>
        Assert.All(RunRow("repeat: 1").Values, value => Assert.Equal(RunPeriod.All, value.Period.Kind));

    [Fact]
    public void An_unknown_verdict_is_not_zero()
    {
        var lost = RunRow(Workload(keys: 5, "mix: { get: 1 }"), "repeat: 1")[Harm.LostWrites];

        Assert.Equal((null, "unknown", false), (lost.Value, lost.Amount, lost.IsRuledOut));
    }

    [Fact]
    public void Lost_writes_are_the_sum_of_what_the_assertions_for_puts_and_deletes_count()
    {
        var cell = Run(
            Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }"), "repeat: 2",
            Workload(keys: 100, "rate: { open: 100/s }, mix: { get: 0.2, put: 0.5, delete: 0.3 }"),
            "faults: [ { id: f, at: 2s, for: 1s, clock: { node: [A, B], offset: -5s } } ]",
            "assert: [ { id: puts, kind: no_lost_acked_writes, expect: any }, "
                + "{ id: deletes, kind: no_resurrection, expect: any } ]").Reports[0];

        var kinds = cell.Impact!.Impact!.LossKinds!.Value;
        double[] asserted = [.. cell.Verdicts.Take(2).Select(verdict => cell.Find(verdict.Metric!)!.Value!.Value)];
        Assert.DoesNotContain(0, asserted);
        Assert.Equal((asserted[0], asserted[1]), (kinds.Puts / 2.0, kinds.Deletes / 2.0));
        Assert.Equal(asserted.Sum(), cell.Impact[Harm.LostWrites].Value);
    }

    [Fact]
    public void Last_write_wins_loses_set_additions_and_dotted_vectors_rule_that_out()
    {
        var cells = Run(
            Workload(keys: 2, "rate: { open: 100/s }, put: { modify: add_to_set }"), "repeat: 1",
            "network: { latency: 10ms }", "sweep: { cluster.versions.mode: [last_write_wins, dotted] }",
            "assert: [ { id: set, kind: set_complete, expect: any } ]").Cells;

        var asserted = cells[0].Runs[0].Run.Shares[cells[0].Report.Verdicts[0].Metric!][0];
        Assert.InRange(asserted, 1, long.MaxValue);
        Assert.Equal(new LossKinds(0, 0, asserted), cells[0].Report.Impact!.Impact!.LossKinds);
        Assert.Equal(asserted, cells[0].Report.Impact![Harm.LostWrites].Value);
        Assert.True(cells[1].Report.Impact![Harm.LostWrites].IsRuledOut);
    }

    [Fact]
    public void Siblings_are_counted_but_not_marked()
    {
        var cell = Run(Workload(keys: 2), "repeat: 1").Cells[0];

        var (run, row) = (cell.Runs[0].Run, cell.Report.Impact!);
        var counts = run.Shares[MetricCatalog.SingleVersionReads.Name];
        Assert.InRange(row[Harm.Siblings].Value!.Value, 0.01, 1);
        Assert.Equal(counts[1] - counts[0], row[Harm.Siblings].Value!.Value * run.Timeline!.Periods[0].Reads, 1e-6);
        Assert.Equal(run.Figures[MetricCatalog.MostSiblings.Name], row.Impact!.MostSiblings!.Value);
        Assert.False(row[Harm.Siblings].IsMarked);
    }

    [Fact]
    public void A_run_of_an_older_version_keeps_its_periods_and_does_not_rule_out_uncounted_losses()
    {
        var cell = Run(Workload(keys: 20, "mix: { put: 0.5, delete: 0.5 }"), Crash, "repeat: 1").Cells[0];
        var (seed, run) = cell.Runs[0];
        var stored = run.Impact! with { PlannedPeriods = null, LossKinds = null, MostSiblings = null };

        var read = SweepRun.FromLine((run with { Impact = stored }).ToLine());
        var row = new CellResults(cell.Cell, [(seed, read)]).Report.Impact!;

        Assert.Null(row.Impact!.MostSiblings);
        Assert.Null(row.Impact.LossKinds);
        Assert.Equal("unknown", row[Harm.LostWrites].Amount);
        Assert.Equal(
            cell.Report.Timeline.Periods.Max(period => period[MetricCatalog.FailedWrites]!.Value),
            row[Harm.FailedWrites].Value);
    }

    [Fact]
    public void Recovery_includes_transfers_and_never_extends_a_run()
    {
        var cells = Run(
            Cluster("n: 3, r: 2, w: 2", "transfers: { batch_keys: 1, keys_per_second: 1 }"), Workload(keys: 1000),
            "faults: [ { id: f, at: 2s, join: { node: F } } ]", "sweep: { settle: [1s, 60s] }", "repeat: 2").Reports;

        Assert.Equal("not within 2 s in 2 of 2 runs", cells[0].Impact![Harm.Recovery].Amount);
        Assert.InRange(cells[1].Impact![Harm.Recovery].Value!.Value, 5, 60);
    }

    [Fact]
    public void A_hot_key_that_fills_with_siblings_names_the_cause_and_both_warnings()
    {
        var results = Run(
            Cluster("n: 3, r: 1, w: 2", "max_siblings: 10"), Workload(keys: 1, "rate: { open: 200/s }"), "until: 4s",
            "faults: [ { id: f, at: 1s, for: 1s, pause: { node: all } } ]", "repeat: 2");

        var row = results.Reports[0].Impact!;
        Assert.Contains(row[Harm.FailedWrites].Causes, one => one.Cause == FailureCause.SiblingLimit);
        Assert.Equal([ModelWarnings.FreeHotKey, ModelWarnings.MultipliedClients], results.Reports[0].Warnings.ToArray());
    }

    [Fact]
    public void The_pool_keeps_a_bounded_number_of_seeds_in_any_order()
    {
        var (run, pool) = (Run("repeat: 1").Cells[0].Runs[0].Run, new ImpactPool());
        for (var seed = ImpactPool.MaxComparedSeeds + 5UL; seed > 0; seed--)
        {
            pool.Add(run.Impact! with { Seed = seed }, run.Timeline);
        }

        var cell = pool.Estimate()!;

        Assert.Equal(ImpactPool.MaxComparedSeeds + 5, cell.Runs);
        Assert.Equal((ImpactPool.MaxComparedSeeds, 1UL), (cell.Seeds.Length, cell.Seeds[0].Seed));
    }

    private static ImpactRow RunRow(params string[] fields) => Run(fields).Reports[0].Impact!;

    private static void AssertEstimates(double expected, ImpactValue value)
    {
        Assert.InRange(expected, value.Interval!.Value.Low, value.Interval.Value.High);
        Assert.InRange(value.Value!.Value, expected * 0.85, expected * 1.15);
    }
}
