using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests how a run is divided into periods, and which period a cell shows.</summary>
public sealed class ImpactPeriodTests
{
    private const string FirstCrash = "{ id: a, at: 1s, for: 1s, crash: { node: [A, B] } }";
    private const string LaterPause = "{ id: b, at: 8s, for: 100ms, pause: { node: C } }";
    private const string RandomPauses =
        "faults: [ { id: f, every: { dist: exponential, mean: 300ms }, between: [0s, 2s], "
            + "for: 1ms, pause: { node: C } } ]";

    [Theory]
    [InlineData($"{FirstCrash}, {LaterPause}", "0 Before, 1 During a, 2 Between a, 7 Between a, 8 During b, 8.1 After")]
    [InlineData(
        $"{FirstCrash}, {{ id: b, at: 1500ms, for: 2s, pause: {{ node: C }} }}",
        "0 Before, 1 During a, 1.5 During a + b, 2 During b, 3.5 After, 8.5 After")]
    [InlineData(
        $"{{ id: a, at: 1s, join: {{ node: F }} }}, {LaterPause}", "0 Before, 1 During a, 6 During a, 8 During b, 8.1 After")]
    [InlineData(
        $"{FirstCrash}, {{ id: b, at: 5s, leave: {{ node: C }} }}", "0 Before, 1 During a, 2 Between a, 5 During b")]
    [InlineData(
        "{ id: a, at: 1s, for: 1s, in_turn: 2s, crash: { node: [A, B] } }",
        "0 Before, 1 During a, 2 Between a, 4 During a, 5 After")]
    public void The_periods_cover_the_whole_run(string faults, string expected)
    {
        var plan = FaultPeriod.Plan(Read("until: 10s", $"faults: [ {faults} ]"));

        var windows = PeriodPlan.Divide(PeriodRecorder.ListPlannedTimes(plan, seed: 1), length: 10_000_000);

        var texts = windows.Select(window => string.Create(
            CultureInfo.InvariantCulture, $"{window.From / 1e6} {window.Period.Kind} {window.Period.Fault}").TrimEnd());
        Assert.Equal(expected, string.Join(", ", texts));
        Assert.Equal(
            windows.Skip(1).Select(window => window.From).Append(10_000_000), windows.Select(window => window.Until));
    }

    [Theory]
    [InlineData("", "faults: [ { id: j, at: 2s, join: { node: F } } ]", "0, 2 of j, 7 of j, 17 of j, 37 of j")]
    [InlineData(
        "", "faults: [ { id: c, at: 2s, for: 20s, crash: { node: C } } ]",
        "0, 2 of c, 7 of c, 17 of c, 22 after, 27 after, 37 after")]
    [InlineData("", "faults: [ { id: c, at: 30s, for: 5s, crash: { node: C } } ]", "0, 30, 35 after")]
    [InlineData(
        "", "faults: [ { id: c, at: 9s, for: 14s, in_turn: 2s, crash: { node: [A, B] } } ]", "0, 9, 23, 25, 39 after")]
    [InlineData(
        ", changes: [ { at: 26s, to: 99/s }, { at: 38s, to: 9/s } ]",
        "faults: [ { id: c, at: 25s, for: 15s, crash: { node: C } } ]",
        "0, 25 of c, 26 at 99/s, 31 at 99/s, 38 at 9/s")]
    [InlineData(", changes: [ { at: 10s, to: 99/s }, { at: 30s, to: 9/s } ]", "", "0, 10, 30 at 9/s, 35 at 9/s")]
    [InlineData(", bursts: { every: 15s, for: 1s, to: 99/s }", "", "0, 15, 16, 30, 31")]
    public void Long_and_open_ended_periods_have_pieces_unless_they_repeat(string rate, string faults, string expected)
    {
        var file = Read("until: 40s", Workload(keys: 5, $"rate: {{ open: 9/s{rate} }}"), faults);

        var windows = PeriodPlan.Divide(
            PeriodRecorder.ListPlannedTimes(FaultPeriod.Plan(file), seed: 1), 40_000_000, RatePlan.List(file, 40_000_000));

        Assert.Equal(expected, string.Join(", ", windows.Select(window => $"{window.From / 1_000_000} {window.Period.Origin}".TrimEnd())));
    }

