// Tests the separate latencies for each leg of a quorum request and for client connections.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class NetworkLegTests
{
    private static readonly NodeId A = new("A");

    private static readonly NetworkLegs DistinctLegLatencies = new()
    {
        Write = Latency.Constant(Ms(5)),
        Acknowledgement = Latency.Constant(Ms(7)),
        Read = Latency.Constant(Ms(11)),
        Reply = Latency.Constant(Ms(13)),
    };

    [Fact]
    public void Each_quorum_message_uses_the_latency_of_its_leg()
    {
        using var run = StartRun(FiveNodeScenario with { Network = FiveNodeScenario.Network with { Legs = DistinctLegLatencies } });
        run.RunFor(10);
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);
        run.GetCart(run.GetCartReplicas()[0]);
        run.RunFor(100);

        Assert.Equal([Ms(5)], GetTransitTimes<Message.ReplicaPut>(run));
        Assert.Equal([Ms(7)], GetTransitTimes<Message.ReplicaPutAcknowledged>(run));
        Assert.Equal([Ms(11)], GetTransitTimes<Message.ReplicaGet>(run));
        Assert.Equal([Ms(13)], GetTransitTimes<Message.ReplicaGetAnswered>(run));
    }

    [Fact]
    public void Messages_without_a_configured_latency_use_the_default()
    {
        using var run = StartRun(FiveNodeScenario with { Network = FiveNodeScenario.Network with { Legs = DistinctLegLatencies with { Acknowledgement = null } } });
        run.RunFor(10);
        var nonReplica = run.Nodes.First(node => !run.GetCartReplicas().Contains(node));
        run.PutCart(nonReplica);
        run.RunFor(100);

        Assert.Equal([Ms(2)], GetTransitTimes<Message.ForwardedRequest>(run));
        Assert.Equal([Ms(2)], GetTransitTimes<Message.ForwardedResponse>(run));
        Assert.Equal([Ms(2)], GetTransitTimes<Message.ReplicaPutAcknowledged>(run));
    }

    [Fact]
    public void Extra_link_latency_is_added_to_the_leg_latency()
    {
        using var first = StartRun(FiveNodeScenario);
        var (sender, receiver) = (first.GetCartReplicas()[0], first.GetCartReplicas()[1]);
        var slower = new LinkLatency(sender, receiver, null, Latency.Constant(Ms(40)));
        using var run = StartRun(FiveNodeScenario with { Network = FiveNodeScenario.Network with { Legs = DistinctLegLatencies, Links = [slower] } });
        run.RunFor(10);
        run.PutCart(sender);
        run.RunFor(100);

        Assert.Equal([Ms(5), Ms(45)], GetTransitTimes<Message.ReplicaPut>(run));
        Assert.Equal([Ms(7)], GetTransitTimes<Message.ReplicaPutAcknowledged>(run));
    }

    [Fact]
    public void Client_latency_applies_to_both_the_request_and_the_response()
    {
        using var near = StartRun(FiveNodeScenario);
        using var far = StartRun(FiveNodeScenario with { Network = FiveNodeScenario.Network with { Client = Latency.Constant(Ms(30)) } });
        var (nearAt, farAt) = (GetPutCompletionTime(near), GetPutCompletionTime(far));

        Assert.Equal(nearAt + Ms(60), farAt);
    }

    [Fact]
    public void Zero_client_latency_adds_no_simulation_events()
    {
        using var plain = StartRun(SwarmScenario.Create(2));
        var scenario = SwarmScenario.Create(2);
        using var named = StartRun(scenario with { Network = scenario.Network with { Client = Latency.Constant(TimeSpan.Zero) } });
        plain.RunUntil(SwarmScenario.End);
        named.RunUntil(SwarmScenario.End);

        Assert.Equal((plain.Steps, plain.LogHash()), (named.Steps, named.LogHash()));
    }

    [Fact]
    public void Rejects_a_link_from_a_node_to_itself() =>
        Assert.Contains(
            "both ends are A",
            Assert.Throws<ArgumentException>(() => StartRun(FiveNodeScenario with { Network = FiveNodeScenario.Network with { Links = [new LinkLatency(A, A, null)] } })).Message,
            StringComparison.Ordinal);

    [Fact]
    public void Network_latencies_are_formatted_in_scenario_syntax()
    {
        Assert.Equal(
            "legs: { write: { dist: constant, value: 5ms }, read: { dist: constant, value: 11ms } }",
            (DistinctLegLatencies with { Acknowledgement = null, Reply = null }).ToScenarioLine());
        Assert.Equal(
            "{ from: A, to: C, add: { dist: constant, value: 5ms } }",
            new LinkLatency(A, new NodeId("C"), null, Latency.Constant(Ms(5))).ToScenarioLine());
    }

    private static Instant GetPutCompletionTime(SimulationRun run)
    {
        run.RunFor(10);
        run.PutCart(run.GetCartReplicas()[0]);
        while (run.TakeResponses().Count == 0)
        {
            Assert.True(run.Step());
        }

        return run.Now;
    }

    private static TimeSpan[] GetTransitTimes<T>(SimulationRun run)
        where T : Message =>
        [.. run.Log.Where(entry => entry.What is WorldEvent.MessageSent { Message: T })
            .Select(entry => ((WorldEvent.MessageSent)entry.What).ArrivesAt!.Value - entry.At)
            .Distinct()
            .Order()];
}
