// Tests timeouts and retries of simulated clients.
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

public sealed class SimulatedClientRetryTests
{
    private static readonly ScriptStep PutViaNodeAStep = PutStep("w1", StartAt(100)) with { Via = new NodeId("A") };

    [Fact]
    public void Client_retries_on_the_next_node_after_a_timeout()
    {
        using var run = StartRun(CreateRetryScenario(max: 1));
        run.Apply(new PauseAction(new NodeId("A")));
        run.RunFor(3000);
        var requests = run.GetClientRequests();

        Assert.Equal(["A", "B"], requests.Select(one => one.What.Operation.Entry.Value));
        Assert.Equal([1, 2], requests.Select(one => one.What.Attempt));
        Assert.Equal([AtMs(100), AtMs(350)], requests.Select(one => one.At));
        Assert.All(requests, one => Assert.Equal(("w1", AtMs(100)), (one.What.Intent, one.What.Intended)));
        Assert.Equal([ClientOutcome.Unknown, ClientOutcome.Done], run.ClientRecords.Select(record => record.Outcome));
        Assert.Single(run.ClientRecords.Select(record => record.Intent).Distinct());
        Assert.Null(run.ClientRecords[0].Returned);
    }

    [Fact]
    public void Client_ignores_a_response_that_arrives_after_the_timeout()
    {
        using var run = StartRun(CreateRetryScenario(max: 1));
        run.Apply(new PauseAction(new NodeId("A")));
        run.RunFor(1000);
        run.Apply(new ResumeAction(new NodeId("A")));
        run.RunFor(3000);

        Assert.Equal(2, run.GetEvents<TraceEvent.ClientAnswered>().Count());
        Assert.Equal("B", Assert.Single(run.GetEvents<WorldEvent.ClientHeard>()).Operation.Entry.Value);
        Assert.Equal(ClientOutcome.Unknown, run.ClientRecords[0].Outcome);
        Assert.Empty(run.TakeResponses());
        Assert.Equal(1, run.Workload.Writes);
    }

    [Fact]
    public void Outcome_is_unknown_after_the_last_attempt_times_out()
    {
        using var run = StartRun(CreateRetryScenario(max: 0));
        run.Apply(new PauseAction(new NodeId("A")));
        run.RunFor(3000);

        Assert.Equal(ClientLoss.WaitedTooLong, Assert.Single(run.GetEvents<WorldEvent.ClientLeft>()).Reason);
        Assert.Equal((1, 0, 1), (run.Workload.Asked, run.Workload.Writes, run.Workload.Others));
        Assert.Equal(ClientOutcome.Unknown, Assert.Single(run.ClientRecords).Outcome);
    }

    [Fact]
    public void Client_retries_immediately_when_a_crash_breaks_the_connection()
    {
        using var run = StartRun(CreateRetryScenario(max: 2) with { Network = new NetworkOptions { Latency = Latency.Constant(Ms(50)) } });
        run.RunFor(120);
        run.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));
        run.RunFor(3000);

        Assert.Equal(ClientLoss.ConnectionBroken, Assert.Single(run.GetEvents<WorldEvent.ClientLeft>()).Reason);
        Assert.Equal([AtMs(100), AtMs(120)], run.GetClientRequests().Select(one => one.At));
        Assert.Equal(ClientOutcome.Done, run.ClientRecords[^1].Outcome);
    }

    [Fact]
    public void Client_retries_when_the_node_crashes_before_the_request_arrives()
    {
        using var run = StartRun(CreateRetryScenario(max: 1) with { Network = FiveNodeScenario.Network with { Client = Latency.Constant(Ms(20)) } });
        run.RunFor(110);
        run.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));
        run.RunFor(3000);

        Assert.Contains(run.GetEvents<WorldEvent.ClientLeft>(), left => left.Reason is ClientLoss.NotTaken or ClientLoss.ConnectionBroken);
        Assert.Equal(["A", "B"], run.GetClientRequests().Select(one => one.What.Operation.Entry.Value));
        Assert.Equal(ClientOutcome.Done, run.ClientRecords[^1].Outcome);
    }

    [Fact]
    public void Operation_is_dropped_when_the_client_queue_is_full()
    {
        var scenario = CreateClientScenario(SteadyLoad with { Clients = 1 });
        using var run = StartRun(scenario with { Clients = scenario.Clients! with { MaxWaiting = 3 } });
        foreach (var node in run.Nodes)
        {
            run.Apply(new PauseAction(node));
        }

        run.RunFor(5000);

        Assert.Contains(run.GetEvents<WorldEvent.ClientLeft>(), left => left.Reason == ClientLoss.LineFull);
        Assert.Equal(run.Workload.Asked - 1 - 3, run.Workload.Others);
        Assert.Single(run.ClientRecords);
    }

    private static Scenario CreateRetryScenario(int max) =>
        FiveNodeScenario with { Clients = new ClientOptions { Script = [PutViaNodeAStep], Retry = new ClientRetry(max, Ms(250)) } };
}
