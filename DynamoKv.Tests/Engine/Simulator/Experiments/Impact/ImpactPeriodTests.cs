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
    [InlineData($"{FirstCrash}, {LaterPause}", "0 Before, 1 During a, 2 Between a, 8 During b, 8.1 After")]
    [InlineData(
        $"{FirstCrash}, {{ id: b, at: 1500ms, for: 2s, pause: {{ node: C }} }}",
        "0 Before, 1 During a, 1.5 During a + b, 2 During b, 3.5 After")]
    [InlineData(
        $"{{ id: a, at: 1s, join: {{ node: F }} }}, {LaterPause}", "0 Before, 1 During a, 8 During b, 8.1 After")]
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
        Assert.Equal($"{alone.Text} during a", row[Harm.FailedWrites].Text);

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
        Assert.EndsWith("% for 2 s before", row[Harm.FailedWrites].Text, StringComparison.Ordinal);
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
    public void Only_marked_cells_have_a_baseline()
    {
        var file = Read($"faults: [ {FirstCrash} ]");

        var row = new ImpactRow(new SweepCell([], file), Measure(file)) { Baseline = Measure(RemoveFaults(file)) };

        Assert.Equal(
            (RunPeriod.During, "0%"), (row[Harm.FailedWrites].Period.Kind, row[Harm.FailedWrites].BaselineText));
        Assert.All(row.Values, value => Assert.Equal(value.IsMarked, value.BaselineText is not null));
    }

    [Theory, Slow]
    [InlineData("at: 1s, for: 500ms", "100% for 0.5 s", 50)]
    [InlineData("at: 1s, for: 2s", "100% for 2 s", 200)]
    [InlineData("every: 1s, between: [0s, 2500ms], for: 500ms", "100% for 1 s", 100)]
    [InlineData("on: { event: request.entered, nth: 50 }, for: 1s", "100% for 1 s", 100)]
    public void An_outage_shows_its_length_and_its_failures_per_run(string time, string expected, double failures)
    {
        var results = Run(
            Workload(keys: 100, "rate: { open: 100/s }, mix: { put: 1 }"), "network: { latency: 10us }",
            $"faults: [ {{ id: a, {time}, crash: {{ node: all }} }} ]");

        Assert.Equal(expected, results.Reports[0].Impact![Harm.FailedWrites].Text);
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
