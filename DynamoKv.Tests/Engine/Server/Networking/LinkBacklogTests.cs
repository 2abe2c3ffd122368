using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Tests.Networking;

/// <summary>Tests the bookkeeping behind a link's delay, without a network.</summary>
public sealed class LinkBacklogTests
{
    private static readonly NodeId B = new("b");
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly ManualTimeProvider _time = new();
    private readonly LinkBacklog _backlog;

    public LinkBacklogTests() => _backlog = new LinkBacklog(_time);

    [Theory]
    [InlineData(0, 3)]
    [InlineData(2, 1)]
    [InlineData(3, 0)]
    [InlineData(long.MaxValue, 0)]
    public void Delay_is_the_age_of_the_oldest_unacknowledged_batch(long delivered, int seconds)
    {
        for (var batch = 0; batch < 3; batch++)
        {
            _backlog.Add();
            _time.Advance(Second);
        }

        _backlog.Acknowledge(delivered);
        _backlog.Acknowledge(delivered);

        Assert.Equal(seconds * Second, _backlog.Delay);
    }

    [Fact]
    public void Each_connection_counts_from_zero()
    {
        _backlog.Add();
        _backlog.Add();
        _backlog.Acknowledge(1);
        _backlog.Clear();
        _backlog.Add();
        _time.Advance(Second);

        _backlog.Acknowledge(1);

        Assert.Equal(TimeSpan.Zero, _backlog.Delay);
    }

    [Fact]
    public void Message_counts_after_it_leaves_the_queue_unless_it_was_rejected()
    {
        var queue = new SendQueue(10, 1_000, 1_000, maxMessageBytes: 8, _backlog);
        var taken = new List<OutgoingFrame>();
        var large = new Message.ReplicaPutAcknowledged(new OperationId(new NodeId("a-long-name"), 1));
        Assert.Equal(EnqueueResult.MessageTooLarge, queue.TryEnqueue(large));
        _time.Advance(Second);
        Assert.Equal(EnqueueResult.Queued, queue.TryEnqueue(new Message.Ping()));
        _time.Advance(Second);

        queue.TryDequeueAll(ref taken);
        queue.Recycle(taken);

        Assert.Equal(Second, _backlog.Delay);
    }

    [Fact]
    public void Held_message_keeps_its_age_until_its_link_delivers_it()
    {
        var held = new HeldMessages(_time, _ => _backlog.Delay);
        var release = held.Hold(B);
        _time.Advance(Second);
        Assert.Equal(Second, held.GetDelay(B));

        _backlog.Add();
        _time.Advance(Second);
        release();
        Assert.Equal(2 * Second, held.GetDelay(B));

        _time.Advance(Second);
        _backlog.Add();
        _backlog.Acknowledge(1);
        _time.Advance(Second);
        Assert.Equal(Second, held.GetDelay(B));
    }

    [Fact]
    public void Receiver_acknowledges_many_batches_at_once_and_only_after_a_pause()
    {
        var acknowledger = new BatchAcknowledger(_time);
        acknowledger.Record();
        acknowledger.Record();
        Assert.Equal(2, acknowledger.TakeDueCount());

        acknowledger.Record();
        Assert.Null(acknowledger.TakeDueCount());
        _time.Advance(Second);

        Assert.Equal(3, acknowledger.TakeDueCount());
        _time.Advance(Second);
        Assert.Null(acknowledger.TakeDueCount());
    }

    [Fact]
    public void Delayed_batch_is_acknowledged_after_its_delay_although_later_ones_keep_arriving()
    {
        var acknowledger = new BatchAcknowledger(_time);
        var reported = new List<long?>();
        for (var second = 0; second < 4; second++)
        {
            acknowledger.Postpone(2 * Second);
            acknowledger.Record();
            reported.Add(acknowledger.TakeDueCount());
            _time.Advance(Second);
        }

        Assert.Equal([null, null, null, 1], reported);
    }
}
