// The queue of outgoing messages for one peer.
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// A bounded queue of serialized messages for one peer. Producers serialize while a message is still in the CPU cache,
/// and one consumer drains the queue in batches. A full queue rejects messages, so a slow peer cannot exhaust memory or
/// block senders.
/// </summary>
/// <param name="maxMessages">The limit on queued messages, excluding messages being written.</param>
/// <param name="maxBytes">The limit on queued bytes. A single message may exceed the limit.</param>
/// <param name="backlog">Records each frame as a batch, until the consumer reports its delivery.</param>
internal sealed class SendQueue(
    int maxMessages, long maxBytes, int targetFrameBytes, int maxMessageBytes, LinkBacklog backlog)
{
    private const int MaxSpareFrames = 4;

    private readonly Lock _gate = new();
    private readonly Stack<OutgoingFrame> _spareFrames = new();
    private List<OutgoingFrame> _queuedFrames = [];
    private OutgoingFrame? _currentFrame; // The last queued frame, if it can accept more messages.
    private int _count;
    private long _bytes;
    private TaskCompletionSource? _waiter;
    private bool _isWakeRequested;

    public int Count => Volatile.Read(ref _count);

    /// <summary>Enqueues a message without waking the consumer. Call <see cref="SignalConsumer"/> afterward.</summary>
    public EnqueueResult TryEnqueue(Message message)
    {
        lock (_gate)
        {
            if (_count == maxMessages)
            {
                return EnqueueResult.QueueFull;
            }

            var frame = _currentFrame ?? StartFrame();
            var start = frame.Writer.Length;
            EnvelopeCodec.Write(frame.Writer, FrameField.Envelopes, message);
            var length = frame.Writer.Length - start;
            if (length > maxMessageBytes || (_bytes + length > maxBytes && _count > 0))
            {
                frame.Writer.Truncate(start);
                return length > maxMessageBytes ? EnqueueResult.MessageTooLarge : EnqueueResult.QueueFull;
            }

            if (start > 0 && frame.Writer.Length > NodeGrpcService.MaxFrameBytes)
            {
                // The message does not fit, so start a new frame.
                frame.Writer.Truncate(start);
                frame = StartFrame();
                EnvelopeCodec.Write(frame.Writer, FrameField.Envelopes, message);
            }

            RecordEnqueued(frame, length);
            return EnqueueResult.Queued;
        }
    }

    /// <summary>Resumes the consumer if any messages are queued.</summary>
    public void SignalConsumer()
    {
        if (Count == 0)
        {
            return;
        }

        TaskCompletionSource? waiter;
        lock (_gate)
        {
            (waiter, _waiter) = (_waiter, null);
        }

        waiter?.TrySetResult();
    }

    /// <summary>Takes all queued frames in exchange for an empty list. Returns false if the queue was empty.</summary>
    public bool TryDequeueAll(ref List<OutgoingFrame> taken)
    {
        lock (_gate)
        {
            (taken, _queuedFrames) = (_queuedFrames, taken);
            (_count, _bytes, _currentFrame) = (0, 0, null);
            if (taken is [.., { MessageCount: 0 } empty])
            {
                // The last frame is empty if its only message was rejected, so recycle it.
                Recycle(taken, taken.Count - 1, empty);
            }

            return taken.Count > 0;
        }
    }

    /// <summary>Returns sent or abandoned frames to the pool.</summary>
    public void Recycle(List<OutgoingFrame> frames)
    {
        lock (_gate)
        {
            for (var index = frames.Count - 1; index >= 0; index--)
            {
                Recycle(frames, index, frames[index]);
            }
        }
    }

    /// <summary>Discards all queued messages and returns their count. No connection may be open.</summary>
    public int Clear()
    {
        lock (_gate)
        {
            var count = _count;
            _queuedFrames.Clear();
            backlog.Clear();
            (_count, _bytes, _currentFrame) = (0, 0, null);
            return count;
        }
    }

    /// <summary>Completes when a message is queued or <see cref="Wake"/> is called.</summary>
    public Task WaitAsync()
    {
        lock (_gate)
        {
            if (_count > 0 || _isWakeRequested)
            {
                _isWakeRequested = false;
                return Task.CompletedTask;
            }

            _waiter ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            return _waiter.Task;
        }
    }

    /// <summary>Wakes the consumer, even if the queue is empty.</summary>
    public void Wake()
    {
        TaskCompletionSource? waiter;
        lock (_gate)
        {
            (waiter, _waiter) = (_waiter, null);
            _isWakeRequested = waiter is null; // A consumer that is about to wait must not miss the signal.
        }

        waiter?.TrySetResult();
    }

    private OutgoingFrame StartFrame()
    {
        _currentFrame = _spareFrames.TryPop(out var spare) ? spare : new OutgoingFrame();
        _queuedFrames.Add(_currentFrame);
        return _currentFrame;
    }

    private void RecordEnqueued(OutgoingFrame frame, int length)
    {
        if (frame.MessageCount++ == 0)
        {
            backlog.Add();
        }

        _count++;
        _bytes += length;
        if (frame.Writer.Length >= targetFrameBytes)
        {
            _currentFrame = null;
        }
    }

    private void Recycle(List<OutgoingFrame> frames, int index, OutgoingFrame frame)
    {
        frames.RemoveAt(index);
        frame.Clear();
        if (_spareFrames.Count < MaxSpareFrames)
        {
            _spareFrames.Push(frame);
        }
    }
}

/// <summary>The result of adding a message to a send queue.</summary>
internal enum EnqueueResult
{
    Queued,

    QueueFull,

    MessageTooLarge,
}

/// <summary>A buffer of serialized messages that are sent together.</summary>
internal sealed class OutgoingFrame
{
    public WireWriter Writer { get; } = new();

    public int MessageCount { get; set; }

    public void Clear()
    {
        Writer.Clear();
        MessageCount = 0;
    }
}
