namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// Decides when a sender's <see cref="LinkBacklog"/> is told how many batches a connection has delivered. Not
/// thread-safe.
/// </summary>
internal sealed class BatchAcknowledger(TimeProvider time)
{
    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(50);

    private readonly long _startedAt = time.GetTimestamp();
    private long _count, _reportedCount;
    private TimeSpan _heldUntil, _nextReportAt;
    private (long Count, TimeSpan DueAt)? _pending;

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>Counts a batch that was passed to the node or dropped.</summary>
    public void Record() => _count++;

    /// <summary>Postpones the acknowledgement of the current batch, because an injected fault delays it.</summary>
    public void Postpone(TimeSpan delay)
    {
        if (delay > TimeSpan.Zero && Now + delay + MinInterval is var until && until > _heldUntil)
        {
            _heldUntil = until;
        }
    }

    /// <summary>Returns the count to report now, or null if none is due.</summary>
    public long? TakeDueCount()
    {
        if (_count == _reportedCount || Now < _nextReportAt)
        {
            return null;
        }

        var (count, dueAt) = _pending ??= (_count, _heldUntil);
        if (Now < dueAt)
        {
            return null;
        }

        (_pending, _reportedCount, _nextReportAt) = (null, count, Now + MinInterval);
        return count;
    }
}
