using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Sockets;

namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>
/// The event loop's bounded input queue: a ring buffer with many writers and one reader, which dequeues in batches. The
/// queue starts closed.
/// </summary>
/// <param name="maxBytes">The limit on unread frame bytes. A single frame may exceed the limit.</param>
internal sealed class InputQueue(int maxWork, int maxMessages, long maxBytes, TimeProvider time)
{
    private readonly Lock _gate = new();
    private QueuedInput[] _ringBuffer = new QueuedInput[Math.Min(1_024, maxWork + maxMessages)];
    private int _headIndex, _usedSlots, _messageCount, _workItemCount;
    private long _frameBytes;
    private bool _isOpen, _isWakeRequested;
    private SocketPoller? _reader;

    public int Count => Volatile.Read(ref _messageCount) + Volatile.Read(ref _workItemCount);

    public bool HasFrames => Volatile.Read(ref _frameBytes) > 0;

    public bool IsReaderAsleep => _reader is { IsArmed: true };

    /// <summary>The arrival timestamp of the oldest input, or null if the queue is empty.</summary>
    public long? OldestArrivalTimestamp
    {
        get
        {
            lock (_gate)
            {
                return _usedSlots > 0 ? _ringBuffer[_headIndex].ArrivalTimestamp : null;
            }
        }
    }

    public void Open()
    {
        lock (_gate)
        {
            _isOpen = true;
        }
    }

    /// <summary>Closes the queue, drops queued messages and returns the pending work items.</summary>
    public List<IHostWorkItem> Close()
    {
        lock (_gate)
        {
            _isOpen = false;
            var pending = new List<IHostWorkItem>();
            while (_usedSlots > 0)
            {
                if (DequeueOne().Work is { } work)
                {
                    pending.Add(work);
                }
            }

            return pending;
        }
    }

    /// <summary>Enqueues a message. Returns false if the queue is full or closed.</summary>
    public bool TryAdd(NodeId sender, Message message) => TryAdd(new QueuedInput(sender, message, null, null));

    /// <summary>Enqueues all messages of a frame. Returns false if they do not fit or the queue is closed.</summary>
    public bool TryAdd(NodeId sender, IReceivedMessages frame) => TryAdd(new QueuedInput(sender, null, frame, null));

    /// <summary>Enqueues a work item. Returns false if the queue is full or closed.</summary>
    public bool TryAdd(IHostWorkItem work) => TryAdd(new QueuedInput(default, null, null, work));

    /// <summary>Enqueues as many requests as fit and returns the number accepted.</summary>
    public int Add(ReadOnlySpan<DirectRequest> requests)
    {
        var added = 0;
        lock (_gate)
        {
            var at = time.GetTimestamp();
            for (; added < requests.Length && _isOpen && _workItemCount < maxWork; added++)
            {
                Add(new QueuedInput(default, null, null, requests[added]) { ArrivalTimestamp = at });
            }
        }

        _reader?.Wake();
        return added;
    }

    /// <summary>
    /// Dequeues inputs in order until their total weight reaches the span's length, and returns their count. A frame is
    /// never split, so a single frame may exceed the limit.
    /// </summary>
    public int DequeueBatch(Span<QueuedInput> destination)
    {
        lock (_gate)
        {
            var (taken, remainingWeight) = (0, destination.Length);
            while (_usedSlots > 0 && (remainingWeight >= _ringBuffer[_headIndex].Weight || (remainingWeight > 0 && remainingWeight == destination.Length)))
            {
                destination[taken] = DequeueOne();
                remainingWeight -= destination[taken++].Weight;
            }

            return taken;
        }
    }

    /// <summary>
    /// Returns true if the reader may sleep in its poller, which the next input or <see cref="WakeReader"/> then wakes.
    /// </summary>
    public bool TryBeginSleep(SocketPoller reader)
    {
        lock (_gate)
        {
            var isIdle = _usedSlots == 0 && !_isWakeRequested;
            (_reader, _isWakeRequested) = (reader, false);
            if (isIdle)
            {
                reader.Arm();
            }

            return isIdle;
        }
    }

    /// <summary>Wakes the reader. If the reader is already awake, it skips its next sleep.</summary>
    public void WakeReader()
    {
        lock (_gate)
        {
            _isWakeRequested = true;
        }

        _reader?.Wake();
    }

    private bool TryAdd(in QueuedInput input)
    {
        lock (_gate)
        {
            if (!_isOpen || !HasCapacityFor(input))
            {
                return false;
            }

            Add(input with { ArrivalTimestamp = time.GetTimestamp() });
        }

        _reader?.Wake();
        return true;
    }

    private bool HasCapacityFor(in QueuedInput input) => input.Work is not null ? _workItemCount < maxWork
        : _messageCount + input.InputCount <= maxMessages && (input.Frame is null || _frameBytes == 0 || _frameBytes + input.Frame.Bytes <= maxBytes);

    private void Add(in QueuedInput input)
    {
        if (_usedSlots == _ringBuffer.Length)
        {
            Grow();
        }

        var end = _headIndex + _usedSlots;
        _ringBuffer[end < _ringBuffer.Length ? end : end - _ringBuffer.Length] = input;
        _usedSlots++;
        _messageCount += input.MessageCount;
        _frameBytes += input.Frame?.Bytes ?? 0;
        _workItemCount += input.Work is null ? 0 : 1;
    }

    private QueuedInput DequeueOne()
    {
        var first = _ringBuffer[_headIndex];
        _ringBuffer[_headIndex] = default;
        _headIndex = _headIndex + 1 == _ringBuffer.Length ? 0 : _headIndex + 1;
        _usedSlots--;
        _messageCount -= first.MessageCount;
        _frameBytes -= first.Frame?.Bytes ?? 0;
        _workItemCount -= first.Work is null ? 0 : 1;
        first.Frame?.LeaveQueue();
        return first;
    }

    private void Grow()
    {
        var larger = new QueuedInput[Math.Min(_ringBuffer.Length * 2, maxWork + maxMessages)];
        for (var index = 0; index < _usedSlots; index++)
        {
            larger[index] = _ringBuffer[(_headIndex + index) % _ringBuffer.Length];
        }

        (_ringBuffer, _headIndex) = (larger, 0);
    }
}
