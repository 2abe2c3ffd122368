using DynamoKv.Engine.Storage.Sqlite.Changes;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Appends writes to a commit log and serves them from memtables until they are flushed.
/// </summary>
/// <remarks>
/// In a table ordered by key, most rows of a commit modify a different page, whereas appended rows share pages. The log
/// is a table instead of a file, so rows, hints and metadata commit atomically.
/// <para>
/// A full memtable is flushed in key order while a second one fills. Each commit flushes a share proportional to its
/// own writes, because a whole flush would stall the node, and SQLite allows no second writer in the background. The
/// log is truncated only from the start, and a row leaves it only after its memtable's newest row for that key has been
/// flushed. A replay therefore gives the same result after a crash at any point. A flush that lacks space is postponed
/// and does not fail the commit.
/// </para>
/// </remarks>
internal sealed class SqliteRowStore : IDisposable
{
    /// <summary>
    /// Values this large bypass the commit log. They fill whole pages, so logging only adds a write. A write that
    /// replaces such a value bypasses the log too, so that the same commit frees those pages.
    /// </summary>
    public const int DirectWriteThresholdBytes = 4 << 10;

    private readonly SqliteConnection _connection;
    private readonly CorruptRowTracker _corruptRows = new();
    private readonly Memtables _memtables = new();
    private readonly SqliteRowReader _tableReader;
    private readonly SqliteRowWriter _tableWriter;
    private readonly ChangeBuffer _changes;
    private readonly FlushedRowReader _reader;
    private readonly FlushedRowWriter _writer;
    private readonly SqliteCommitLog _log;
    private readonly MemtableFlusher _flusher;
    private readonly Func<StoreCounts> _getCounts;
    private readonly RowCodec _codec = new();
    private readonly SqliteStatement _rollback;

    // True if the last write failed on a full disk. Rows are then removed in place to free space.
    private bool _isDiskFull;

    public SqliteRowStore(
        SqliteConnection connection,
        SqliteCheckpointScheduler checkpoints,
        SqliteStoreOptions options,
        Func<StoreCounts> getCounts)
    {
        (_connection, _getCounts) = (connection, getCounts);
        var isBounded = options.MaxPages is not null;
        _tableReader = new SqliteRowReader(connection, _corruptRows);
        _tableWriter = new SqliteRowWriter(connection, checkpoints, isBounded);
        _changes = new ChangeBuffer(connection, checkpoints);
        _reader = new FlushedRowReader(_tableReader, _changes, _corruptRows);
        _writer = new FlushedRowWriter(_tableWriter, _changes, options, getCounts);
        _log = new SqliteCommitLog(connection, isBounded);
        _flusher = new MemtableFlusher(_writer, _log, _memtables, options, getCounts);
        _rollback = new SqliteStatement(connection, "ROLLBACK");
        ReadLock = new SqliteReadLock(connection);
        _log.Replay(_memtables.Active, _corruptRows);
        _memtables.Commit();
    }

    public CorruptRowTracker CorruptRows => _corruptRows;

    public MemtableFlusher Flusher => _flusher;

    public ScanAudit Scans => field ??= new(ReadPage, () => !_corruptRows.IsEmpty, RequireAllRows);

    public TombstoneRuns TombstoneRuns { get; } = new(minRows: 100);

    public FlushedRowWriter Writer => _writer;

    /// <summary>True to write all rows directly to the table, so that a transaction can exceed the memory.</summary>
    public bool BypassesLog { get; set; }

    /// <summary>The lock that table reads acquire. Release it at the end of each batch.</summary>
    public SqliteReadLock ReadLock { get; }

    /// <summary>The approximate number of rows in the commit log.</summary>
    public long UnflushedRowCount => _memtables.LogRowCount;

    /// <summary>The approximate size of the commit log.</summary>
    public long UnflushedBytes => _memtables.WrittenBytes;

    /// <summary>The ID of the newest row in the commit log.</summary>
    public long LastLogId => _memtables.Active.LastId;

    /// <summary>The number of keys in the memtables. A key that is in both memtables counts twice.</summary>
    public int MemtableKeyCount => _memtables.Active.Keys.Count + (_memtables.Frozen?.Keys.Count ?? 0);

    public StoredRow Read(Key key, Func<Key, bool> mayContain, out RowWeight weight)
    {
        var rowKey = _codec.ToRowKey(key);
        if (!_memtables.TryGet(rowKey, out var row))
        {
            weight = default;
            if (_corruptRows.IsEmpty && !mayContain(key))
            {
                return new StoredRow(RowState.Missing, SiblingSet.Empty);
            }

            ReadLock.Acquire();
            return _reader.Read(rowKey.Bytes, out weight);
        }

        weight = row.Weight;
        return row.DecodeVersions() is not { } versions ? new StoredRow(RowState.Damaged, SiblingSet.Empty)
            : new StoredRow(versions.IsEmpty ? RowState.Missing : RowState.Present, versions);
    }

    public RowWeight GetWeight(Key key)
    {
        var rowKey = _codec.ToRowKey(key);
        return _memtables.TryGet(rowKey, out var row) ? row.Weight : _reader.GetWeight(rowKey.Bytes);
    }

