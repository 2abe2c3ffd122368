// Tests when planned faults start and end.
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Tests.Simulation.Clients;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Planning;

public sealed class PlannedFaultTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");

    [Fact]
    public void Planned_fault_is_active_from_its_start_time_for_its_duration()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("p1", FaultAt(100), CreatePartition(A, B), Ms(50))));
        run.RunUntil(AtMs(99));
        Assert.Empty(run.ActiveFaults);
        run.RunUntil(AtMs(149));
        Assert.Equal(["p1"], run.ActiveFaults);
        run.RunUntil(AtMs(150));

        Assert.Empty(run.ActiveFaults);
    }

    [Fact]
    public void Nodes_recover_when_a_crash_or_pause_fault_ends()
    {
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("c1", FaultAt(100), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Unsynced), Ms(50)),
            new PlannedFault("s1", FaultAt(100), new PlannedAction.Pause(new NodeSelector.One(B)), Ms(20))));
        run.RunUntil(AtMs(110));
        Assert.True(!run.IsUp(A) && run.IsPaused(B));
        run.RunUntil(AtMs(130));
        Assert.True(!run.IsUp(A) && !run.IsPaused(B));
        run.RunUntil(AtMs(150));

        Assert.True(run.IsUp(A));
    }

    [Fact]
    public void Healing_precedes_a_fault_that_starts_at_the_same_instant()
    {
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("second", FaultAt(100), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Memory), Ms(50)),
            new PlannedFault("first", FaultAt(50), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Memory), Ms(50))));
        run.RunUntil(AtMs(200));

        Assert.Equal(["NodeCrashed", "NodeRestarted", "NodeCrashed", "NodeRestarted"], GetLifecycleEvents(run));
        Assert.Empty(run.GetEvents<WorldEvent.FaultPassedOver>());
    }

    [Fact]
    public void Inapplicable_fault_is_skipped_and_the_reason_is_logged()
    {
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("c1", FaultAt(100), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Memory), Ms(100)),
            new PlannedFault("c2", FaultAt(150), new PlannedAction.Pause(new NodeSelector.One(A)), Ms(10))));
        run.RunUntil(AtMs(300));
        var skipped = Assert.Single(run.GetEvents<WorldEvent.FaultPassedOver>());

        Assert.Equal(("c2", "pause: { node: A }", "Cannot pause node A because it is down."), (skipped.Fault, skipped.What, skipped.Reason));
    }

    [Fact]
    public void Scheduled_heal_is_skipped_if_the_fault_was_healed_manually()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("c1", FaultAt(100), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Memory), Ms(100))));
        run.RunUntil(AtMs(150));
        run.Apply(new RestartAction(A));
        run.RunUntil(AtMs(300));

        Assert.Equal("Cannot restart node A because it is already up.", Assert.Single(run.GetEvents<WorldEvent.FaultPassedOver>()).Reason);
    }

    [Fact]
    public void Event_triggered_fault_starts_after_the_nth_matching_event()
    {
        var when = new FaultStart.On(new EventFilter("versions.stored", Key: CartKey, Nth: 2), Ms(10));
        using var run = StartRun(CreateFaultScenario(new PlannedFault("g1", when, new PlannedAction.Pause(new NodeSelector.OfEvent()), Ms(20))) with
        {
            Clients = new ClientOptions { Script = [ClientTestHelpers.PutStep("w1", ClientTestHelpers.StartAt(100))] },
        });
        run.RunFor(3000);
        var second = run.Log.Where(entry => entry.What is TraceEvent.VersionsStored).ElementAt(1);
        var paused = run.Log.Single(entry => entry.What is WorldEvent.NodePaused);
        var resolved = run.Log.Single(entry => entry.What is WorldEvent.SelectorResolved);

        Assert.Equal((second.At + Ms(10), second.Node), (paused.At, paused.Node));
        Assert.Equal(second.Number, resolved.Cause);
    }

    [Fact]
    public void Fault_trigger_ignores_events_for_other_owners_nodes_and_keys()
    {
        var pause = new PlannedAction.Pause(new NodeSelector.One(A));
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("owner", new FaultStart.On(new EventFilter("message.sent", Owner: B)), pause, Ms(1)),
            new PlannedFault("node", new FaultStart.On(new EventFilter("node.started", Node: B)), pause, Ms(1)),
            new PlannedFault("key", new FaultStart.On(new EventFilter("request.entered", Key: Key.Of("other"))), pause, Ms(1))));
        run.PutCart(A);
        run.RunFor(1000);
        var sent = run.Log.FirstOrDefault(entry => entry.What is WorldEvent.MessageSent message && message.Receiver == B)?.At;

        Assert.Equal(sent is null ? 1 : 2, run.GetEvents<WorldEvent.NodePaused>().Count() + run.GetEvents<WorldEvent.FaultPassedOver>().Count());
    }

    [Fact]
    public void Event_triggered_fault_starts_even_when_tracing_is_disabled()
    {
        var scenario =
            CreateFaultScenario(
                new PlannedFault(
                    "g1", new FaultStart.On(new EventFilter("request.entered")),
                    new PlannedAction.Crash(new NodeSelector.OfEvent(), CrashLoss.Memory)));
        using var traced = StartRun(scenario);
        using var untraced = StartRun(scenario, new RunOptions { IsTracing = false });
        foreach (var run in new[] { traced, untraced })
        {
            run.PutCart(A);
            run.RunFor(100);
        }

        Assert.False(untraced.IsUp(A));
        Assert.Empty(untraced.Log);
        Assert.Equal(traced.Steps, untraced.Steps);
    }

    [Fact]
    public void Recurring_fault_repeats_only_within_its_time_window()
    {
        var recurring = new FaultStart.Every(Latency.Exponential(Ms(50)), AtMs(1000), AtMs(2000));
        using var run = StartRun(CreateFaultScenario(new PlannedFault("n1", recurring, new PlannedAction.Pause(new NodeSelector.Random(1)), Ms(5))));
        run.RunFor(4000);
        var begins = run.Log.Where(entry => entry.What is WorldEvent.SelectorResolved).ToArray();

        Assert.InRange(begins.Length, 8, 40);
        Assert.All(begins, one => Assert.True(one.At > AtMs(1000) && one.At < AtMs(2000)));
        Assert.Equal(["n1#1", "n1#2"], begins.Take(2).Select(one => ((WorldEvent.SelectorResolved)one.What).Fault));
        Assert.True(begins.Select(one => ((WorldEvent.SelectorResolved)one.What).Nodes[0]).Distinct().Count() > 2);
    }

    [Fact]
    public void Healing_all_faults_also_cancels_future_faults()
    {
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("c1", FaultAt(100), new PlannedAction.Crash(new NodeSelector.One(A), CrashLoss.Memory)),
            new PlannedFault("p1", FaultAt(100), CreatePartition(B, new NodeId("C"))),
            new PlannedFault("s1", FaultAt(100), new PlannedAction.Pause(new NodeSelector.One(B)), Ms(800)),
            new PlannedFault("late", FaultAt(600), CreatePartition(A, B))) with
        { HealAllAt = AtMs(500) });
        run.RunUntil(AtMs(499));
        Assert.True(!run.IsUp(A) && run.IsPaused(B) && run.ActiveFaults.Length == 1);
        run.RunUntil(AtMs(2000));

        Assert.True(run.IsUp(A) && !run.IsPaused(B) && run.ActiveFaults.IsEmpty);
        Assert.Empty(run.GetEvents<WorldEvent.FaultPassedOver>());
    }

    [Fact]
    public void Adding_a_fault_does_not_change_the_random_choices_of_another_fault()
    {
        var drawn = new PlannedFault("n1", FaultAt(100), new PlannedAction.Pause(new NodeSelector.Random(2)), Ms(5));
        using var alone = StartRun(CreateFaultScenario(drawn));
        using var both = StartRun(CreateFaultScenario(new PlannedFault("n0", FaultAt(50), new PlannedAction.Pause(new NodeSelector.Random(3)), Ms(5)), drawn));
        alone.RunFor(200);
        both.RunFor(200);

        Assert.Equal(
            alone.GetEvents<WorldEvent.SelectorResolved>().Single().Nodes,
            both.GetEvents<WorldEvent.SelectorResolved>().Single(one => one.Fault == "n1").Nodes);
    }

    [Fact]
    public void Planned_join_starts_the_new_node()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("m1", FaultAt(100), new PlannedAction.Do(new JoinAction(new NodeId("F"), 8)))));
        run.RunFor(200);

        Assert.True(run.IsUp(new NodeId("F")));
    }

    internal static FaultStart FaultAt(double milliseconds) => new FaultStart.At(AtMs(milliseconds));

    internal static Scenario CreateFaultScenario(params PlannedFault[] faults) => FiveNodeScenario with { Faults = [.. faults] };

    private static PlannedAction.Partition CreatePartition(NodeId left, NodeId right) =>
        new([new NodeSelector.One(left), new NodeSelector.One(right)]);

    private static string[] GetLifecycleEvents(SimulationRun run) =>
        [.. run.Log.Where(entry => entry.What is WorldEvent.NodeCrashed or WorldEvent.NodeRestarted).Select(entry => entry.What.GetType().Name)];
}
