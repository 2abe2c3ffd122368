// Compares complete event logs with golden files and checks the causal links between entries.
using DynamoKv.Engine.Simulation.Logging;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class EventLogTranscriptTests
{
    [Fact]
    public void Log_of_a_single_put_matches_the_golden_file()
    {
        using var run = StartRun(SlowCommitScenario);
        run.RunFor(100);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(1500);

        GoldenFile.AssertMatches("one-put", run.Log.Select(LogLine.Format));
    }

    [Fact]
    public void Log_of_a_replica_outage_matches_the_golden_file()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(100);
        run.Apply(new CrashAction(run.GetCartReplicas()[2], CrashLoss.Memory));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(1000);
        run.Apply(new RestartAction(run.GetCartReplicas()[2]));
        run.RunFor(3000);
        run.GetCart(run.GetCartReplicas()[1]);
        run.RunFor(1500);

        GoldenFile.AssertMatches("put-with-one-replica-down", run.Log.Select(LogLine.Format));
    }

    [Fact]
    public void Every_logged_cause_precedes_its_effect()
    {
        using var run = StartRun(SwarmScenario.Create(21));
        run.RunUntil(SwarmScenario.End);

        Assert.All(run.Log, entry => Assert.True(entry.Cause < entry.Number));
        foreach (var entry in run.Log.Where(entry => entry.What is WorldEvent.MessageDelivered))
        {
            var number = ((WorldEvent.MessageDelivered)entry.What).Number;
            var cause = run.Log[(int)entry.Cause - 1].What;
            Assert.True(cause is WorldEvent.MessageSent sent ? sent.Number == number : ((WorldEvent.MessageDuplicated)cause).CopyNumber == number);
        }
    }

    [Fact]
    public void Logged_messages_link_to_the_request_that_caused_them()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        run.PutCart(run.GetCartReplicas()[0]);
        var entered = run.Log.Single(entry => entry.What is TraceEvent.RequestEntered);

        Assert.Equal(0, entered.Cause);
        Assert.All(run.Log.Where(entry => entry.What is WorldEvent.MessageSent), sent => Assert.Equal(entered.Number, sent.Cause));
    }
}