    /// <summary>Writes a row. An empty sibling set removes the row.</summary>
    public void Write(Key key, SiblingSet versions, RowWeight before, RowWeight after)
    {
        var rowKey = _codec.ToRowKey(key);
        if (versions.IsEmpty && before.Keys == 0 && !(_memtables.TryGet(rowKey, out var known) && known.IsCorrupt))
        {
            return;
        }

        if (after.Keys > after.Tombstones)
        {
            TombstoneRuns.RecordLiveWrite(key);
        }

        if (versions.IsEmpty && _isDiskFull)
        {
            RemoveInPlace(rowKey);
        }
        else if ((BypassesLog || versions.TotalValueBytes >= DirectWriteThresholdBytes) && CanBypassLog(rowKey))
        {
            _tableWriter.Apply(RawRow.Create(rowKey.Bytes, RowCodec.Encode(versions).Span, after));
        }
        else if (before.Bytes - rowKey.Bytes.Length >= DirectWriteThresholdBytes && CanBypassLog(rowKey))
        {
            ReplaceLargeRow(RawRow.Create(rowKey.Bytes, RowCodec.Encode(versions).Span, after));
        }
        else
        {
            Append(rowKey, new CommitLogRow(_memtables.Active.LastId + 1, RowCodec.Encode(versions), after));
            _flusher.RecordWrite(before, after);
        }

        _corruptRows.MarkRepaired(key);
        if (after.Keys != before.Keys)
        {
            Scans.RecordChange(key, after.Keys - before.Keys);
        }
    }

    public void Write() => _log.WriteBeforeCommit();

    public void Commit()
    {
        _log.ResetTransactionState();
        _memtables.Commit();
        _changes.Commit();
        _flusher.Commit();
        Scans.Commit();
    }

    public void Rollback()
    {
        ReadLock.Release();
        _log.ResetTransactionState();
        _memtables.Rollback();
        _flusher.Rollback();
        Scans.Rollback();
        TombstoneRuns.Clear();
    }

    /// <summary>Restores the state that is derived from the database. Call after SQLite has rolled back.</summary>
    public void ReloadAfterRollback() => _changes.ReloadAfterRollback();

    public void Dispose()
    {
        _tableReader.Dispose();
        _tableWriter.Dispose();
        _changes.Dispose();
        _log.Dispose();
        _rollback.Dispose();
        ReadLock.Dispose();
    }

    private bool IsInTransaction => _connection.IsInTransaction();

    private List<KeyValuePair<Key, SiblingSet>> ReadPage(Key? after, int limit, long bytes, out bool isLast)
    {
        var page = new List<KeyValuePair<Key, SiblingSet>>();
        var start = after is { } last ? _codec.ToRowKey(last) : default;
        var keys = _memtables.GetKeysAfter(start);
        try
        {
            var (hasRow, hasKey) = (_reader.BeginScan(start.Bytes), keys.TryGetNext(out var key));
            while (page.Count < limit && (bytes > 0 || page.Count == 0) && (hasRow || hasKey))
            {
                var order = !hasKey ? -1 : !hasRow ? 1 : _reader.CurrentKey.SequenceCompareTo(key.Bytes);
                if (order < 0 && _reader.ReadCurrentRow() is { } row)
                {
                    page.Add(row);
                    bytes -= RowWeight.FromVersions(row.Key, row.Value).Bytes;
                }
                else if (order >= 0 && _memtables.TryGet(key, out var logged) && logged.DecodeVersions() is { IsEmpty: false } versions)
                {
                    page.Add(new(key.ToKey(), versions));
                    bytes -= logged.Weight.Bytes;
                }

                hasRow = order <= 0 ? _reader.StepScan() : hasRow;
                hasKey = order >= 0 ? keys.TryGetNext(out key) : hasKey;
            }

            _reader.VerifyStop();
            isLast = !hasRow && !hasKey;
            return page;
        }
        finally
        {
            _reader.EndScan();
        }
    }

    private void RequireAllRows(long found)
    {
        if (found < _getCounts().Keys)
        {
            throw SqliteErrors.Corrupt($"a scan found only {found} of {_getCounts().Keys} rows");
        }
    }

    // An older row in the commit log or the change buffer would hide a write to the table.
    private bool CanBypassLog(RowKey key) => !_memtables.TryGet(key, out _) && !_changes.Contains(key.Bytes);

    private void ReplaceLargeRow(in RawRow row)
    {
        try
        {
            _tableWriter.Apply(row);
        }
        catch (SqliteException) when (IsInTransaction)
        {
            _rollback.Execute(); // The large row may already be removed, so abort the transaction.
            throw;
        }
    }

    private void Append(RowKey key, in CommitLogRow row)
    {
        if (TryAppendToLog(key, row))
        {
            _memtables.Active.Put(key, row);
        }
        else
        {
            RemoveInPlace(key);
        }
    }

    // Returns false if the disk is too full to append a removal marker.
    private bool TryAppendToLog(RowKey key, in CommitLogRow row)
    {
        try
        {
            _log.Append(key.Bytes, row);
            _isDiskFull = false;
            return true;
        }
        catch (SqliteException error) when (error.SqliteErrorCode == raw.SQLITE_FULL && IsInTransaction)
        {
            _isDiskFull = true;
            if (row.Bytes.IsEmpty)
            {
                return false;
            }

            throw;
        }
    }

    // On a full disk, replace the row with a smaller removal marker instead of appending a marker.
    private void RemoveInPlace(RowKey key)
    {
        var memtable = _memtables.Active.TryGet(key, out var known) ? _memtables.Active
            : _memtables.Frozen is { } frozen && frozen.TryGet(key, out known) ? frozen
            : null;
        try
        {
            if (memtable is not null)
            {
                _log.ReplaceWithRemoval(known.Id, key.Bytes);
                memtable.Put(key, new CommitLogRow(known.Id, default, default));
            }

            _writer.Overwrite(RawRow.Create(key.Bytes, [], default));
        }
        catch (SqliteException) when (IsInTransaction)
        {
            _rollback.Execute(); // The removal may be partly applied, so abort the transaction.
            throw;
        }
    }
}
