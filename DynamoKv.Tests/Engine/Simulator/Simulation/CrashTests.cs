// Tests which data survives each kind of node crash.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class CrashTests
{
    [Fact]
    public void Crash_that_loses_only_memory_keeps_the_pending_batch()
    {
        using var run = CrashWhileWriting(CrashLoss.Memory, out var node);

        Assert.Equal(["milk"], run.GetCartValues(node));
        Assert.Equal(StoreReason.Coordinated, run.GetEvents<TraceEvent.VersionsStored>().Single().Reason);
        Assert.DoesNotContain(run.GetEvents<WorldEvent.MessageSent>(), sent => sent.Sender == node);
        run.RunFor(2000);
        Assert.Empty(run.TakeResponses());
    }

    [Fact]
    public void Crash_that_loses_unsynced_data_discards_the_pending_batch()
    {
        using var run = CrashWhileWriting(CrashLoss.Unsynced, out var node);

        Assert.Empty(run.GetCartValues(node));
        Assert.Empty(run.GetEvents<TraceEvent.VersionsStored>());
    }

    [Theory]
    [InlineData(CrashLoss.Memory, true)]
    [InlineData(CrashLoss.Unsynced, true)]
    [InlineData(CrashLoss.Disk, false)]
    public void Committed_data_is_lost_only_if_the_disk_is_lost(CrashLoss loss, bool shouldSurvive)
    {
        using var run = StartRun(SlowCommitScenario);
        run.RunFor(50);
        var node = run.GetCartReplicas()[0];
        run.PutCart(node);
        run.RunFor(500);
        run.Apply(new CrashAction(node, loss));

        Assert.Equal(shouldSurvive ? ["milk"] : [], run.GetCartValues(node));
    }

    [Theory]
    [InlineData(CrashLoss.Memory)]
    [InlineData(CrashLoss.Disk)]
    public void Restarted_node_has_a_higher_incarnation(CrashLoss loss)
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(50);
        var node = run.GetCartReplicas()[0];
        run.Apply(new CrashAction(node, loss));
        run.RunFor(50);
        run.Apply(new RestartAction(node));
        run.RunFor(50);

        var starts = run.Log.Where(entry => entry.Node == node).Select(entry => entry.What).OfType<TraceEvent.Started>().ToArray();
        Assert.Equal(2, starts.Length);
        Assert.True(starts[1].Incarnation > starts[0].Incarnation);
    }

    [Fact]
    public void Put_succeeds_when_one_of_three_replicas_is_down()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        run.Apply(new CrashAction(run.GetCartReplicas()[2], CrashLoss.Memory));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);

        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
        Assert.Contains(run.GetEvents<WorldEvent.MessageDropped>(), dropped => dropped.Reason == DropReason.ReceiverDown);
    }

    [Fact]
    public void Timers_set_before_a_crash_do_not_fire_after_the_restart()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var (first, second, third) = (run.GetCartReplicas()[0], run.GetCartReplicas()[1], run.GetCartReplicas()[2]);
        run.Apply(new CrashAction(second, CrashLoss.Memory));
        run.Apply(new CrashAction(third, CrashLoss.Memory));
        run.PutCart(first);
        run.RunFor(10);
        run.Apply(new CrashAction(first, CrashLoss.Memory));
        run.Apply(new RestartAction(first));
        run.RunFor(3000);

        Assert.Empty(run.TakeResponses());
        Assert.Empty(run.GetEvents<TraceEvent.OperationSettled>());
    }

    [Fact]
    public void Failed_commit_stops_the_node_before_it_sends_any_message()
    {
        using var run = StartRun(SlowCommitScenario);
        run.RunFor(50);
        var node = run.GetCartReplicas()[0];
        run.Apply(new FailCommitAction(node));
        run.PutCart(node);
        run.RunFor(100);

        Assert.False(run.IsUp(node));
        Assert.Empty(run.GetCartValues(node));
        Assert.Contains("failed to commit", run.GetEvents<WorldEvent.NodeCrashed>().Single().Cause, StringComparison.Ordinal);
        Assert.DoesNotContain(run.GetEvents<WorldEvent.MessageSent>(), sent => sent.Sender == node);
        Assert.Empty(run.ActiveFaults);
    }

    private static SimulationRun CrashWhileWriting(CrashLoss loss, out NodeId node)
    {
        var run = StartRun(SlowCommitScenario);
        run.RunFor(50);
        node = run.GetCartReplicas()[0];
        run.PutCart(node);
        run.RunFor(5);
        Assert.Empty(run.GetCartValues(node));
        run.Apply(new CrashAction(node, loss));
        return run;
    }
}
