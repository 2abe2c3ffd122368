using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Stores the commit log's rows in write order. A key's newest row wins, and a row without versions marks a removal.
/// Appending and truncating each touch only a few pages.
/// </summary>
/// <remarks>
/// Small rows from the same commit are buffered and written as one record, called a pack
/// (<see cref="CommitLogRecordReader"/>).
/// </remarks>
internal sealed class SqliteCommitLog(SqliteConnection connection, bool isBounded) : IDisposable
{
    // Larger rows gain nothing from sharing a log record.
    private const int MaxPackedRowBytes = 64 << 10;

    // Limits the buffer size and the bytes copied when a row is removed from a multi-row record.
    private const int MaxPackBytes = 1 << 20;

    // Uses SELECT so that a failed insert rolls back only this statement; see SqliteRowWriter.
    private readonly SqliteStatement _insert = new(connection, """
        INSERT OR REPLACE INTO log (id, key, checksum, tombstones, bytes, versions) SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE true
        """);

    private readonly SqliteStatement _insertFinalPack = new(connection, """
        INSERT OR REPLACE INTO log (id, key, checksum, tombstones, bytes, versions) VALUES (?1, x'', 0, 0, 0, ?2)
        """);

    private readonly SqliteStatement _remove = new(connection, "DELETE FROM log WHERE id = ?1");
    private readonly SqliteStatement _trim = new(connection, "DELETE FROM log WHERE id <= ?1");
    private readonly SqliteStatement _load = new(connection, $"SELECT {CommitLogRecordReader.Columns} FROM log ORDER BY id");
    private readonly SqliteStatement _find = new(connection, $"SELECT {CommitLogRecordReader.Columns} FROM log WHERE id >= ?1 ORDER BY id LIMIT 1");

    private readonly SqliteHeadroom _headroom = new(connection, isBounded);
    private readonly RowCodec _codec = new();
    private readonly RowPack _bufferedRows = new();
    private long _lastBufferedId;

    /// <summary>Appends a row. The row may stay buffered until <see cref="WriteBufferedRows"/> is called.</summary>
    public void Append(ReadOnlySpan<byte> key, in CommitLogRow row)
    {
        var entry = RawRow.Create(key, row.Bytes.Span, row.Weight);
        if (row.Bytes.Length > MaxPackedRowBytes || !_headroom.IsSufficient)
        {
            WriteBufferedRows();
            Insert(row.Id, entry);
        }
        else
        {
            if (_bufferedRows.Bytes.Length > MaxPackBytes)
            {
                WriteBufferedRows(); // Write the buffer first, so that a full disk rejects only the new row.
            }

            _bufferedRows.Add(entry);
            _lastBufferedId = row.Id;
        }
    }

    public void WriteBufferedRows()
    {
        if (_bufferedRows.Count > 0)
        {
            Insert(_lastBufferedId, _bufferedRows);
            _bufferedRows.Clear();
        }
    }

    /// <summary>
    /// Writes the buffered rows just before the commit. A failure aborts the whole transaction, so SQLite does not need
    /// to journal each page for a statement rollback.
    /// </summary>
    public void WriteBeforeCommit()
    {
        if (_bufferedRows.Count > 1)
        {
            _insertFinalPack.Bind(1, _lastBufferedId).Bind(2, _bufferedRows.Bytes).Execute();
            _bufferedRows.Clear();
        }

        WriteBufferedRows();
    }

    /// <summary>Discards the buffered rows at the end of a transaction.</summary>
    public void ResetTransactionState()
    {
        _bufferedRows.Clear();
        _headroom.InvalidateCache();
    }

    /// <summary>Replaces a row with a removal marker. Unlike REPLACE, deleting first frees pages.</summary>
    public void ReplaceWithRemoval(long id, ReadOnlySpan<byte> key)
    {
        WriteBufferedRows();
        var (logRecord, rows) = RepackWithReplacement(id, RawRow.Create(key, [], default));
        _remove.Bind(1, logRecord).Execute();
        Insert(logRecord, rows);
    }

    /// <summary>Deletes the rows up to the given ID. A multi-row record is never partially deleted.</summary>
    public void TrimTo(long id) => _trim.Bind(1, id).Execute();

