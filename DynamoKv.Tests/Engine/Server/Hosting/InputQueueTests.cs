// Tests the limits, batching and wake-ups of the event loop's input queue.
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Networking.Sockets;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class InputQueueTests
{
    [Fact]
    public void Batch_stops_at_its_size_limit_without_splitting_a_frame()
    {
        var queue = CreateOpenQueue(maxMessages: 100);
        queue.TryAdd(Node2, new Message.Ping());
        Assert.All([2, 9, 3, 1], count => Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(count))));
        queue.TryAdd(Node2, new Message.Ping());
        Assert.Equal(17, queue.Count);

        Assert.Equal([1, 2], TakeBatch(queue, capacity: 4));
        Assert.Equal([9], TakeBatch(queue, capacity: 4));
        Assert.Equal([3, 1], TakeBatch(queue, capacity: 4));
        Assert.Empty(TakeBatch(queue, capacity: 0));
        Assert.Equal([1], TakeBatch(queue, capacity: 4));
        Assert.Equal(0, queue.Count);
    }

    [Fact]
    public void Each_message_in_a_frame_counts_toward_the_queue_limit()
    {
        var queue = CreateOpenQueue(maxMessages: 5);

        Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(5)));
        Assert.False(queue.TryAdd(Node2, new Message.Ping()));
        Assert.False(queue.TryAdd(Node2, new FakeMessageFrame(1)));
        Assert.Equal([5], TakeBatch(queue, capacity: 10));
        Assert.False(queue.TryAdd(Node2, new FakeMessageFrame(6)));
        Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(4)));
        Assert.True(queue.TryAdd(Node2, new Message.Ping()));
        Assert.Empty(queue.Close());
        Assert.False(queue.TryAdd(Node2, new FakeMessageFrame(1)));
    }

    [Fact]
    public void Large_message_counts_as_several_inputs_in_a_batch()
    {
        var queue = CreateOpenQueue(maxMessages: 100, maxBytes: 1_000_000);
        Assert.All(Enumerable.Range(0, 3), _ => Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(1, bytes: 100 * 256))));

        Assert.Equal([1, 1], TakeBatch(queue, capacity: 250));
    }

    [Fact]
    public void Enforces_the_byte_limit_but_always_accepts_a_single_frame()
    {
        var queue = CreateOpenQueue(maxMessages: 100, maxBytes: 1_000);

        Assert.Equal([true, false], new[] { 5_000, 1 }.Select(bytes => queue.TryAdd(Node2, new FakeMessageFrame(1, bytes))));
        Assert.True(queue.TryAdd(Node2, new Message.Ping()), "A decoded message must not count against the byte limit.");
        Assert.Equal([1, 1], TakeBatch(queue, capacity: 100));
        Assert.Equal([true, true, false], new[] { 600, 400, 1 }.Select(bytes => queue.TryAdd(Node2, new FakeMessageFrame(1, bytes))));
        Assert.Equal([1, 1], TakeBatch(queue, capacity: 10));
        Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(1, 1)));
    }

    [Fact]
    public void Preserves_all_inputs_in_order_while_the_buffer_grows()
    {
        var queue = CreateOpenQueue(maxMessages: 100_000);
        var expected = new Queue<int>();
        for (var number = 1; number <= 5_000; number++)
        {
            var count = 1 + (number * 7 % 11);
            Assert.True(queue.TryAdd(Node2, new FakeMessageFrame(count)));
            expected.Enqueue(count);
            if (number % 3 == 0)
            {
                Assert.All(TakeBatch(queue, capacity: 12), taken => Assert.Equal(expected.Dequeue(), taken));
            }
        }

        while (expected.Count > 0)
        {
            Assert.All(TakeBatch(queue, capacity: 12), taken => Assert.Equal(expected.Dequeue(), taken));
        }

        Assert.Equal(0, queue.Count);
    }

    [Theory]
    [InlineData("message")]
    [InlineData("frame")]
    [InlineData("inspection")]
    public async Task An_input_wakes_a_waiting_reader(string kind)
    {
        var queue = CreateOpenQueue(maxMessages: 1_000);
        var woken = StartWaitingReader(queue);

        Assert.True(kind switch
        {
            "message" => queue.TryAdd(Node2, new Message.Ping()),
            "frame" => queue.TryAdd(Node2, new FakeMessageFrame(500)),
            _ => queue.TryAdd(new PendingInspection<int>(_ => 0)),
        });

        await WithTimeout(woken);
    }

    [Fact]
    public async Task A_wake_request_wakes_a_waiting_reader()
    {
        var queue = CreateOpenQueue(maxMessages: 1);
        var woken = StartWaitingReader(queue);

        queue.WakeReader();

        await WithTimeout(woken);
    }

    [Fact]
    public void A_wake_request_is_kept_until_the_reader_waits()
    {
        var queue = CreateOpenQueue(maxMessages: 1);

        queue.WakeReader();

        using var reader = new SocketPoller();
        Assert.Equal((false, true), (queue.TryBeginSleep(reader), queue.TryBeginSleep(reader)));
    }

    /// <summary>Puts a reader to sleep. The task completes when the reader wakes.</summary>
    private static Task StartWaitingReader(InputQueue queue)
    {
        var reader = new SocketPoller();
        Assert.True(queue.TryBeginSleep(reader));
        return Task.Run(() =>
        {
            using (reader)
            {
                reader.Poll(Timeout.InfiniteTimeSpan);
            }
        });
    }

    private static InputQueue CreateOpenQueue(int maxMessages, long maxBytes = long.MaxValue)
    {
        var queue = new InputQueue(maxWork: 10, maxMessages, maxBytes, TimeProvider.System);
        queue.Open();
        return queue;
    }

    private static int[] TakeBatch(InputQueue queue, int capacity)
    {
        var taken = new QueuedInput[capacity];
        return [.. taken.Take(queue.DequeueBatch(taken)).Select(input => input.InputCount)];
    }
}
