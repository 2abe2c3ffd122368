// Tests node selectors and named partition shapes.
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Tests.Simulation.Clients;
using static DynamoKv.Tests.Simulation.Planning.PlannedFaultTests;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Planning;

public sealed class NodeSelectorTests
{
    private static readonly NodeId A = new("A");

    [Fact]
    public void Replica_and_fallback_selectors_follow_the_preference_list()
    {
        using var run = StartRun(FiveNodeScenario);
        var list = run.Ring.PreferenceListOf(CartKey, 5);

        Assert.Equal([list[0]], ResolveSelector(new NodeSelector.Primary(CartKey)));
        Assert.Equal([list[0]], ResolveSelector(new NodeSelector.Replica(CartKey, 1)));
        Assert.Equal([list[2]], ResolveSelector(new NodeSelector.Replica(CartKey, 3)));
        Assert.Equal([list[3]], ResolveSelector(new NodeSelector.Fallback(CartKey, 1)));
        Assert.Equal([list[4]], ResolveSelector(new NodeSelector.Fallback(CartKey, 2)));
        Assert.Empty(ResolveSelector(new NodeSelector.Fallback(CartKey, 3)));
    }

    [Fact]
    public void Group_and_random_selectors_resolve_to_the_expected_nodes()
    {
        Assert.Equal(["B", "D"], GetSortedNames(ResolveSelector(new NodeSelector.Rack("west"))));
        Assert.Equal(["A", "B", "C", "D", "E"], GetSortedNames(ResolveSelector(new NodeSelector.All())));
        Assert.Equal(["A", "C"], GetSortedNames(ResolveSelector(new NodeSelector.AllExcept([new NodeSelector.Rack("west"), NodeSelector.Named(new NodeId("E"))]))));
        Assert.Equal(["A", "E"], GetSortedNames(ResolveSelector(NodeSelector.Named(new NodeId("E"), A))));
        Assert.Equal(3, ResolveSelector(new NodeSelector.Random(3)).Distinct().Count());
        Assert.Equal(5, ResolveSelector(new NodeSelector.Random(9)).Length);
    }

    [Fact]
    public void Coordinator_selector_resolves_as_soon_as_coordination_starts()
    {
        var nonReplica = FindNonReplica();
        var step = ClientTestHelpers.PutStep("w1", ClientTestHelpers.StartAt(100)) with { Via = nonReplica };
        var crash = new PlannedAction.Crash(new NodeSelector.Coordinator("w1"), CrashLoss.Memory);
        using var run = StartRun(CreateFaultScenario(new PlannedFault("c1", FaultAt(103), crash)) with { Clients = new ClientOptions { Script = [step] } });
        run.RunFor(200);
        var coordinating = run.Log.First(entry => entry.What is TraceEvent.Coordinating);

        Assert.NotEqual(nonReplica, coordinating.Node);
        Assert.Equal(coordinating.Node, run.GetEvents<WorldEvent.NodeCrashed>().Single().Node);
    }

    [Fact]
    public void Selected_nodes_are_logged_unless_they_were_named_explicitly()
    {
        using var run = StartRun(CreateFaultScenario(
            new PlannedFault("s1", FaultAt(10), new PlannedAction.Pause(new NodeSelector.Primary(CartKey)), Ms(5)),
            new PlannedFault("s2", FaultAt(20), new PlannedAction.Pause(NodeSelector.Named(A)), Ms(5)),
            new PlannedFault("s3", FaultAt(30), new PlannedAction.Pause(new NodeSelector.Fallback(CartKey, 9)), Ms(5))));
        run.RunFor(100);
        var lines = run.Log.Where(entry => entry.What is WorldEvent.SelectorResolved).Select(LogLine.Format).ToArray();

        Assert.Equal(2, lines.Length);
        Assert.EndsWith(
            $"\"event\":\"SelectorResolved\",\"fault\":\"s1\",\"selector\":\"primary(cart:alice)\",\"nodes\":[\"{run.GetCartReplicas()[0]}\"]}}",
            lines[0], StringComparison.Ordinal);
        Assert.EndsWith("\"nodes\":[]}", lines[1], StringComparison.Ordinal);
    }

