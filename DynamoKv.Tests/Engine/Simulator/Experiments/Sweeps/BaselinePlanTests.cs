using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Experiments.Sweeps;

/// <summary>Tests deriving the scenario that repeats a sweep cell without its faults.</summary>
public sealed class BaselinePlanTests
{
    private const string Crash = "faults: [{ id: crash, at: 1s, for: 1s, crash: { node: C } }]";

    [Slow]
    [Theory]
    [InlineData(Crash)]
    [InlineData("faults: [{ id: a, at: 1s, for: 500ms, pause: { node: A } }, { id: b, at: 3s, crash: { node: B } }]")]
    [InlineData("faults: [{ id: rolling, at: 500ms, for: 500ms, in_turn: 500ms, crash: { node: all } }]")]
    [InlineData("faults: [{ id: flaky, every: { dist: exponential, mean: 700ms }, between: [500ms, 3s], "
        + "for: 200ms, pause: { node: A } }]")]
    [InlineData("faults: [{ id: join, at: 1s, join: { node: D } }]")]
    [InlineData($"{Crash}\nsweep: {{ faults.crash.for: [500ms, 2s] }}")]
    public void Has_no_faults_but_the_same_periods_and_requests(string faults)
    {
        var cell = SweepCells.Of(Read(faults))[0].File;

        var (run, baseline) = (Run(cell), Run(BaselinePlan.Create(cell).File!));

        Assert.NotEmpty(run.Timeline!.Faults);
        Assert.Empty(baseline.Timeline!.Faults);
        Assert.Equal(ListPeriods(run), ListPeriods(baseline));
        Assert.Equal(run.Timeline.SumPeriods()!.Operations, baseline.Timeline.SumPeriods()!.Operations);
    }

    [Fact]
    public void Cells_share_a_scenario_only_if_they_differ_only_in_what_their_faults_do()
    {
        var file = Read($"{Crash}\nsweep: {{ cluster.quorum.w: [1, 3], faults.crash.for: [1s, 2s], "
            + "faults.crash.crash.node: [A, B, C] }");

        var baselines = SweepCells.Of(file).Select(cell => BaselinePlan.Create(cell.File).File!)
            .CountBy(baseline => (ScenarioWriter.Write(baseline), baseline.RemovedFaults));

        Assert.Equal([3, 3, 3, 3], baselines.Select(group => group.Value));
    }

    [Fact]
    public void Runs_as_long_as_the_assertions_make_the_cell_run()
    {
        var cell = Read($$"""
            {{Crash}}
            assert: [{ id: a, kind: converged, within: 20s }, { id: b, kind: recovered, after: crash }]
            """);

        Assert.Equal(TimeSpan.FromSeconds(24), ScenarioRunner.GetDuration(BaselinePlan.Create(cell).File!));
    }

    [Theory]
    [InlineData("faults: [{ id: late, on: { event: hint.stored }, crash: { node: C } }]", "", "'late' waits")]
    [InlineData("by_hand: [{ at: 1s, crash: { node: C } }]", "", "'by_hand'")]
    [InlineData(Crash, "{ after: first.fail, id: second, client: x, get: { key: k } }", "'second' waits for a failure")]
    [InlineData(
        "faults: [{ id: join, at: 1s, join: { node: D } }]", "{ at: 3s, id: b, client: x, via: D, get: { key: k } }",
        "not valid without its faults")]
    public void Says_why_a_cell_that_depends_on_its_faults_has_no_baseline(string faults, string step, string reason)
    {
        var plan = BaselinePlan.Create(Read(faults, $"{{ at: 1s, id: first, client: x, get: {{ key: k }} }}, {step}"));

        Assert.Null(plan.File);
        Assert.Contains(reason, plan.Omission, StringComparison.Ordinal);
    }

    [Fact]
    public void A_cell_without_faults_needs_no_baseline() =>
        Assert.Equal(BaselinePlan.None, BaselinePlan.Create(Read("")));

    [Slow]
    [Fact]
    public void Is_not_compared_with_runs_that_an_older_version_measured()
    {
        var cell = SweepCells.Of(Read(Crash))[0];
        var (run, baseline) = (Run(cell.File), Run(BaselinePlan.Create(cell.File).File!));
        var older = new CellResults(cell, [(1, run with { Impact = run.Impact! with { LossKinds = null } })]);

        var row = CellBaseline.Pool([(baseline.Impact!, baseline.Timeline!)]).AddTo(older.Report).Impact!;

        Assert.Equal((null, SweepRunUpgrade.Notice), (row.Baseline, row.BaselineOmission));
    }

    private static ScenarioFile Read(string faults, string script = "") => ScenarioReader.Require($$"""
        dynamokv: 1
        name: small
        until: 4s
        settle: 1s
        cluster: { nodes: 3, ring: { tokens: 4 } }
        workload: { clients: auto, rate: { open: 20/s }, script: [{{script.TrimEnd(' ', ',')}}] }
        {{faults}}
        """);

    private static SweepRun Run(ScenarioFile file) =>
        SweepCellRunner.Run(file, 1, TestContext.Current.CancellationToken);

    private static List<(PeriodId Id, long From, long Until, long Length)> ListPeriods(SweepRun run) =>
    [
        .. run.Impact!.PlannedPeriods!
            .Select(period => (period.Id, period.Slice.From, period.Slice.Until, period.Slice.GetLength())),
    ];
}
