using DynamoKv.Engine.Storage.Sqlite.Changes;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Writes flushed rows to the change buffer or directly to the main table, whichever costs less.</summary>
/// <param name="getCounts">Returns the current totals of the store.</param>
internal sealed class FlushedRowWriter(
    SqliteRowWriter table, ChangeBuffer changes, SqliteStoreOptions options, Func<StoreCounts> getCounts)
{
    // The change buffer may grow to a third of the store. A larger buffer saves writes but uses more disk space.
    private const int StoreToBufferRatio = 3;

    // For a row of this size, rewriting the blocks that hold its key costs less than writing the row twice.
    private const int MaxBufferedRowBytes = 64 << 10;

    // Merging faster than flushing lets an oversized buffer shrink, and still bounds the work in each commit.
    private const int MergeToFlushRatio = 2;

    private readonly ChangeMerger _merger = new(changes, table);
    private long _addedBytes;

    /// <summary>The block in progress. The caller must write it before the transaction ends.</summary>
    public ChangeBlockBuilder Block { get; } = new(changes);

    public bool HasChanges => changes.Index.Bytes > 0;

    public bool IsBufferTooLarge => changes.Index.Bytes > MaxBufferBytes;

    /// <summary>True to merge the whole buffer, because its rows may hide much larger ones in the table.</summary>
    public bool IsDraining { get; set; }

    private long MaxBufferBytes => IsStoreSmall || IsDraining ? 0 : getCounts().EstimatedBytes / StoreToBufferRatio;

    /// <summary>True if one memtable covers as much of the store as a full change buffer would.</summary>
    public bool IsStoreSmall => getCounts().Keys <= (long)StoreToBufferRatio * options.FoldAfterRows
        || getCounts().EstimatedBytes <= StoreToBufferRatio * options.MaxMemtableBytes;

    /// <summary>Writes a row or adds it to <see cref="Block"/>. Rows must arrive in key order.</summary>
    public void Add(in RawRow row)
    {
        // Large rows share few pages, so buffering them would only add a write.
        if ((IsStoreSmall || row.Versions.Length >= SqliteRowWriter.LargeRowBytes) && !changes.Contains(row.Key))
        {
            table.Apply(row);
        }
        else if (row.Versions.Length > MaxBufferedRowBytes)
        {
            Overwrite(row);
        }
        else
        {
            Block.Add(row);
            _addedBytes += row.Key.Length + row.Versions.Length;
        }
    }

    /// <summary>Writes a row directly to the table, and discards the buffered changes to its key.</summary>
    /// <remarks>A failure can expose an older row, so the commit log must supersede the key, or roll back.</remarks>
    public void Overwrite(in RawRow row)
    {
        if (changes.Contains(row.Key))
        {
            _merger.Cancel();
            changes.Remove(row.Key);
        }

        table.Apply(row);
    }

    /// <summary>Merges buffered changes into the table, in proportion to the rows and bytes just flushed.</summary>
    public void MergeChanges(long flushedRows)
    {
        _merger.Merge(MergeToFlushRatio * flushedRows, MergeToFlushRatio * _addedBytes, MaxBufferBytes);
        _addedBytes = 0;
    }

    public void DrainChanges(int rows) => _merger.Merge(rows, bytes: 0, maxBufferBytes: 0);

    public void Rollback() => _merger.Cancel();
}
