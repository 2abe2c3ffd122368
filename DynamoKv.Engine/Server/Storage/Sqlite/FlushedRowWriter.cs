using DynamoKv.Engine.Storage.Sqlite.Changes;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Writes flushed rows to the change buffer or directly to the main table, whichever costs less.</summary>
/// <param name="getCounts">Returns the current totals of the store.</param>
internal sealed class FlushedRowWriter(
    SqliteRowWriter table, ChangeBuffer changes, SqliteStoreOptions options, Func<StoreCounts> getCounts)
{
    // The change buffer may grow to a third of the store. A larger buffer saves writes but uses more disk space.
    private const int StoreToBufferRatio = 3;

    // The approximate size of a row's clocks and headers, which the store's totals exclude.
    private const int RowOverheadBytes = 64;

    // Merging faster than flushing lets an oversized buffer shrink, and still bounds the work in each commit.
    private const int MergedRowsPerFlushedRow = 2;

    private readonly ChangeMerger _merger = new(changes, table);

    /// <summary>The block in progress. The caller must write it before the transaction ends.</summary>
    public ChangeBlockBuilder Block { get; } = new(changes);

    // One memtable already covers as much of such a store as a full change buffer would.
    private bool IsStoreSmall => getCounts().Keys <= (long)StoreToBufferRatio * options.FoldAfterRows;

    /// <summary>Writes a row or adds it to <see cref="Block"/>. Rows must arrive in key order.</summary>
    public void Add(in RawRow row)
    {
        // Large rows share few pages, so buffering them would only add a write.
        if ((IsStoreSmall || row.Versions.Length >= SqliteRowWriter.LargeRowBytes) && !changes.Contains(row.Key))
        {
            table.Apply(row);
        }
        else
        {
            Block.Add(row);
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

    /// <summary>Merges buffered changes into the table, in proportion to the rows that were just flushed.</summary>
    public void MergeChanges(long flushedRows)
    {
        var counts = getCounts();
        var maxBufferBytes = IsStoreSmall ? 0 : (counts.Bytes + (counts.Keys * RowOverheadBytes)) / StoreToBufferRatio;
        _merger.Merge(MergedRowsPerFlushedRow * flushedRows, maxBufferBytes);
    }

    public void Rollback() => _merger.Cancel();
}
