using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests nodes that take a configurable service time to process each request.</summary>
public sealed class ServiceTimeTests
{
    private static readonly Scenario SingleNodeScenario = CreateClientScenario(SteadyLoad with { Clients = 400, Pace = new ClientPace.Open(90) }) with
    {
        Members = FiveNodeScenario.Members[..1],
        Node = FiveNodeScenario.Node with { Quorum = new(1, 1, 1) },
        Service = new ServiceOptions(Latency.Constant(Ms(10))),
    };

    /// <summary>Completion times follow Lindley's recursion: each request waits for all earlier requests.</summary>
    [Fact]
    public void Node_serves_requests_one_at_a_time_in_arrival_order()
    {
        using var run = RunClientScenario(SingleNodeScenario, 10_000);

        var nextFreeTime = Instant.Zero;
        foreach (var record in run.ClientRecords)
        {
            nextFreeTime = (record.Invoked > nextFreeTime ? record.Invoked : nextFreeTime) + Ms(10);
            Assert.Equal(nextFreeTime, record.Returned);
        }

        Assert.Contains(run.ClientRecords, record => record.Returned - record.Invoked > Ms(30));
    }

    [Fact]
    public void Request_is_rejected_immediately_when_the_service_queue_is_full()
    {
        using var run = RunClientScenario(SingleNodeScenario with { Service = new ServiceOptions(Latency.Constant(Ms(100)), MaxWaiting: 3) }, 10_000);

        Assert.Contains(run.GetEvents<WorldEvent.ClientLeft>(), left => left.Reason == ClientLoss.NotTaken);
        Assert.All(run.ClientRecords.Where(record => record.Outcome == ClientOutcome.Done), record => Assert.True(record.Returned - record.Invoked <= Ms(400)));
    }

    [Fact]
    public void Closed_loop_clients_pause_when_the_service_queue_is_full()
    {
        var eager = new ClientOptions { Load = SteadyLoad with { Clients = 20, Pace = new ClientPace.Closed(Latency.Constant(TimeSpan.Zero)) } };
        using var run = RunClientScenario(SingleNodeScenario with { Service = new ServiceOptions(Latency.Constant(Ms(100)), MaxWaiting: 3), Clients = eager }, 2_000);

        Assert.InRange(run.GetEvents<WorldEvent.ClientLeft>().Count(), 100, 20 * 2_000 / (int)ClosedLoopScheduler.UnavailableDelay.TotalMilliseconds);
    }

    [Fact]
    public void Paused_node_serves_queued_requests_only_after_it_resumes()
    {
        using var run = StartRun(SingleNodeScenario);
        run.RunFor(1000);
        run.Apply(new PauseAction(run.Nodes[0]));
        run.RunFor(1000);
        run.Apply(new ResumeAction(run.Nodes[0]));
        run.RunFor(9000);

        var ends = run.ClientRecords.Select(record => record.Returned!.Value).ToArray();
        Assert.DoesNotContain(ends, end => end > AtMs(1000) && end < AtMs(2000));
        Assert.All(ends.Where(end => end > AtMs(2000)).Zip(ends.Where(end => end > AtMs(2000)).Skip(1)), pair => Assert.True(pair.Second - pair.First >= Ms(10)));
    }

    [Fact]
    public void Slow_node_responds_late_but_is_not_suspected()
    {
        var slow = new NodeId("B");
        using var run = StartRun(CreateClientScenario(SteadyLoad with { Clients = 50, Pace = new ClientPace.Open(10) }) with { Node = Engine.Node.NodeOptions.AllFeatures });
        run.Apply(new SlowNodeAction("gray", slow, Latency.Constant(Ms(40))));
        run.RunFor(8000);

        Assert.All(run.ClientRecords.Where(record => record.Operation!.Value.Entry == slow), record => Assert.True(record.Returned - record.Invoked >= Ms(40)));
        Assert.Contains(run.ClientRecords, record => record.Returned - record.Invoked < Ms(20));
        Assert.DoesNotContain(run.Log, entry => entry.What is TraceEvent.PeerSuspected or TraceEvent.PeerStatusChanged { Status: PeerStatus.Down });
        run.Apply(new HealAction("gray"));
        Assert.Empty(run.ActiveFaults);
    }
}