    [Fact]
    public void Bit_flip_fault_corrupts_the_requested_number_of_rows()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("d1", FaultAt(500), new PlannedAction.BitFlip(NodeSelector.Named(A), 2))));
        run.PutNumberedKeys(20);
        run.RunFor(1000);
        var flipped = run.GetEvents<WorldEvent.BitFlipped>().ToArray();

        Assert.Equal(2, flipped.Select(one => one.Key).Distinct().Count());
        Assert.All(flipped, one => Assert.Equal(A, one.Node));
    }

    [Theory]
    [InlineData(PartitionShape.Isolate, 8)]
    [InlineData(PartitionShape.Halves, 12)]
    [InlineData(PartitionShape.Majority, 12)]
    [InlineData(PartitionShape.Bridge, 8)]
    [InlineData(PartitionShape.MajoritiesRing, 10)]
    [InlineData(PartitionShape.Asymmetric, 6)]
    public void Each_partition_shape_cuts_the_expected_number_of_links(PartitionShape shape, int cutLinks)
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("p1", FaultAt(10), new PlannedAction.ShapedPartition(shape), Ms(100))));
        run.RunUntil(AtMs(50));

        Assert.Equal(cutLinks, GetCutLinks(run).Length);
        run.RunUntil(AtMs(200));
        Assert.Empty(run.ActiveFaults);
    }

    [Fact]
    public void Ring_shaped_partition_gives_each_node_a_different_majority()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("p1", FaultAt(10), new PlannedAction.ShapedPartition(PartitionShape.MajoritiesRing), Ms(100))));
        run.RunUntil(AtMs(50));
        var cut = GetCutLinks(run);
        var reachableSenders = run.Nodes.Select(receiver => string.Join("", run.Nodes.Where(sender => !cut.Contains((sender, receiver))).Order())).ToArray();

        Assert.All(reachableSenders, names => Assert.Equal(3, names.Length));
        Assert.Equal(5, reachableSenders.Distinct().Count());
        Assert.All(reachableSenders.Zip(run.Nodes), one => Assert.Contains(one.Second.Value, one.First, StringComparison.Ordinal));
    }

    [Fact]
    public void Isolate_and_bridge_partitions_use_the_selected_node()
    {
        using var alone =
            StartRun(
                CreateFaultScenario(
                    new PlannedFault(
                        "p1", FaultAt(10),
                        new PlannedAction.ShapedPartition(PartitionShape.Isolate, NodeSelector.Named(A)), Ms(100))));
        using var bridge =
            StartRun(
                CreateFaultScenario(
                    new PlannedFault(
                        "p1", FaultAt(10),
                        new PlannedAction.ShapedPartition(PartitionShape.Bridge, NodeSelector.Named(A)), Ms(100))));
        alone.RunUntil(AtMs(50));
        bridge.RunUntil(AtMs(50));

        Assert.All(GetCutLinks(alone), link => Assert.True(link.Sender == A || link.Receiver == A));
        Assert.DoesNotContain(GetCutLinks(bridge), link => link.Sender == A || link.Receiver == A);
    }

    [Fact]
    public void Swizzle_fault_disconnects_nodes_one_at_a_time_and_then_reconnects_them()
    {
        using var run = StartRun(CreateFaultScenario(new PlannedFault("z", FaultAt(100), new PlannedAction.ShapedPartition(PartitionShape.SwizzleClog), Ms(1000))));
        run.RunFor(3000);
        var begins = run.Log.Where(entry => entry.What is WorldEvent.FaultInjected).ToArray();
        var ends = run.Log.Where(entry => entry.What is WorldEvent.FaultHealed).ToArray();

        Assert.InRange(begins.Length, 2, 4);
        Assert.Equal(begins.Length, begins.Select(one => one.At).Distinct().Count());
        Assert.True(begins[^1].At < ends[0].At);
        Assert.Equal(AtMs(1100), ends[^1].At);
        Assert.Empty(run.ActiveFaults);
    }

    public static TheoryData<PlannedFault, string> FormattedFaults => new()
    {
        {
            new PlannedFault("p1", FaultAt(12_000), new PlannedAction.Partition([NodeSelector.Named(A, new NodeId("B")), NodeSelector.Named(new NodeId("C"))]), Ms(15_000)),
            "{ id: p1, at: 12s, for: 15s, partition: { groups: [[A, B], [C]] } }"
        },
        {
            new PlannedFault("c1", FaultAt(20_000), new PlannedAction.Crash(new NodeSelector.Coordinator("w1"), CrashLoss.Unsynced), Ms(6000)),
            "{ id: c1, at: 20s, for: 6s, crash: { node: \"coordinator(w1)\", lose: unsynced } }"
        },
        {
            new PlannedFault(
                "g1", new FaultStart.On(new EventFilter("hint.stored", Owner: new NodeId("D")), Ms(10)),
                new PlannedAction.Pause(new NodeSelector.OfEvent()), Ms(2000)),
            "{ id: g1, on: { event: hint.stored, owner: D, nth: 1 }, delay: 10ms, for: 2s, pause: { node: \"event.node\" } }"
        },
        {
            new PlannedFault("n1", new FaultStart.Every(Latency.Exponential(Ms(8000)), AtMs(15_000), AtMs(40_000)), new PlannedAction.Pause(new NodeSelector.Random(1)), Ms(1000)),
            "{ id: n1, every: { dist: exponential, mean: 8s }, between: [15s, 40s], for: 1s, pause: { node: \"random(1)\" } }"
        },
        { new PlannedFault("d2", FaultAt(41_000), new PlannedAction.BitFlip(NodeSelector.Named(A))), "{ id: d2, at: 41s, disk: { node: A, bitflip: { keys: 1 } } }" },
        {
            new PlannedFault("r1", FaultAt(1000), new PlannedAction.ShapedPartition(PartitionShape.MajoritiesRing), Ms(1000)),
            "{ id: r1, at: 1s, for: 1s, partition: { shape: majorities_ring } }"
        },
    };

    [Theory]
    [MemberData(nameof(FormattedFaults))]
    public void Planned_fault_is_formatted_in_scenario_syntax(PlannedFault fault, string line) =>
        Assert.Equal(line, fault.ToScenarioLine());

    public static TheoryData<PlannedFault, string> InvalidFaults => new()
    {
        { CreatePauseFault(new NodeSelector.One(new NodeId("Z"))), "node 'Z'" },
        { CreatePauseFault(new NodeSelector.Rack("north")), "rack 'north'" },
        { CreatePauseFault(new NodeSelector.Replica(CartKey, 4)), "between 1 and 3" },
        { CreatePauseFault(new NodeSelector.Coordinator("w1")), "no step 'w1'" },
        { CreatePauseFault(new NodeSelector.OfEvent()), "'event.node'" },
        { CreatePauseFault(new NodeSelector.AllExcept([new NodeSelector.Random(0)])), "random(0)" },
        { CreatePauseFault(NodeSelector.Named(A)) with { For = TimeSpan.Zero }, "('for') must be greater than zero" },
        { CreatePauseFault(NodeSelector.Named(A)) with { Start = new FaultStart.On(new EventFilter("hint.lost")) }, "event 'hint.lost'" },
        { CreatePauseFault(NodeSelector.Named(A)) with { Start = new FaultStart.Every(Latency.Constant(TimeSpan.Zero), AtMs(1), AtMs(2)) }, "('every') must be greater than zero" },
        { new PlannedFault("f", FaultAt(1), new PlannedAction.BitFlip(NodeSelector.Named(A)), Ms(1)), "Remove 'for'" },
        { new PlannedFault("f", FaultAt(1), new PlannedAction.ShapedPartition(PartitionShape.SwizzleClog)), "Add 'for'" },
        { new PlannedFault("f", FaultAt(1), new PlannedAction.ShapedPartition(PartitionShape.Halves, NodeSelector.Named(A))), "isolate and bridge" },
        { new PlannedFault("f", FaultAt(1), new PlannedAction.Partition([NodeSelector.Named(A)])), "at least two groups" },
        { new PlannedFault("", FaultAt(1), new PlannedAction.Pause(NodeSelector.Named(A))), "faults: A fault ID" },
    };

    [Theory]
    [MemberData(nameof(InvalidFaults))]
    public void Rejects_an_invalid_planned_fault_with_a_descriptive_message(PlannedFault fault, string part) =>
        Assert.Contains(part, Assert.Throws<ArgumentException>(() => StartRun(CreateFaultScenario(fault))).Message, StringComparison.Ordinal);

    private static PlannedFault CreatePauseFault(NodeSelector selector) =>
        new("f", FaultAt(10), new PlannedAction.Pause(selector), Ms(5));

    private static ImmutableArray<NodeId> ResolveSelector(NodeSelector selector)
    {
        var west = FiveNodeScenario.Members.Select(member => member.Id.Value is "B" or "D" ? member with { Rack = "west" } : member);
        using var run =
            StartRun(
                CreateFaultScenario(CreatePauseFault(selector)) with
                {
                    Members =
                        selector is NodeSelector.Rack or NodeSelector.AllExcept
                    ? [.. west]
                    : FiveNodeScenario.Members
                });
        run.RunFor(12);
        return [.. run.GetEvents<WorldEvent.NodePaused>().Select(paused => paused.Node)];
    }

    private static NodeId FindNonReplica()
    {
        using var run = StartRun(FiveNodeScenario);
        return run.Nodes.First(node => !run.GetCartReplicas().Contains(node));
    }

    private static string[] GetSortedNames(ImmutableArray<NodeId> nodes) =>
        [.. nodes.Select(node => node.Value).Order(StringComparer.Ordinal)];

    private static (NodeId Sender, NodeId Receiver)[] GetCutLinks(SimulationRun run) =>
        [.. run.GetEvents<WorldEvent.FaultInjected>()
            .SelectMany(fault => fault.Barriers)
            .SelectMany(barrier => barrier.Senders.SelectMany(sender => barrier.Receivers.Select(receiver => (sender, receiver))))
            .Distinct()];
}
