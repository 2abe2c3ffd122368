namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Remembers the stored batches of a transfer that have overtaken an earlier batch.</summary>
/// <remarks>
/// Their rows are merged on arrival, because reaping relies on no row being in transit for long. The checkpoint passes
/// them only when no gap remains. A crash forgets them, and the source sends them again.
/// </remarks>
internal sealed class EarlyBatches
{
    private const int MaxCount = 16;

    private readonly List<(Message.TransferBatch Batch, int KeyCount)> _stored = []; // Without their rows.

    /// <summary>Returns true if a batch is new and starts beyond the cursor, and another one can be kept.</summary>
    public bool Accepts(Message.TransferBatch batch, Key? cursor) =>
        IsBeyond(batch, cursor) && _stored.Count < MaxCount && !_stored.Exists(one => one.Batch.After == batch.After);

    /// <summary>Records a batch whose rows have been stored.</summary>
    public void Add(Message.TransferBatch batch) => _stored.Add((batch with { Rows = [] }, batch.Rows.Length));

    /// <summary>Advances a checkpoint over the batches that follow it without a gap.</summary>
    public TransferProgress Advance(TransferProgress progress)
    {
        while (!progress.IsDone && FindBatchAfter(progress.Cursor) is var index and >= 0)
        {
            var (batch, keyCount) = _stored[index];
            _stored.RemoveAt(index);
            progress = progress.After(batch) with { KeyCount = progress.KeyCount + keyCount };
        }

        _stored.RemoveAll(one => !IsBeyond(one.Batch, progress.Cursor));
        return progress;
    }

    private static bool IsBeyond(Message.TransferBatch batch, Key? cursor) =>
        batch.After is { } start && (cursor is not { } reached || Utf8KeyOrder.Instance.Compare(start, reached) > 0);

    private int FindBatchAfter(Key? cursor) => _stored.FindIndex(one => one.Batch.After == cursor);
}
