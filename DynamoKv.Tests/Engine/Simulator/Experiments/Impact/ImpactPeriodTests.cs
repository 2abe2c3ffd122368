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
        $"{FirstCrash}, {{ id: b, at: 1500ms, for: 2s, pause: {{ node: C }} }}", "0 Before, 1 During a + b, 3.5 After")]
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

        var windows = PeriodPlan.Divide(plan.Spans, seed: 1, length: 10_000_000);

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

        var csv = ImpactCsv.Format([("impact", results.Reports)]).Split('\n');
        var fields = csv[0].Split(',').Zip(csv[1].Split(',')).ToDictionary();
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
        Assert.EndsWith("% before", row[Harm.FailedWrites].Text, StringComparison.Ordinal);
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

    private static ScenarioFile RemoveFaults(ScenarioFile file) =>
        file with { Faults = [], SharedFaultPeriod = FaultPeriod.Plan(file) };

    private static CellImpact Measure(ScenarioFile file) =>
        CellPool.Create([SweepCellRunner.Run(file, seed: 1, TestContext.Current.CancellationToken)]).EstimateImpact()!;
}