    [Fact, Slow]
    public void A_traffic_spike_is_a_period_that_is_compared_with_the_time_before_it()
    {
        var row = Run(
            Cluster("n: 3, r: 2, w: 2", "service: { time: 5ms }").Replace("200ms", "5s", StringComparison.Ordinal),
            Workload(keys: 100, "rate: { open: 100/s, changes: [ { at: 2s, to: 500/s }, { at: 3s, to: 30/s } ] }"),
            "until: 6s", "repeat: 2")
            .Reports[0].Impact!;

        Assert.Equal((1, "at 500/s"), (row[Harm.WriteLatency].Seconds, row[Harm.WriteLatency].Period.Rate));
        Assert.True(row[Harm.WriteLatency].IsRed);
        Assert.False(row.HasFaults);
    }

    [Fact, Slow]
    public void A_piece_with_too_few_requests_for_a_p99_is_extended_and_so_is_its_baseline()
    {
        var value = ConcludeWithBaseline(
            "until: 16s", "repeat: 1", Workload(keys: 100, "rate: { open: 10/s }, mix: { put: 1 }"),
            "faults: [ { id: lag, at: 0s, link: { delay: 30ms } } ]").Table.Rows[0][Harm.WriteLatency];

        Assert.Equal((1, 2, 2), (value.Period.Piece, value.LastPiece, value.WithoutFaults!.LastPiece));
    }

    [Fact, Slow]
    public void The_planned_times_of_a_randomly_repeating_fault_are_those_of_the_run()
    {
        var cell = Run(RandomPauses, "repeat: 2").Cells[0];

        var span = Assert.Single(FaultPeriod.Plan(cell.Cell.File).Spans);
        Assert.All(cell.Runs, one =>
        {
            Assert.NotEmpty(one.Run.Timeline!.Faults);
            Assert.Equal(
                one.Run.Timeline.Faults.Select(fault => (long)Math.Round(fault.From * 1e6)),
                span.ListActiveTimes(one.Seed).Select(time => time.From));
        });
    }

    [Fact, Slow]
    public void A_later_fault_does_not_dilute_an_earlier_one()
    {
        var alone = Run("until: 9s", $"faults: [ {FirstCrash} ]", "repeat: 1").Reports[0].Impact![Harm.FailedWrites];
        var results = Run("until: 9s", $"faults: [ {FirstCrash}, {LaterPause} ]", "repeat: 1");

        var row = results.Reports[0].Impact!;
        Assert.InRange(alone.Value!.Value, 0.1, 1);
        Assert.Equal((alone.Value, "a"), (row[Harm.FailedWrites].Value, row[Harm.FailedWrites].Period.Fault));

        var fields = ReadCsv(results)[0];
        Assert.Equal(("1", "8.1"), (fields["during_from_s"], fields["during_until_s"]));
        Assert.Equal(("during", "a"), (fields["failed_writes_share_period"], fields["failed_writes_share_fault"]));
        Assert.DoesNotContain("lost_writes_baseline", fields.Keys);
    }

    [Fact, Slow]
    public void Harm_before_the_fault_is_shown_with_its_period()
    {
        var row = Run(
            Cluster("n: 3, r: 2, w: 2", "service: { time: 5ms, queue: 10 }"), "repeat: 1",
            Workload(keys: 5, "rate: { open: 800/s, changes: [ { at: 500ms, to: 30/s } ] }"),
            "faults: [ { id: f, at: 2s, for: 500ms, slow: { node: C, by: 1ms } } ]").Reports[0].Impact!;

        Assert.True(row[Harm.FailedWrites].IsMarked);
        Assert.Equal((0.5, RunPeriod.Before), (row[Harm.FailedWrites].Seconds, row[Harm.FailedWrites].Period.Kind));
    }

    [Theory, Slow]
    [InlineData($"faults: [ {FirstCrash}, {{ id: b, at: 2500ms, for: 100ms, pause: {{ node: C }} }} ]")]
    [InlineData(RandomPauses)]
    public void A_run_without_the_faults_has_the_same_periods(string faults)
    {
        var file = Read(faults);

        Assert.Equal(ListPeriods(file), ListPeriods(RemoveFaults(file)));

        static IEnumerable<(PeriodId, double, double)> ListPeriods(ScenarioFile file) =>
            Measure(file).Periods.Select(period => (period.Id, period.Estimates.From, period.Estimates.Until));
    }

