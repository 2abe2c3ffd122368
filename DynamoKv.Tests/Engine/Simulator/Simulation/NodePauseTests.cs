// Tests pausing and resuming a simulated node.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class NodePauseTests
{
    [Fact]
    public void Paused_node_processes_queued_messages_when_it_resumes()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var paused = run.GetCartReplicas()[2];
        run.Apply(new PauseAction(paused));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(300);
        Assert.Empty(run.GetCartValues(paused));
        run.Apply(new ResumeAction(paused));

        Assert.Equal(["milk"], run.GetCartValues(paused));
    }

    [Fact]
    public void Node_paused_during_a_commit_sends_no_messages_until_it_resumes()
    {
        using var run = StartRun(SlowCommitScenario);
        run.RunFor(50);
        var node = run.GetCartReplicas()[0];
        run.PutCart(node);
        run.RunFor(5);
        run.Apply(new PauseAction(node));
        run.RunFor(500);
        Assert.DoesNotContain(run.GetEvents<WorldEvent.MessageSent>(), sent => sent.Sender == node);
        run.Apply(new ResumeAction(node));
        run.RunFor(100);

        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
    }

    [Fact]
    public void Crashing_a_paused_node_clears_the_paused_state()
    {
        using var run = StartRun(FiveNodeScenario);
        var node = run.GetCartReplicas()[0];
        run.Apply(new PauseAction(node));
        run.Apply(new CrashAction(node, CrashLoss.Memory));

        Assert.False(run.IsUp(node));
        Assert.False(run.IsPaused(node));
    }

    [Fact]
    public void Paused_node_drops_messages_beyond_its_input_queue_limit()
    {
        using var run = StartRun(FiveNodeScenario, new RunOptions { MaxWaitingInputs = 3 });
        run.RunFor(10);
        var paused = run.GetCartReplicas()[1];
        run.Apply(new PauseAction(paused));
        for (var put = 0; put < 10; put++)
        {
            run.PutCart(run.GetCartReplicas()[0]);
        }

        run.RunFor(100);

        Assert.Equal(3, run.GetEvents<WorldEvent.MessageDelivered>().Count(one => one.Receiver == paused));
        Assert.Equal(7, run.GetEvents<WorldEvent.MessageDropped>().Count(one => one.Receiver == paused));
    }
}
