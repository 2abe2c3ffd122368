// Tests the background workload generator.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class WorkloadTests
{
    private static readonly Scenario BusyScenario = FiveNodeScenario with
    {
        Workload = new WorkloadOptions { Clients = 3, OperationsPerSecond = 100, Keys = [CartKey, Key.Of("b")], DeleteShare = 0.1, Stop = AtMs(4000) },
    };

    [Fact]
    public void Faults_do_not_change_the_generated_workload()
    {
        using var healthy = StartRun(BusyScenario);
        using var faulty = StartRun(BusyScenario);
        faulty.Apply(new LinkAction("bad", null, null, Latency.Exponential(Ms(20)), 0.2, 0.2));
        faulty.RunFor(1000);
        faulty.Apply(new CrashAction(new NodeId("C"), CrashLoss.Unsynced));
        healthy.RunUntil(AtMs(5000));
        faulty.RunUntil(AtMs(5000));

        Assert.Equal(GetRequests(healthy), GetRequests(faulty));
        Assert.NotEqual(healthy.LogHash(), faulty.LogHash());
    }

    [Fact]
    public void Requests_arrive_at_the_configured_rate_until_the_stop_time()
    {
        using var run = StartRun(BusyScenario);
        run.RunUntil(AtMs(6000));

        Assert.InRange(run.Workload.Asked, 400 - 100, 400 + 100);
        Assert.Equal(run.Workload.Asked, run.Workload.Reads + run.Workload.Writes + run.Workload.Others);
        Assert.All(GetRequests(run), request => Assert.True(request.At < AtMs(4000)));
    }

    [Fact]
    public void Put_carries_the_context_from_the_previous_read()
    {
        using var run = StartRun(BusyScenario);
        run.RunUntil(AtMs(5000));
        var puts = run.GetEvents<TraceEvent.RequestEntered>().Select(entered => entered.Request).OfType<ClientRequest.Put>().ToArray();

        Assert.Contains(puts, put => put.Context is null);
        Assert.Contains(puts, put => put.Context is not null);
    }

    [Fact]
    public void Request_is_sent_to_the_next_live_node_if_its_target_is_down()
    {
        using var run = StartRun(BusyScenario);
        run.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        run.RunUntil(AtMs(5000));

        var requestsByNode = run.GetEvents<TraceEvent.RequestEntered>()
            .GroupBy(one => one.Request.Operation.Entry.Value)
            .ToDictionary(one => one.Key, one => one.Count());
        Assert.DoesNotContain("B", requestsByNode.Keys);
        Assert.True(requestsByNode["C"] > requestsByNode["D"]);
    }

    [Fact]
    public void Demo_scenario_starts_with_a_put_of_the_cart_key()
    {
        using var run = StartRun(DemoScenario.Create());
        run.RunUntil(AtMs(1200));

        var first = run.Log.First(entry => entry.What is TraceEvent.RequestEntered);
        Assert.Equal("cart:alice", ((TraceEvent.RequestEntered)first.What).Request.Key.Text);
        Assert.InRange(first.At.Microseconds, 200_000, 210_000);
        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
    }

    // Returns the time, kind and key of each request. The entry node and context are omitted because they depend on
    // earlier events.
    private static (Instant At, OperationKind Kind, Key Key)[] GetRequests(SimulationRun run) =>
        [.. run.Log.Where(entry => entry.What is TraceEvent.RequestEntered)
            .Select(entry => (entry.At, ((TraceEvent.RequestEntered)entry.What).Request.Kind, ((TraceEvent.RequestEntered)entry.What).Request.Key))];
}
