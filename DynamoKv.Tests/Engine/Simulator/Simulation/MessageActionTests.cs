// Tests manually delivering, dropping, delaying and duplicating individual messages.
using DynamoKv.Engine.Simulation.Events;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class MessageActionTests
{
    [Fact]
    public void Dropped_write_never_reaches_its_replica()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        run.Apply(new DropMessageAction(copy.Number));
        run.RunFor(5);

        Assert.DoesNotContain(run.GetEvents<WorldEvent.MessageDelivered>(), delivered => delivered.Number == copy.Number);
        Assert.Equal(DropReason.ByHand, run.GetEvents<WorldEvent.MessageDropped>().Single().Reason);
        Assert.Empty(run.GetCartValues(copy.Receiver));
    }

    [Fact]
    public void Delaying_a_message_postpones_its_delivery_by_the_given_time()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        run.Apply(new DelayMessageAction(copy.Number, Ms(40)));
        run.RunFor(30);
        Assert.Empty(run.GetCartValues(copy.Receiver));
        run.RunFor(30);

        Assert.Equal(["milk"], run.GetCartValues(copy.Receiver));
        var delivered = run.Log.Single(entry => entry.What is WorldEvent.MessageDelivered one && one.Number == copy.Number);
        Assert.Equal(copy.ArrivesAt + Ms(40), delivered.At);
    }

    [Fact]
    public void Manually_delivered_message_arrives_immediately_and_only_once()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        var now = run.Now;
        run.Apply(new DeliverMessageAction(copy.Number));

        Assert.Equal(now, run.Log.Single(entry => entry.What is WorldEvent.MessageDelivered one && one.Number == copy.Number).At);
        run.RunFor(20);
        Assert.Single(run.GetEvents<WorldEvent.MessageDelivered>(), delivered => delivered.Number == copy.Number);
    }

    [Fact]
    public void Manually_delivered_message_is_still_dropped_by_a_partition()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        run.Apply(new CutAction("cut", copy.Sender, [copy.Receiver]));
        run.Apply(new DeliverMessageAction(copy.Number));

        Assert.Equal(DropReason.Partition, run.GetEvents<WorldEvent.MessageDropped>().Single().Reason);
    }

    [Fact]
    public void Duplicated_write_arrives_twice_but_is_stored_once()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        run.Apply(new DuplicateMessageAction(copy.Number));
        run.RunFor(30);

        var second = run.GetEvents<WorldEvent.MessageDuplicated>().Single();
        Assert.Equal(copy.Number, second.Number);
        Assert.Equal(
            [copy.Number, second.CopyNumber],
            run.GetEvents<WorldEvent.MessageDelivered>().Select(delivered => delivered.Number).Where(number => number == copy.Number || number == second.CopyNumber));
        Assert.Equal(["milk"], run.GetCartValues(copy.Receiver));
    }

    [Fact]
    public void Rejects_invalid_message_actions()
    {
        using var run = StartRun(FiveNodeScenario);
        var copy = SendFirstReplicaPut(run);
        Assert.Contains("not in flight", run.Validate(new DropMessageAction(9_999)), StringComparison.Ordinal);
        Assert.Contains("greater than zero", run.Validate(new DelayMessageAction(copy.Number, TimeSpan.Zero)), StringComparison.Ordinal);
        run.RunFor(20);
        Assert.Contains("not in flight", Assert.Throws<ArgumentException>(() => run.Apply(new DeliverMessageAction(copy.Number))).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Replay_repeats_manual_message_actions()
    {
        using var run = StartRun(FiveNodeScenario);
        run.Apply(new DelayMessageAction(SendFirstReplicaPut(run).Number, Ms(30)));
        run.PutCart(run.Nodes[1], "tea");
        var inFlight = run.GetEvents<WorldEvent.MessageSent>().Last(sent => sent.ArrivesAt is not null);
        run.Apply(new DuplicateMessageAction(inFlight.Number));
        run.Apply(new DropMessageAction(inFlight.Number));
        run.RunFor(200);

        using var replay = SimulationRun.Replay(run.Scenario, run.Interventions, run.Steps, new MemoryStoreFactory());
        Assert.Equal(run.LogHash(), replay.LogHash());
        Assert.Equal(
            ["delay_message", "put", "duplicate_message", "drop_message"],
            run.Interventions.Skip(1).Select(done => done.Action.ToScenarioLine().Split(':')[0]));
    }

    [Fact]
    public void Removing_one_queued_event_preserves_the_order_of_the_others()
    {
        var random = new DeterministicRandom(5);
        for (var round = 0; round < 200; round++)
        {
            var queue = new EventQueue();
            var events = Enumerable.Range(0, 60).Select(number => new ScheduledEvent(random.NextInt32(12), EventClass.Delivery, Number: number)).ToArray();
            Array.ForEach(events, one => queue.Enqueue(one));
            var removed = random.NextInt32(60);
            Assert.True(queue.TryRemove(EventClass.Delivery, removed, out var taken));
            Assert.Equal(removed, taken.Number);
            Assert.False(queue.TryFind(EventClass.Delivery, removed, out _));

            var order = new List<long>();
            while (queue.TryDequeue(out var next))
            {
                order.Add(next.Number);
            }

            Assert.Equal(events.Where(one => one.Number != removed).OrderBy(one => one.Time).Select(one => one.Number), order);
        }
    }

    /// <summary>Writes the cart key through its first replica and returns the first replication message.</summary>
    private static WorldEvent.MessageSent SendFirstReplicaPut(SimulationRun run)
    {
        run.RunFor(5);
        run.PutCart(run.GetCartReplicas()[0]);
        while (!run.GetEvents<WorldEvent.MessageSent>().Any(sent => sent.Message is Message.ReplicaPut))
        {
            run.Step();
        }

        return run.GetEvents<WorldEvent.MessageSent>().First(sent => sent.Message is Message.ReplicaPut);
    }
}
