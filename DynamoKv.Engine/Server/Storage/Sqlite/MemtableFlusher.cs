namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Flushes the frozen memtable in key order, then truncates the corresponding part of the commit log.
/// Progress takes effect at <see cref="Commit"/>.
/// </summary>
/// <remarks>
/// The log is truncated only from the front, and only after the affected keys are flushed. Replay therefore yields the
/// same rows after a crash at any point.
/// <para>
/// Deletes add few bytes to a memtable but can free many. When a flush would free much space, it therefore starts early
/// and runs faster. If the log is a large part of the store, and its rows are not tiny, such a flush follows the order
/// of the log instead, so that the table can reuse the log's pages at once.
/// </para>
/// </remarks>
internal sealed class MemtableFlusher(
    FlushedRowWriter table, SqliteCommitLog log, Memtables memtables, SqliteStoreOptions options,
    Func<StoreCounts> getCounts)
{
    // Flushing and log truncation must finish before the active memtable reaches these fill ratios.
    private const double FlushDeadlineFillRatio = 0.8, TrimDeadlineFillRatio = 0.95;

    // Truncating this many log rows costs about as much as flushing one row.
    private const int TrimmedRowsPerFlushedRow = 10;

    // Bounds a flush step when most keys are skipped or bypass the change buffer.
    private const int MaxKeysPerBlock = 512;

    // A flush is due when it would free this share of the stored data, and at least this many bytes.
    private const int StoreToFreedRatio = 16, MinFreedBytes = 4 << 20;

    // While a flush is due, each logged row pays for flushing this many.
    private const int FlushedRowsPerLoggedRow = 4;

    // In the order of the log, each row writes a whole page of the table, which is too costly for smaller rows.
    private const int MinLogOrderRowBytes = 512;

    private (long Rows, long Bytes) _sinceCommit;
    private FlushProgress _progress, _committedProgress;
    private SortedKeyMerger? _remainingKeys;

    private readonly record struct FlushProgress(int FlushedKeys, RowKey LastKey, long TrimmedTo);

    private double ActiveFillRatio => Math.Min(
        Math.Max(
            (double)memtables.Active.LogRowCount / options.FoldAfterRows,
            (double)memtables.Active.WrittenBytes / options.FoldAfterBytes),
        memtables.Active.WrittenBytes / (1.0 + Math.Min(options.MaxMemtableBytes, getCounts().EstimatedBytes)));

    private long MaxMemtableBytes =>
        Math.Max(options.FoldAfterBytes, Math.Min(options.MaxMemtableBytes, getCounts().EstimatedBytes));

    private long MaxFreedBytes =>
        Math.Min(MaxMemtableBytes, Math.Max(MinFreedBytes, getCounts().EstimatedBytes / StoreToFreedRatio));

    /// <summary>True if the logged rows keep too much space of the rows that they replaced in use.</summary>
    public bool IsHoldingSpace => memtables.FreedBytes > MaxFreedBytes;

    /// <summary>How much the commit log can still grow before it is truncated.</summary>
    public long RemainingLogBytes => Math.Max(0, (2 * MaxMemtableBytes) - memtables.WrittenBytes);

    /// <summary>True if repeated crashes left more unflushed rows than the limits allow.</summary>
    public bool IsOverfull => memtables.Frozen is null && ActiveFillRatio > 2;

    /// <summary>Counts a row that was added to the active memtable.</summary>
    public void RecordWrite(RowWeight before, RowWeight after)
    {
        var freed = default(StoreCounts).Replace(after, before).EstimatedBytes;
        memtables.Active.RecordFreedBytes(freed);
        _sinceCommit = (_sinceCommit.Rows + 1, _sinceCommit.Bytes + Math.Max(before.Bytes, after.Bytes));
    }

    /// <summary>Flushes part of the frozen memtable, in proportion to how much the active memtable has grown.</summary>
    /// <remarks>
    /// If most rows are being overwritten, flushing is delayed so that fewer rows need to be written.
    /// </remarks>
    public void FlushIncrementally()
    {
        if (memtables.Frozen is not { } frozen)
        {
            return;
        }

        if (IsHoldingSpace)
        {
            // The second term finishes the flush before the active memtable has added or freed half of its limit.
            var limit = (FlushedRowsPerLoggedRow * _sinceCommit.Rows)
                + (long)Math.Ceiling(frozen.LogRowCount * 2.0 * _sinceCommit.Bytes / MaxMemtableBytes);
            if (frozen.WrittenBytes < frozen.LogRowCount * MinLogOrderRowBytes)
            {
                FlushChunk(limit);
            }
            else
            {
                FlushChunkInPlace(limit);
            }

            return;
        }

        var fill = ActiveFillRatio;
        var deferrableFraction = Math.Clamp((1 - (fill / FlushDeadlineFillRatio)) / frozen.LiveFraction, 0, 1);
        FlushUpTo(frozen, (long)Math.Ceiling(frozen.Keys.Count * (1 - deferrableFraction)));
        if (fill > FlushDeadlineFillRatio && _progress.FlushedKeys == frozen.Keys.Count)
        {
            TrimLogTo(frozen, frozen.StartId + (long)Math.Ceiling(frozen.LogRowCount * Math.Min(1, (fill - FlushDeadlineFillRatio) / (TrimDeadlineFillRatio - FlushDeadlineFillRatio))));
        }
    }

    /// <summary>Flushes about the given number of rows, regardless of the write rate.</summary>
    public void FlushChunk(long limit)
    {
        if (FreezeIfNeeded() is not { } frozen)
        {
            return;
        }

        FlushUpTo(frozen, _progress.FlushedKeys + limit);
        if (_progress.FlushedKeys == frozen.Keys.Count)
        {
            TrimLogTo(frozen, _progress.TrimmedTo + (limit * TrimmedRowsPerFlushedRow));
        }
    }

    /// <summary>Like <see cref="FlushChunk"/>, but needs little temporary space.</summary>
    public void FlushChunkInPlace(long limit)
    {
        if (FreezeIfNeeded() is { } frozen && frozen.WrittenBytes > MaxFreedBytes && table.IsStoreSmall
            && _progress.FlushedKeys < frozen.Keys.Count)
        {
            FlushInLogOrder(frozen, Math.Min(frozen.LastId, _progress.TrimmedTo + limit));
        }
        else
        {
            FlushChunk(limit);
        }
    }

    public void Commit()
    {
        _sinceCommit = default;
        _committedProgress = _progress;
        if (memtables.Frozen is { } frozen && _progress.TrimmedTo >= frozen.LastId)
        {
            memtables.ReleaseFrozen();
        }

        if (memtables.Frozen is null && (ActiveFillRatio >= 1 || IsHoldingSpace))
        {
            Freeze();
        }
    }

    /// <summary>Defers the remaining rows after a row fails to flush.</summary>
    public void Postpone() =>
        _remainingKeys = memtables.Frozen is { } frozen ? GetKeysAfter(frozen, _progress.LastKey) : null;

    public void Rollback()
    {
        table.Rollback();
        _sinceCommit = default;
        _progress = _committedProgress;
        Postpone();
    }

    private Memtable? FreezeIfNeeded()
    {
        if (memtables.Frozen is null && memtables.Active.LogRowCount > 0)
        {
            Freeze();
        }

        return memtables.Frozen;
    }

    private void Freeze()
    {
        var frozen = memtables.Freeze();
        _progress = _committedProgress = new FlushProgress(0, default, frozen.StartId);
        _remainingKeys = GetKeysAfter(frozen, default);
    }

    private void FlushUpTo(Memtable frozen, long target)
    {
        if (_progress.FlushedKeys == 0 && target > 0)
        {
            foreach (var id in frozen.UnreadableKeyRowIds)
            {
                log.CopyRowTo(table, id);
            }
        }

        var flushedBefore = _progress.FlushedKeys;
        while (_progress.FlushedKeys < target && _remainingKeys!.TryPeek(out _))
        {
            FlushBlock(frozen, _remainingKeys);
        }

        table.MergeChanges(_progress.FlushedKeys - flushedBefore);
    }

    // Flushes one key, and if that key starts a block of the change buffer, the other keys of that block.
    private void FlushBlock(Memtable frozen, SortedKeyMerger keys)
    {
        var (block, count, last) = (table.Block, 0, _progress.LastKey);
        block.Clear();
        while (keys.TryGetNext(out var key))
        {
            FlushRow(frozen, key);
            (count, last) = (count + 1, key);
            if (block.IsEmpty || count == MaxKeysPerBlock || !keys.TryPeek(out var next) || !block.Accepts(next.Bytes))
            {
                break;
            }
        }

        block.Write();
        _progress = _progress with { FlushedKeys = _progress.FlushedKeys + count, LastKey = last };
    }

    // Skip keys that were rewritten in the active memtable. Their newer rows will be flushed later.
    private void FlushRow(Memtable frozen, RowKey key)
    {
        if (memtables.Active.TryGet(key, out _) || !frozen.TryGet(key, out var row))
        {
            return;
        }

        if (row.IsCorrupt)
        {
            log.CopyRowTo(table, row.Id);
        }
        else
        {
            table.Add(RawRow.Create(key.Bytes, row.Bytes.Span, row.Weight));
        }
    }

    private void FlushInLogOrder(Memtable frozen, long lastId)
    {
        while (_progress.TrimmedTo < lastId)
        {
            TrimLogTo(frozen, log.CopyNextRecordTo(table, _progress.TrimmedTo, lastId, IsNeeded));
        }

        // A row with an unreadable key is kept, so that the corruption stays detectable.
        bool IsNeeded(long id, RowKey? readKey) => readKey is not { } key
            || (key.CompareTo(_progress.LastKey) > 0 && memtables.TryGet(key, out var newest) && newest.Id == id);
    }

    private void TrimLogTo(Memtable frozen, long target)
    {
        target = Math.Min(target, frozen.LastId);
        if (target <= _progress.TrimmedTo)
        {
            return;
        }

        log.TrimTo(target);
        _progress = _progress with { TrimmedTo = target };
    }

    private static SortedKeyMerger GetKeysAfter(Memtable frozen, RowKey after)
    {
        var keys = new SortedKeyMerger(after);
        frozen.Keys.AddRunsTo(keys);
        return keys;
    }
}
