// Flushes commit log rows to the store's main table, and returns free space.
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

internal sealed partial class SqliteReplicaStore
{
    private const int OfflineChunkRows = 20_000;

    /// <summary>The approximate number of rows in the commit log.</summary>
    internal long UnflushedRowCount => _rows.UnflushedRowCount;

    internal int MemtableKeyCount => _rows.MemtableKeyCount;

    private SqliteMaintenance Maintenance =>
        field ??= new(_rows, _freeSpace, new(_connection, _checkpoints), _checkpoints, _maintenanceChunkRows);

    public void Tidy()
    {
        ThrowIfUnusable();
        try
        {
            if (IsCommitFree)
            {
                Maintenance.Run(
                    _counts.EstimatedBytes + _hints.Bytes, _space is { IsEnforced: true }, ReserveLevel, TryCommit);
            }
        }
        catch (SqliteException error)
        {
            _ = HandleCommitFailure(error);
        }
    }

    /// <summary>Flushes the rows that accumulated in the commit log during repeated crashes.</summary>
    internal void FlushBacklog()
    {
        if (!_rows.Flusher.IsOverfull)
        {
            return;
        }

        for (var before = long.MaxValue; _rows.UnflushedRowCount < before && _rows.UnflushedRowCount > 0 && !_isFailed;)
        {
            before = _rows.UnflushedRowCount;
            try
            {
                TryCommit(() => FlushRows(int.MaxValue));
            }
            catch (SqliteException error)
            {
                _ = HandleCommitFailure(error);
            }
        }
    }

    /// <summary>Moves all rows to the main table, and makes later writes go there directly.</summary>
    public void BeginBulkLoad() => RunOffline(() =>
    {
        while (_rows.UnflushedRowCount > 0 || _rows.Writer.HasChanges)
        {
            BeginIfNeeded();
            _rows.Flusher.FlushChunk(OfflineChunkRows);
            _rows.Writer.DrainChanges(OfflineChunkRows);
            CommitTransaction();
        }

        _rows.BypassesLog = true;
    });

    /// <summary>Removes all free space. A crash or a full disk leaves the data unchanged.</summary>
    internal void Compact()
    {
        BeginBulkLoad();
        RunOffline(_freeSpace.Compact);
    }

    private void RunOffline(Action work)
    {
        ThrowIfUnusable();
        try
        {
            work();
        }
        catch (SqliteException error)
        {
            _isFailed = true;
            throw FailIfCorrupt(error) ?? SqliteErrors.FromOperationError(
                error, $"Node '{Node}' keeps its data, but its database in '{_files.Folder}' could not be reorganized");
        }
    }

    /// <summary>Commits maintenance work. Returns false if the disk is too full for all of it.</summary>
    private bool TryCommit(Action work)
    {
        try
        {
            BeginIfNeeded();
            var isComplete = TryRun(work);
            CommitTransaction();
            return isComplete;
        }
        catch (SqliteException error) when (error.SqliteErrorCode == raw.SQLITE_FULL)
        {
            _ = HandleCommitFailure(error);
            return false;
        }
    }

    /// <summary>Flushes up to the limit (null: the per-commit amount). A full disk postpones the flush.</summary>
    private void FlushRows(int? limit) =>
        TryRun(limit is { } rows ? () => _rows.Flusher.FlushChunk(rows) : _rows.Flusher.FlushIncrementally);

    private bool TryRun(Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (SqliteException error) when (error.SqliteErrorCode == raw.SQLITE_FULL && IsInTransaction)
        {
            _rows.Flusher.Postpone();
            return false;
        }
    }
}
