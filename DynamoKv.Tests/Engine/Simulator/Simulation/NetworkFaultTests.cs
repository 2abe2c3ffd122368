// Tests partitions, one-way link failures, slow links and disk faults.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class NetworkFaultTests
{
    [Fact]
    public void Partition_drops_messages_in_both_directions()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var (first, second, third) = (run.GetCartReplicas()[0], run.GetCartReplicas()[1], run.GetCartReplicas()[2]);
        run.Apply(new PartitionAction("p1", [[first], [second, third]]));
        run.PutCart(first);
        run.PutCart(second);
        run.RunFor(100);

        var pairs = GetDroppedMessages(run, DropReason.Partition).Select(one => (one.Sender, one.Receiver)).ToHashSet();
        Assert.Equal([(first, second), (first, third), (second, first)], pairs.Order());
    }

    [Fact]
    public void Node_outside_all_partition_groups_can_reach_every_node()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        run.Apply(new PartitionAction("p1", [[run.GetCartReplicas()[1]], [run.GetCartReplicas()[2]]]));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(100);

        Assert.Empty(GetDroppedMessages(run, DropReason.Partition));
    }

    [Fact]
    public void Cut_link_drops_messages_in_one_direction_only()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var (first, second) = (run.GetCartReplicas()[0], run.GetCartReplicas()[1]);
        run.Apply(new CutAction("c1", first, [second]));
        run.PutCart(first);
        run.PutCart(second);
        run.RunFor(100);

        Assert.All(GetDroppedMessages(run, DropReason.Partition), one => Assert.Equal((first, second), (one.Sender, one.Receiver)));
        Assert.Contains(run.GetEvents<WorldEvent.MessageDelivered>(), one => one.Sender == second && one.Receiver == first);
    }

    [Fact]
    public void In_flight_message_is_dropped_when_a_partition_begins()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var first = run.GetCartReplicas()[0];
        run.PutCart(first);
        run.RunFor(1);
        run.Apply(new PartitionAction("p1", [[first], [.. run.GetCartReplicas()[1..]]]));
        run.RunFor(50);

        Assert.Equal(2, GetDroppedMessages(run, DropReason.Partition).Count());
        Assert.All(run.GetEvents<WorldEvent.MessageSent>().Where(sent => sent.Sender == first), sent => Assert.NotNull(sent.ArrivesAt));
    }

    [Fact]
    public void Slow_link_fault_does_not_override_a_partition()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var first = run.GetCartReplicas()[0];
        run.Apply(new LinkAction("slow", null, null, Latency.Constant(Ms(1)), 0, 0));
        run.Apply(new PartitionAction("p1", [[first], [.. run.GetCartReplicas()[1..]]]));
        run.PutCart(first);
        run.RunFor(50);

        Assert.Equal(2, GetDroppedMessages(run, DropReason.Partition).Count());
    }

    [Fact]
    public void Healed_partition_drops_no_messages()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        run.Apply(new PartitionAction("p1", [[run.GetCartReplicas()[0]], [.. run.GetCartReplicas()[1..]]]));
        run.Apply(new HealAction("p1"));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(50);

        Assert.Empty(run.GetEvents<WorldEvent.MessageDropped>());
        Assert.Equal("p1", run.GetEvents<WorldEvent.FaultHealed>().Single().Fault);
    }

    [Fact]
    public void Slow_link_delays_only_messages_on_that_link()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var (first, second, third) = (run.GetCartReplicas()[0], run.GetCartReplicas()[1], run.GetCartReplicas()[2]);
        run.Apply(new LinkAction("slow", first, second, Latency.Constant(Ms(300)), 0, 0));
        run.PutCart(first);

        Assert.Equal(Ms(302), GetTransitTime(run, first, second));
        Assert.Equal(Ms(2), GetTransitTime(run, first, third));
    }

    [Fact]
    public void Link_latency_can_be_configured_per_direction()
    {
        var (a, b) = (new NodeId("A"), new NodeId("B"));
        using var run = StartRun(FiveNodeScenario with
        {
            Members = FiveNodeScenario.Members[..2],
            Node = new() { Quorum = new(2, 2, 2) },
            Network = FiveNodeScenario.Network with { Links = [new LinkLatency(a, b, Latency.Constant(Ms(7)))] },
        });
        run.PutCart(a);
        run.RunFor(50);

        Assert.Equal(Ms(7), GetTransitTime(run, a, b));
        Assert.Equal(Ms(2), GetTransitTime(run, b, a));
    }

    [Fact]
    public void Full_disk_rejects_writes_until_the_fault_is_healed()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var node = run.GetCartReplicas()[0];
        run.Apply(new FullDiskAction("full", node));
        run.PutCart(node);
        run.RunFor(50);
        Assert.IsNotType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
        run.Apply(new HealAction("full"));
        run.PutCart(node);
        run.RunFor(50);

        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
    }

    [Fact]
    public void Slow_disk_delays_the_commit()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var node = run.GetCartReplicas()[0];
        run.Apply(new SlowDiskAction("slow", node, Latency.Constant(Ms(40))));
        run.PutCart(node);
        run.RunFor(39);
        Assert.Empty(run.GetCartValues(node));
        run.RunFor(2);

        Assert.Equal(["milk"], run.GetCartValues(node));
    }

    private static IEnumerable<WorldEvent.MessageDropped> GetDroppedMessages(SimulationRun run, DropReason reason) =>
        run.GetEvents<WorldEvent.MessageDropped>().Where(one => one.Reason == reason);

    private static TimeSpan GetTransitTime(SimulationRun run, NodeId sender, NodeId receiver)
    {
        var entry = run.Log.First(one => one.What is WorldEvent.MessageSent sent && sent.Sender == sender && sent.Receiver == receiver);
        return ((WorldEvent.MessageSent)entry.What).ArrivesAt!.Value - entry.At;
    }
}
