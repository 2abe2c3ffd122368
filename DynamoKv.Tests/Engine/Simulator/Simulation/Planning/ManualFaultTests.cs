// Tests planned faults that a user injects manually into a running simulation.
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Planning;

public sealed class ManualFaultTests
{
    private static readonly NodeId B = new("B");
    private static readonly PlannedAction CrashNodeBAction = new PlannedAction.Crash(new NodeSelector.One(B), CrashLoss.Memory);

    [Fact]
    public void Manual_fault_ends_after_its_duration_and_its_id_can_be_reused()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(100);
        run.Apply(CreateImmediateFault(CrashNodeBAction, 500));

        Assert.Equal(AtMs(600), Assert.Single(run.ActivePlannedFaults).EndsAt);
        Assert.Contains("'x' is already active", run.Validate(CreateImmediateFault(new PlannedAction.Pause(new NodeSelector.All()))), StringComparison.Ordinal);
        run.RunFor(499);
        Assert.False(run.IsUp(B));
        run.RunFor(2);
        Assert.True(run.IsUp(B));
        Assert.Empty(run.ActivePlannedFaults);
        run.Apply(CreateImmediateFault(CrashNodeBAction));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Fault_that_is_healed_early_does_not_end_a_later_fault(bool byName)
    {
        using var run = StartRun(FiveNodeScenario);
        run.Apply(CreateImmediateFault(CrashNodeBAction, 500));
        run.RunFor(100);
        run.Apply(byName ? new HealAction("x") : new RestartAction(B));
        run.RunFor(100);
        run.Apply(CreateImmediateFault(CrashNodeBAction));
        run.RunFor(2_000);

        Assert.False(run.IsUp(B));
    }

    [Fact]
    public void Healing_a_recurring_fault_cancels_future_occurrences()
    {
        using var run = StartRun(FiveNodeScenario);
        var recurring = new FaultStart.Every(Latency.Constant(Ms(100)), Instant.Zero, AtMs(5_000));
        run.Apply(new PlanFaultAction(new PlannedFault("x", recurring, new PlannedAction.Pause(new NodeSelector.Random(1)))));
        run.RunFor(350);
        Assert.Equal(3, run.Nodes.Count(run.IsPaused));

        run.Apply(new HealAction("x"));
        run.RunFor(1_000);

        Assert.DoesNotContain(run.Nodes, run.IsPaused);
        Assert.Contains("heal fault 'x'", run.Validate(new HealAction("x")), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_fault_that_has_no_effect_or_starts_in_the_past()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(100);
        run.Apply(new CrashAction(B, CrashLoss.Memory));

        Assert.Contains("crash node B", run.Validate(CreateImmediateFault(CrashNodeBAction)), StringComparison.Ordinal);
        Assert.Contains("no effect", run.Validate(CreateImmediateFault(new PlannedAction.BitFlip(new NodeSelector.All()))), StringComparison.Ordinal);
        Assert.Contains("a later time", run.Validate(new PlanFaultAction(new PlannedFault("x", new FaultStart.At(AtMs(99)), CrashNodeBAction))), StringComparison.Ordinal);
        // This crash still affects the other nodes.
        Assert.Null(run.Validate(CreateImmediateFault(new PlannedAction.Crash(new NodeSelector.All(), CrashLoss.Memory))));
    }

    [Fact]
    public void New_faults_can_be_injected_after_all_faults_are_healed()
    {
        using var run = StartRun(FiveNodeScenario with { HealAllAt = AtMs(300) });
        run.Apply(CreateImmediateFault(CrashNodeBAction));
        run.RunFor(400);
        Assert.Empty(run.ActivePlannedFaults);
        Assert.True(run.IsUp(B));

        run.Apply(CreateImmediateFault(CrashNodeBAction, 100));
        Assert.False(run.IsUp(B));
        run.RunFor(101);
        Assert.True(run.IsUp(B));
    }

    [Fact]
    public void Fork_inherits_only_the_faults_that_are_planned_at_the_fork_point()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(100);
        run.Apply(new PlanFaultAction(new PlannedFault("x", new FaultStart.At(AtMs(300)), CrashNodeBAction)));
        var planned = run.Log.Count;
        run.Apply(new HealAction("x"));

        Assert.Equal("{ id: x, at: 300ms, crash: { node: B, lose: memory } }", Assert.Single(run.GetEvents<WorldEvent.FaultPlanned>()).Plan);
        Assert.True(IsNodeBUpAfterFork(run, planned - 1));
        Assert.False(IsNodeBUpAfterFork(run, planned));
        Assert.True(IsNodeBUpAfterFork(run, planned + 1));
    }

    private static bool IsNodeBUpAfterFork(SimulationRun run, long eventNumber)
    {
        using var fork = run.ForkAt(eventNumber, new MemoryStoreFactory());
        fork.RunFor(1_000);
        return fork.IsUp(B);
    }

    private static PlanFaultAction CreateImmediateFault(PlannedAction action, double? milliseconds = null) =>
        new(new PlannedFault("x", FaultStart.Now.Instance, action, milliseconds is { } duration ? Ms(duration) : null));
}
