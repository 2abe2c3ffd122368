using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks the batches that a source has sent ahead of its target's requests (docs/adr/0076).</summary>
/// <remarks>
/// A request for the rows after a batch acknowledges that batch and all earlier ones. Any other request moves the
/// source to the target's cursor. The target needs to know nothing about the window.
/// </remarks>
internal sealed class TransferWindow
{
    private readonly List<(Key? Next, long Bytes)> _inFlight = [];
    private Instant _lastSentAt;
    private bool _awaitsRequest;

    /// <summary>The key after which the next batch starts, or null at the beginning.</summary>
    public Key? Cursor { get; private set; }

    public bool HasCapacity(CopyLimits limits) =>
        !_awaitsRequest && limits.HasCapacity(_inFlight.Count, _inFlight.Sum(batch => batch.Bytes));

    /// <summary>Applies a request. Returns false if it is presumably a duplicate, or was overtaken.</summary>
    /// <param name="transitTime">How long after the latest batch the batches in flight are not yet sent again.</param>
    public bool TryAccept(Key? after, Instant now, TimeSpan transitTime)
    {
        var acknowledged = _inFlight.FindIndex(batch => batch.Next == after) + 1;
        if (acknowledged > 0)
        {
            _inFlight.RemoveRange(0, acknowledged);
            return true;
        }

        if (_inFlight.Count > 0 && now - _lastSentAt < transitTime)
        {
            return false;
        }

        _inFlight.Clear();
        (Cursor, _awaitsRequest) = (after, false);
        return true;
    }

    /// <summary>Records a batch. After the last one, or one without progress, the source awaits a request.</summary>
    public void RecordBatch(FilteredRowPage page, long bytes, Instant now)
    {
        _lastSentAt = now;
        _awaitsRequest = page.IsLast || page.ResumeAfter == Cursor;
        if (!_awaitsRequest)
        {
            Cursor = page.ResumeAfter;
            _inFlight.Add((Cursor, bytes));
        }
    }
}
