namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// Remembers when each undelivered batch of messages was queued for a peer. A connection delivers batches in order, so
/// the number that it has delivered identifies them. Thread-safe.
/// </summary>
internal sealed class LinkBacklog(TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Queue<long> _queuedAt = new();
    private long _deliveredCount;

    /// <summary>The age of the oldest undelivered message, or zero if there is none.</summary>
    public TimeSpan Delay
    {
        get
        {
            lock (_gate)
            {
                return _queuedAt.TryPeek(out var oldest) ? time.GetElapsedTime(oldest) : TimeSpan.Zero;
            }
        }
    }

    /// <summary>Records that a batch has received its first message.</summary>
    public void Add()
    {
        lock (_gate)
        {
            _queuedAt.Enqueue(time.GetTimestamp());
        }
    }

    /// <summary>Records how many batches the current connection has delivered in total.</summary>
    public void Acknowledge(long total)
    {
        lock (_gate)
        {
            while (_deliveredCount < total && _queuedAt.TryDequeue(out _))
            {
                _deliveredCount++;
            }
        }
    }

    /// <summary>Forgets every batch. Call it only after the connection is closed and the queue is discarded.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _queuedAt.Clear();
            _deliveredCount = 0;
        }
    }
}
