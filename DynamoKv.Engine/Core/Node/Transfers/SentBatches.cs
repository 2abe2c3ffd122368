using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks the batches that a source has sent ahead of its target's requests (docs/adr/0076).</summary>
/// <remarks>
/// A request for the rows after a batch acknowledges that batch and all earlier ones. Any other request moves the
/// source to the target's cursor, once the batches in flight count as lost. The target repeats its request until then,
/// so the source needs no timer.
/// </remarks>
/// <param name="isLastAcknowledged">
/// False for a replica that replaces the source, because the target reports the end only when all of them are done.
/// </param>
internal sealed class SentBatches(RecoveryWindow window, bool isLastAcknowledged)
{
    private readonly List<(Key? Next, bool IsLast, SentCopy Copy)> _inFlight = [];
    private bool _awaitsRequest;

    /// <summary>The window, which other transfers to the same target may share.</summary>
    public RecoveryWindow Window => window;

    /// <summary>The key after which the next batch starts, or null at the beginning.</summary>
    public Key? Cursor { get; private set; }

    // After a timeout, only the target's request shows where to continue.
    public bool HasCapacity(int maxMessages) =>
        !_awaitsRequest && window.HasCapacity(maxMessages) && (_inFlight is [] || window.IsInFlight(_inFlight[0].Copy));

    /// <summary>Applies a request. Returns false if it is presumably a duplicate, or was overtaken.</summary>
    public bool TryAccept(Key? after)
    {
        var acknowledged = _inFlight.FindIndex(batch => batch.Next == after && !batch.IsLast) + 1;
        if (acknowledged > 0)
        {
            Acknowledge(acknowledged);
            return true;
        }

        // The lost batches may belong to another transfer, whose target no longer requests them.
        if (window.MessagesInFlight > 0 && window.GetTimeLeft() == TimeSpan.Zero)
        {
            window.RecordTimeout();
        }
        else if (_inFlight.Exists(batch => window.IsInFlight(batch.Copy)))
        {
            return false;
        }

        _inFlight.Clear();
        (Cursor, _awaitsRequest) = (after, false);
        return true;
    }

    /// <summary>Records that the target needs no more rows.</summary>
    public void AcknowledgeAll() => Acknowledge(_inFlight.Count);

    /// <summary>Records a batch. After the last one, or one without progress, the source awaits a request.</summary>
    public void RecordBatch(FilteredRowPage page, long bytes)
    {
        _awaitsRequest = page.IsLast || page.ResumeAfter == Cursor;
        if (page.ResumeAfter != Cursor && (isLastAcknowledged || !page.IsLast))
        {
            Cursor = page.ResumeAfter;
            _inFlight.Add((Cursor, page.IsLast, window.RecordSent(bytes)));
        }
    }

    private void Acknowledge(int count)
    {
        for (var index = 0; index < count; index++)
        {
            window.RecordResponse(_inFlight[index].Copy);
        }

        _inFlight.RemoveRange(0, count);
    }
}