    /// <summary>Copies a row to the table verbatim, so that a corrupted row stays detectable.</summary>
    public void CopyRowTo(FlushedRowWriter table, long id)
    {
        try
        {
            var logRecord = FindRecord(id);
            while (logRecord.TryReadNext(out var rowId, out var row))
            {
                if (rowId == id)
                {
                    table.Overwrite(row);
                }
            }
        }
        finally
        {
            _find.Reset();
        }
    }

    /// <summary>Copies the selected rows of the first record after an ID to the table, up to another ID.</summary>
    /// <returns>The ID up to which the log has been read.</returns>
    public long CopyNextRecordTo(FlushedRowWriter table, long afterId, long lastId, Func<long, RowKey?, bool> isNeeded)
    {
        try
        {
            if (!_find.Bind(1, afterId + 1).Step())
            {
                return lastId;
            }

            var logRecord = new CommitLogRecordReader(_find);
            while (logRecord.TryReadNext(out var id, out var row) && id <= lastId)
            {
                if (id > afterId
                    && isNeeded(id, RowCodec.DecodeKeyOrNull(row.Key) is { } key ? _codec.ToRowKey(key) : null))
                {
                    table.Overwrite(row);
                }
            }

            return Math.Min(logRecord.RecordId, lastId);
        }
        finally
        {
            _find.Reset();
        }
    }

    /// <summary>Replays the entire log into a memtable when the store is opened.</summary>
    public void Replay(Memtable memtable, CorruptRowTracker corruptRows)
    {
        var corruptKeys = new List<Key>();
        try
        {
            while (_load.Step())
            {
                var logRecord = new CommitLogRecordReader(_load);
                while (logRecord.TryReadNext(out var id, out var row))
                {
                    ReplayRow(id, row, memtable, corruptRows, corruptKeys);
                }

                memtable.Keys.Seal(isLast: false);
            }
        }
        finally
        {
            _load.Reset();
        }

        foreach (var key in corruptKeys)
        {
            if (memtable.TryGet(_codec.ToRowKey(key), out var row) && row.IsCorrupt)
            {
                corruptRows.MarkCorrupt(_codec.EncodeKey(key));
            }
        }
    }

    public void Dispose()
    {
        _insert.Dispose();
        _insertFinalPack.Dispose();
        _remove.Dispose();
        _trim.Dispose();
        _load.Dispose();
        _find.Dispose();
        _headroom.Dispose();
    }

    private void Insert(long id, in RawRow row) =>
        _insert.Bind(1, id).Bind(2, row).Execute();

    // A single row is stored directly, without the multi-row record format.
    private void Insert(long id, RowPack pack)
    {
        var rows = pack.Bytes;
        Insert(id, pack.Count == 1 && RowPack.TryReadNext(ref rows, out var only) ? only : new RawRow([], pack.Bytes, checksum: 0));
    }

    // Finds the record that contains a row. The caller must reset the statement afterward.
    private CommitLogRecordReader FindRecord(long id)
    {
        _find.Bind(1, id).Step();
        return new CommitLogRecordReader(_find);
    }

    private (long Line, RowPack Rows) RepackWithReplacement(long id, in RawRow replacement)
    {
        try
        {
            var rows = new RowPack();
            var logRecord = FindRecord(id);
            while (logRecord.TryReadNext(out var rowId, out var row))
            {
                rows.Add(rowId == id ? replacement : row);
            }

            return (logRecord.RecordId, rows);
        }
        finally
        {
            _find.Reset();
        }
    }

    private void ReplayRow(long id, in RawRow entry, Memtable memtable, CorruptRowTracker corruptRows, List<Key> corruptKeys)
    {
        if (RowCodec.DecodeKeyOrNull(entry.Key) is not { } key)
        {
            corruptRows.MarkCorrupt(entry.Key);
            memtable.AddRowWithUnreadableKey(id, entry.Key.Length + entry.Versions.Length);
            return;
        }

        var isCorrupt = !entry.HasValidChecksum;
        memtable.Put(_codec.ToRowKey(key), new CommitLogRow(id, isCorrupt ? default : entry.Versions.ToArray(), entry.Weight) { IsCorrupt = isCorrupt });
        if (isCorrupt)
        {
            corruptKeys.Add(key);
        }
    }
}
