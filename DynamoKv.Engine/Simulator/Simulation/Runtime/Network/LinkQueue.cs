namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>The messages that one node sends to another, which depart in order as the bandwidth allows.</summary>
/// <remarks>
/// A link reserves at most one slice of bytes at a time, so the links of a node take turns and share its rate. A
/// message that fits into the current slice never enters the backlog, and costs no event of its own.
/// </remarks>
internal sealed class LinkQueue(int sender, int receiver, SharedBandwidth outgoing, SharedBandwidth incoming)
{
    private const double SlicesPerSecond = 1_000;
    private const double MinSliceBytes = 1_500; // One Ethernet packet.

    private Queue<QueuedMessage> _backlog = new();
    private long _backlogBytes;
    private long _reservedHeadBytes;
    private long _sliceBytes;
    private Instant _sliceSentAt; // When the oldest message of the slice was sent.

    public int Sender => sender;

    public int Receiver => receiver;

    /// <summary>The limit of this link alone.</summary>
    public SharedBandwidth Own { get; } = new();

    /// <summary>The time at which the last reserved byte leaves.</summary>
    public Instant SliceEnd { get; private set; }

    public int Count => _backlog.Count;

    /// <summary>True if an event will continue the backlog.</summary>
    public bool IsScheduled { get; set; }

    /// <summary>The time since which a cut or a pause has held the backlog, or null if it is moving.</summary>
    public Instant? StalledSince { get; set; }

    private double BytesPerSecond =>
        Math.Min(Own.BytesPerSecond, Math.Min(outgoing.BytesPerSecond, incoming.BytesPerSecond));

    /// <summary>Returns the age of the oldest message that has not departed, or zero.</summary>
    public TimeSpan GetDelay(Instant now) =>
        now < SliceEnd ? now - _sliceSentAt : _backlog.TryPeek(out var head) ? now - head.SentAt : TimeSpan.Zero;

    /// <summary>Returns the departure of a message that needs no place in the backlog, and otherwise null.</summary>
    public Instant? TrySend(long bytes, Instant now) =>
        _backlog.Count == 0 && bytes <= GetRoom(now) ? Reserve(bytes, now, now) : null;

    public bool HasRoomFor(long bytes) => _backlog.Count == 0
        || (_backlog.Count < SendQueueLimits.MaxMessages && _backlogBytes + bytes <= SendQueueLimits.MaxBytes);

    /// <summary>Returns when a new message would depart if this link had the present rate to itself.</summary>
    public Instant EstimateDeparture(long bytes, Instant now) => Max(now, SliceEnd)
        + TimeSpan.FromSeconds((_backlogBytes - _reservedHeadBytes + bytes) / BytesPerSecond);

    public void Enqueue(in QueuedMessage message)
    {
        _backlog.Enqueue(message);
        _backlogBytes += message.Bytes;
    }

    /// <summary>Fills the slice from the backlog. Returns the next message that ends in it, or null.</summary>
    public (QueuedMessage Message, Instant Departure)? Continue(Instant now)
    {
        if (!_backlog.TryPeek(out var head) || GetRoom(now) is not (>= 1 and var room))
        {
            return null;
        }

        var bytes = (long)Math.Min(room, head.Bytes - _reservedHeadBytes);
        var departure = Reserve(bytes, head.SentAt, now);
        _reservedHeadBytes += bytes;
        if (_reservedHeadBytes < head.Bytes)
        {
            return null;
        }

        (_reservedHeadBytes, _backlogBytes) = (0, _backlogBytes - head.Bytes);
        return (_backlog.Dequeue(), departure);
    }

    public bool Contains(long number) => _backlog.Any(message => message.Number == number);

    /// <summary>Removes the matching messages from the backlog and returns them.</summary>
    public List<QueuedMessage> Remove(Func<QueuedMessage, bool> matches)
    {
        if (_backlog.TryPeek(out var head) && matches(head))
        {
            _reservedHeadBytes = 0;
        }

        List<QueuedMessage> removed = [.. _backlog.Where(matches)];
        _backlog = new Queue<QueuedMessage>(_backlog.Where(message => !matches(message)));
        _backlogBytes -= removed.Sum(message => message.Bytes);
        return removed;
    }

    private static Instant Max(Instant left, Instant right) => left > right ? left : right;

    private double GetRoom(Instant now) =>
        Math.Max(MinSliceBytes, BytesPerSecond / SlicesPerSecond) - (now < SliceEnd ? _sliceBytes : 0);

    private Instant Reserve(long bytes, Instant sentAt, Instant now)
    {
        if (now >= SliceEnd)
        {
            (_sliceBytes, _sliceSentAt) = (0, sentAt);
        }

        _sliceBytes += bytes;
        var shared = Max(outgoing.Reserve(bytes, now), incoming.Reserve(bytes, now));
        return SliceEnd = Max(SliceEnd, Max(shared, Own.Reserve(bytes, now)));
    }
}
