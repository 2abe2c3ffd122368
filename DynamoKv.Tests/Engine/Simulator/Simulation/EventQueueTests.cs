// Tests the ordering guarantees of the simulator's event queue.
using CsCheck;
using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Tests.Simulation;

public sealed class EventQueueTests
{
    [Fact]
    public void Simultaneous_events_are_ordered_by_priority_class()
    {
        var queue = new EventQueue();
        foreach (var one in Enum.GetValues<EventClass>().Reverse())
        {
            queue.Enqueue(new ScheduledEvent(5, one));
        }

        Assert.Equal(Enum.GetValues<EventClass>(), TakeAll(queue).Select(one => one.Class));
    }

    [Fact]
    public void Events_with_the_same_time_and_class_are_dequeued_in_fifo_order()
    {
        var queue = new EventQueue();
        for (var number = 0; number < 1000; number++)
        {
            queue.Enqueue(new ScheduledEvent(5, EventClass.Delivery, Number: number));
        }

        Assert.Equal(Enumerable.Range(0, 1000).Select(number => (long)number), TakeAll(queue).Select(one => one.Number));
    }

    [Fact]
    public void Dequeue_order_matches_a_stable_sort_by_time_and_class() =>
        Gen.Select(Gen.Long[0, 20], Gen.Int[0, 6]).Array[0, 600].ForAll(events =>
        {
            var queue = new EventQueue();
            var all = events.Select((one, index) => new ScheduledEvent(one.Item1, (EventClass)one.Item2, Number: index)).ToArray();
            foreach (var one in all)
            {
                queue.Enqueue(one);
            }

            return TakeAll(queue).SequenceEqual(all.OrderBy(one => one.Time).ThenBy(one => one.Class).ThenBy(one => one.Number));
        });

    [Fact]
    public void Interleaving_enqueues_and_dequeues_preserves_time_order() =>
        Gen.Long[0, 50].Array[1, 200].ForAll(delays =>
        {
            var queue = new EventQueue();
            var last = 0L;
            foreach (var delay in delays)
            {
                queue.Enqueue(new ScheduledEvent(last + delay, EventClass.Timer));
                queue.Enqueue(new ScheduledEvent(last + (delay / 2), EventClass.Timer));
                Assert.True(queue.TryDequeue(out var taken));
                Assert.True(taken.Time >= last);
                last = taken.Time;
            }
        });

    /// <summary>The queue stores events in FIFO buffers or in a heap. Lookup and removal must work for both.</summary>
    [Fact]
    public void Removing_queued_events_preserves_the_order_of_the_remaining_events() =>
        Gen.Select(Gen.Long[0, 40], Gen.Bool).Array[1, 300].ForAll(events =>
        {
            var queue = new EventQueue();
            var all = events.Select((one, index) => new ScheduledEvent(one.Item1, EventClass.Delivery, Number: index)).ToArray();
            foreach (var one in all)
            {
                queue.Enqueue(one);
            }

            foreach (var one in all.Where(one => events[one.Number].Item2))
            {
                Assert.True(queue.TryFind(one.Class, one.Number, out var found));
                Assert.True(queue.TryRemove(one.Class, one.Number, out var removed));
                Assert.Equal((one, one), (found, removed));
                Assert.False(queue.TryFind(one.Class, one.Number, out _));
            }

            var remaining = all.Where(one => !events[one.Number].Item2).OrderBy(one => one.Time).ThenBy(one => one.Number).ToArray();
            Assert.Equal((remaining.Length, remaining.FirstOrDefault().Time), (queue.Count, remaining.Length == 0 ? 0 : queue.NextTime));
            Assert.Equal(remaining, TakeAll(queue));
        });

    [Fact]
    public void Ring_buffer_preserves_order_when_it_is_resized()
    {
        var (queue, expected) = (new EventQueue(), new List<ScheduledEvent>());
        for (var number = 1; number <= 500; number++)
        {
            expected.Add(new ScheduledEvent(number, EventClass.Delivery, Number: number));
            queue.Enqueue(expected[^1]);
            if (number % 3 == 0)
            {
                var removed = expected[number % 2 == 0 ? 0 : expected.Count / 2];
                Assert.True(queue.TryRemove(removed.Class, removed.Number, out _) && expected.Remove(removed));
            }
        }

        Assert.Equal(expected, TakeAll(queue));
    }

    private static List<ScheduledEvent> TakeAll(EventQueue queue)
    {
        var taken = new List<ScheduledEvent>();
        while (queue.TryDequeue(out var next))
        {
            taken.Add(next);
        }

        return taken;
    }
}
