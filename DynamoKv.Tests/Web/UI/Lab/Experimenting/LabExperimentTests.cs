// Tests turning a run in the Lab into an experiment.
using Bunit;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Lab.Experimenting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Lab.Experimenting;

public sealed class LabExperimentTests() : ComponentTestBase(usesCarts: true)
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), F = new("F");

    private SimulationSession Run => (SimulationSession)Harness.Main;

    [Slow]
    [Fact]
    public async Task Button_opens_an_experiment_in_which_an_active_crash_has_three_periods()
    {
        Apply(after: 100, new CrashAction(C, CrashLoss.Memory));

        await BunitContext.Render<MakeExperimentButton>(with => with.Add(it => it.Session, Run))
            .Find("button").ClickAsync(new());

        var link = BunitContext.Services.GetRequiredService<NavigationManager>().Uri;
        var file = ScenarioReader.Require(ExperimentLink.Read(link.Split("/experiments/new?file=")[1]));
        Assert.Equal(["{ id: crash, at: 10s, for: 10s, crash: { node: C, lose: memory } }"], Format(file));
        Assert.Equal((10, true, true), (file.Repeat, file.Workload!.HasAutoClients, file.IsPlacedPerSeed));
        var results = SweepResults.Run(file with { Repeat = 1 }, TestContext.Current.CancellationToken);
        Assert.Equal([1, 2, 3], results.Cells.Select(cell => cell.Cell.File.Cluster.Node.Quorum.W));
        var periods = results.Reports[0].Timeline.Periods;
        Assert.Equal([RunPeriod.Before, RunPeriod.During, RunPeriod.After], periods.Select(period => period.Period));
        Assert.All(periods, period => Assert.InRange(period.Operations, 850, 1_150));
    }

    [Fact]
    public void The_scripted_start_of_the_default_run_is_not_the_users()
    {
        var experiment = LabExperiment.Create(Run);

        Assert.Empty(ScenarioReader.Require(experiment.Text).Faults);
        Assert.Equal([TextTemplate.Format(LabBridgeText.RaisedRate, 100)], experiment.Notes);
    }

    [Fact]
    public void Keeps_durations_and_overlaps_and_shortens_quiet_time()
    {
        Apply(after: 1, new PartitionAction("split", [[A, B], [C]]));
        Apply(after: 2, new PauseAction(B));
        Apply(after: 1, new HealAction("split"));
        Apply(after: 3, new ResumeAction(B));
        Apply(after: 60, new CrashAction(A, CrashLoss.Disk));
        Apply(after: 4, new RestartAction(A));

        var file = Convert();

        Assert.Equal(
            [
                "{ id: partition, at: 10s, for: 3s, partition: { groups: [[A, B], [C]] } }",
                "{ id: pause, at: 12s, for: 4s, pause: { node: B } }",
                "{ id: crash, at: 21s, for: 4s, crash: { node: A, lose: disk } }",
            ],
            Format(file));
        Assert.Equal(TimeSpan.FromSeconds(35), file.Until);
    }

    [Theory]
    [InlineData(0, 5)]
    [InlineData(0.5, 5)]
    [InlineData(90, 60)]
    public void Scales_a_very_short_or_long_fault_and_says_so(double seconds, int expected)
    {
        Apply(after: 0, new CrashAction(C, CrashLoss.Memory));
        Apply(seconds, new RestartAction(C));

        Assert.Equal(TimeSpan.FromSeconds(expected), Assert.Single(Convert().Faults).For);
        Assert.Contains(LabBridgeText.ScaledFaults, LabExperiment.Create(Run).Notes);
    }

    [Fact]
    public void Converts_every_kind_of_fault()
    {
        var delay = Latency.Constant(TimeSpan.FromMilliseconds(20));
        FaultAction[] faults =
        [
            new CutAction("1", A, [B]), new LinkAction("2", null, B, delay, 0.2, 0), new SlowNodeAction("3", A, delay),
            new SlowDiskAction("4", B, delay), new FullDiskAction("5", C),
            new ClockAction("6", A, TimeSpan.FromSeconds(2)),
        ];
        Apply(after: 0, faults);
        Run.Controls!.Apply(new PlannedFault(
            "api", FaultStart.Now.Instance, new PlannedAction.Pause(NodeSelector.Named(C)), TimeSpan.FromSeconds(2)));

        var file = Convert();

        Assert.Equal(
            ["cut", "link", "slow", "disk", "disk-2", "clock", "pause"], file.Faults.Select(fault => fault.Id));
        Assert.Equal(
            faults.Skip(1).Select(fault => fault.ToScenarioLine().Split(", ", 2)[1]),
            file.Faults.Skip(1).SkipLast(1).Select(fault => fault.What.ScenarioFields));
        Assert.Equal(TimeSpan.FromSeconds(2), file.Faults[^1].For);
    }

    [Slow]
    [Fact]
    public void Membership_changes_become_faults_and_quorum_and_load_become_settings()
    {
        Commit(new NodeCommand.StageQuorum(default, new Quorum(3, 1, 3)));
        Commit(new NodeCommand.StageJoin(default, F, "", 8, null));
        Apply(after: 0, new StartNodeAction(F));
        Apply(after: 30, new CrashAction(F, CrashLoss.Memory), new LoadAction(200));
        Commit(new NodeCommand.StageLeave(default, new NodeId("Z")));

        var file = Convert();

        Assert.Equal(["join", "crash"], file.Faults.Select(fault => fault.Id));
        Assert.Equal((5, new Quorum(3, 1, 3)), (file.Cluster.Nodes.Length, file.Cluster.Node.Quorum));
        Assert.Equal(200, Assert.IsType<ClientPace.Open>(file.Workload!.Pace).PerSecond);
    }

    [Slow]
    [Fact]
    [Limit("Faults that an experiment takes from the Lab")]
    public void Keeps_the_last_30_faults()
    {
        for (var number = 1; number <= 31; number++)
        {
            Apply(after: 0, new ClockAction($"clock-{number}", A, TimeSpan.FromSeconds(number)));
            Apply(after: 0.1, new HealAction($"clock-{number}"));
        }

        var offsets = Convert().Faults.Select(fault => (int)((PlannedAction.Clock)fault.What).Offset.TotalSeconds);

        Assert.Equal(Enumerable.Range(2, 30), offsets);
        Assert.Contains("last 30 faults", LabExperiment.Create(Run).Notes[^1], StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void Every_bundled_scenario_gives_a_valid_experiment_and_names_the_faults_that_it_loses()
    {
        var files = Directory.GetFiles(BuiltInScenarios.DefaultRoot, "*.yaml")
            .Select(path => ScenarioReader.Require(File.ReadAllText(path)))
            .Where(file => file.Cluster.Nodes.Length <= 100);

        Assert.NotEmpty(files);
        Assert.All(files, file =>
        {
            using var run = (SimulationSession)Harness.Runs.Create(file, seed: null);
            var (text, notes) = LabExperiment.Create(run);
            var experiment = ScenarioReader.Require(text);
            Assert.Empty(experiment.Assertions);
            Assert.All(file.Faults.ExceptBy(Format(experiment), fault => fault.ToScenarioLine()), lost =>
                Assert.Contains($"'{lost.Id}'", notes[^1], StringComparison.Ordinal));
        });
    }

    private static string[] Format(ScenarioFile file) => [.. file.Faults.Select(fault => fault.ToScenarioLine())];

    private ScenarioFile Convert() => ScenarioReader.Require(LabExperiment.Create(Run).Text);

    private void Commit(NodeCommand stage)
    {
        Apply(after: 10, new CommandAction(A, stage));
        Apply(after: 0.1, new CommandAction(A, new NodeCommand.CommitPlan(default)));
    }

    private void Apply(double after, params ScenarioAction[] actions)
    {
        Run.Controls!.AdvanceTo(Harness.Main.Now + TimeSpan.FromSeconds(after), TestContext.Current.CancellationToken);
        foreach (var action in actions)
        {
            Run.Controls.Apply(action);
        }
    }
}