    [Fact, Slow]
    public void Runs_that_an_older_version_stored_with_a_whole_fault_keep_their_baseline_and_merge_with_new_ones()
    {
        var file = Read("until: 10s", "faults: [ { id: f, at: 1s, for: 8s, crash: { node: [A, B] } } ]");
        var run = SweepCellRunner.Run(file, seed: 1, TestContext.Current.CancellationToken);
        var whole = run.Timeline!.Periods.Select(slice => new PeriodSlice(
            slice.Period == RunPeriod.During ? new(RunPeriod.During, "f", Stage: 1) : new(slice.Period!.Value), slice));
        var pool = new ImpactPool();
        pool.Add(run.Impact! with { Seed = 2, PlannedPeriods = [.. whole] }, run.Timeline);

        var older = new ImpactRow(new SweepCell([], file), pool.Estimate()) { Baseline = Measure(RemoveFaults(file)) };
        pool.Add(run.Impact, run.Timeline);
        var merged = new ImpactRow(older.Cell, pool.Estimate());

        Assert.Equal((0, 0), (older[Harm.FailedWrites].Period.Piece, older[Harm.FailedWrites].Baseline));
        Assert.Equal(
            (1, older[Harm.FailedWrites].PerRun), (merged.Impact!.FaultPeriodCount, merged[Harm.FailedWrites].PerRun));
        Assert.True(merged[Harm.FailedWrites].IsRed);
    }

    [Fact, Slow]
    public void The_longest_wait_replaces_the_p99_if_the_median_of_a_short_fault_is_above_every_known_p99()
    {
        var conclusion = Run("faults: [ { id: f, at: 2s, for: 400ms, link: { delay: 30ms } } ]").Conclude();

        var row = conclusion.Table.Rows[0];
        Assert.True(row[Harm.WriteMedian].Value > row.Impact!.Before![Harm.WriteLatency]!.Value);
        Assert.Equal(("up to 124 ms", true), (row[Harm.WriteLatency].Amount, row[Harm.WriteLatency].IsMarked));
        Assert.Null(row[Harm.WriteLatency].LongestWait!.P99.Value);
    }

    [Fact, Slow]
    public void Only_marked_cells_have_a_baseline()
    {
        var file = Read($"faults: [ {FirstCrash} ]");

        var row = new ImpactRow(new SweepCell([], file), Measure(file)) { Baseline = Measure(RemoveFaults(file)) };

        Assert.Equal(
            (RunPeriod.During, "0%"), (row[Harm.FailedWrites].Period.Kind, row[Harm.FailedWrites].BaselineText));
        Assert.All(row.Values, value => Assert.Equal(value.IsMarked, value.BaselineText is not null));
    }

    [Theory, Slow]
    [InlineData("at: 1s, for: 500ms", 0.5, 50)]
    [InlineData("at: 1s, for: 2s", 2, 200)]
    [InlineData("every: 1s, between: [0s, 2500ms], for: 500ms", 1, 100)]
    [InlineData("on: { event: request.entered, nth: 50 }, for: 1s", 1, 100)]
    public void An_outage_shows_its_length_and_its_failures_per_run(string time, double seconds, double failures)
    {
        var results = Run(
            Workload(keys: 100, "rate: { open: 100/s }, mix: { put: 1 }"), "network: { latency: 10us }",
            $"faults: [ {{ id: a, {time}, crash: {{ node: all }} }} ]");

        var failed = results.Reports[0].Impact![Harm.FailedWrites];
        Assert.Equal("100%", failed.Amount);
        Assert.Equal(seconds, failed.Seconds!.Value, tolerance: 0.01);
        var perRun = double.Parse(ReadCsv(results)[0]["failed_writes_per_run"], CultureInfo.InvariantCulture);
        Assert.InRange(perRun, failures * 0.8, failures * 1.2);
    }

    [Fact, Slow]
    public void A_request_that_a_fault_interrupts_belongs_to_that_fault()
    {
        var cell = Run("network: { latency: 30ms }", $"faults: [ {FirstCrash} ]").Reports[0];

        var impact = cell.Impact!.Impact!;
        Assert.InRange(cell.Timeline.Find(RunPeriod.Before)![MetricCatalog.SuccessRate]!.Value, 0.5, 0.999);
        Assert.Equal(1, impact.Before!.Estimates[MetricCatalog.SuccessRate]!.Value);
        Assert.Equal(cell.Timeline.Total!.Operations, impact.Periods.Sum(period => period.Estimates.Operations));
    }

    private static ScenarioFile RemoveFaults(ScenarioFile file) =>
        file with { Faults = [], RemovedFaults = FaultPeriod.Plan(file) };

    private static CellImpact Measure(ScenarioFile file) =>
        CellPool.Create([SweepCellRunner.Run(file, seed: 1, TestContext.Current.CancellationToken)]).EstimateImpact()!;
}
