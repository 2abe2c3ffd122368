using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite.Reserve;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Stores a replica's data in SQLite. All writes between two commits share one transaction.</summary>
internal sealed partial class SqliteReplicaStore : IReplicaStore, IBulkLoadStore
{
    private readonly SqliteConnection _connection;
    private readonly int _maintenanceChunkRows;
    private readonly StoreFiles _files;
    private readonly FileIdentity[] _openFiles;
    private readonly FreeSpaceReclaimer _freeSpace;
    private readonly StoreLock _lock;
    private readonly SqliteCheckpointScheduler _checkpoints;
    private readonly SqliteRowStore _rows;
    private readonly SqliteSpaceMeter? _space;
    private readonly SqliteHintTable _hints;
    private readonly SqliteMetadataTable _metadata;
    private readonly SqliteTransactions _transactions;
    private StoreCounts _counts, _committedCounts;
    private long _incarnation, _committedIncarnation;
    private bool _isMarkedClean, _isFailed, _isClosed;

    // A node reads a row before replacing it, so caching the row's statistics saves a second lookup.
    private (Key Key, RowWeight Weight)? _lastRowWeight;

    public SqliteReplicaStore(
        StoreFiles files, SqliteConnection connection, StoreLock storeLock, StoreHeader header, SqliteStoreOptions options)
    {
        _files = files;
        _openFiles = [new(files.Database), new(files.WriteAheadLog)];
        (_connection, _lock) = (connection, storeLock);
        _maintenanceChunkRows = options.TidyRows;
        _counts = _committedCounts = header.Counts;
        _incarnation = _committedIncarnation = header.Incarnation;
        _isMarkedClean = header.IsClean != 0;
        _checkpoints = new SqliteCheckpointScheduler(connection, options);
        _rows = new SqliteRowStore(connection, _checkpoints, options, () => _counts);
        _freeSpace = new FreeSpaceReclaimer(connection, _checkpoints);
        _space = options.Reserve is { } reserve ? new(reserve, connection, _rows, _checkpoints, () => _counts) : null;
        _metadata = new SqliteMetadataTable(connection);
        _hints = new SqliteHintTable(connection, _metadata, header, isBounded: options.MaxPages is not null);
        _transactions = new SqliteTransactions(connection);
    }

    public NodeId Node => _files.Node;

    /// <summary>Why this process must not reopen the store, or null if it may.</summary>
    public string? PermanentFailure { get; private set; }

    public StoreStatistics Statistics
    {
        get
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            return new StoreStatistics(_counts.Keys, _counts.Tombstones, _rows.CorruptRows.DetectedCount, _counts.Bytes);
        }
    }

    /// <summary>The connection, exposed so that tests can inject failures.</summary>
    internal SqliteConnection Connection => _connection;

    private bool IsInTransaction => _connection.IsInTransaction();

    public bool IsFull => ReserveLevel != ReserveLevel.Unused;

    public bool IsNearlyFull => !_isClosed && _space is { IsNearlyFull: true };

    public ReserveLevel ReserveLevel => _isClosed || _space is null ? ReserveLevel.Unused : _space.ReserveLevel;

    public long Incarnation => _incarnation;

    public long BeginIncarnation(long atLeast)
    {
        ThrowIfUnusable();
        return _incarnation = Math.Max(_incarnation + 1, atLeast);
    }

    // Diagnostic reads happen between batches, so no commit follows to release the read lock.
    public StoredRow Read(Key key)
    {
        var row = Read(key, static _ => true);
        _rows.ReadLock.Release();
        return row;
    }

    public StoredRow Read(Key key, Func<Key, bool> mayHold)
    {
        ThrowIfUnusable();
        try
        {
            var row = _rows.Read(key, mayHold, out var weight);
            _lastRowWeight = (key, weight);
            return row;
        }
        catch (SqliteException error)
        {
            throw HandleFatalError(error, "read a row");
        }
    }

    public void Assume(Key key, long valueBytes) => _lastRowWeight = (key, RowWeight.ForLiveValue(key, valueBytes));

    public void Write(Key key, SiblingSet versions)
    {
        ThrowIfUnusable();
        try
        {
            BeginIfNeeded();
            var before = _lastRowWeight is { } seen && seen.Key == key ? seen.Weight : _rows.GetWeight(key);
            var after = RowWeight.FromVersions(key, versions);
            _rows.Write(key, versions, before, after);
            _space?.RecordWrite(after.Bytes);
            _counts = _counts.Replace(before, after);
            _lastRowWeight = (key, after);
        }
        catch (SqliteException error) when (error.SqliteErrorCode == raw.SQLITE_FULL && IsInTransaction)
        {
            throw SqliteErrors.FromOperationError(error, $"Node '{Node}' could not write a row");
        }
        catch (SqliteException error)
        {
            throw HandleFatalError(error, "write a row");
        }
    }

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => Scan(after, limit, long.MaxValue);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes) =>
        ScanAudited(owner: null, after, limit, bytes)!;

    // A scan without an owner always returns a page.
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object? owner, Key? after, int limit, long bytes)
    {
        ThrowIfUnusable();
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        try
        {
            return _rows.Scans.Scan(owner, after, limit, bytes);
        }
        catch (SqliteException error)
        {
            throw HandleFatalError(error, "scan its rows");
        }
    }

    TombstoneRuns IReplicaStore.TombstoneRuns => _rows.TombstoneRuns;

    public IReadOnlyList<Key> DamagedKeys => _rows.CorruptRows.UnrepairedKeys;

    public int CorruptRowCount => _rows.CorruptRows.UnrepairedCount;

    public bool IsCommitFree => !IsInTransaction && _incarnation == _committedIncarnation;

    public void Commit()
    {
        ThrowIfUnusable();
        _rows.ReadLock.Release();
        if (IsCommitFree)
        {
            return;
        }

        try
        {
            BeginIfNeeded();
            _space?.MeasureIfDue();
            _rows.Write();
            FlushRows(limit: null);
            _freeSpace.ReclaimOccasionally();
            CommitTransaction();
        }
        catch (SqliteException error)
        {
            throw HandleCommitFailure(error);
        }

        _space?.FlushIfNearlyFull(TryFlushToTable);
        if (Array.Find(_openFiles, file => file.HasMoved) is { } moved)
        {
            throw FailPermanently($"'{moved.Path}' was deleted, moved or replaced while node '{Node}' was running, so "
                + "a restart would not find new writes. Put the files back and restart the node, or restart it with an "
                + "empty data folder and --seeds to rebuild it.");
        }
    }

    public void Dispose()
    {
        if (_isClosed)
        {
            return;
        }

        _isClosed = true;
        Rollback();
        if (!_isFailed && !_isMarkedClean)
        {
            StoreHeader.TryMarkClean(_connection, _hints, _committedIncarnation);
        }

        _rows.Dispose();
        _hints.Dispose();
        _metadata.Dispose();
        _transactions.Dispose();
        _connection.Dispose();
        _lock.Dispose();
    }

    private void CommitTransaction()
    {
        _transactions.Commit(_incarnation, _counts);
        _hints.Commit();
        _rows.Commit();
        _isMarkedClean = false;
        _committedCounts = _counts;
        _committedIncarnation = _incarnation;
        _checkpoints.AfterCommit();
        _space?.AfterCommit();
    }

    // The caller's writes are already committed, so a failure here must not fail them.
    private bool TryFlushToTable(int rows)
    {
        try
        {
            BeginIfNeeded();
            _rows.Flusher.FlushChunk(rows);
            _rows.Writer.DrainChanges(rows);
            CommitTransaction();
            return true;
        }
        catch (SqliteException error)
        {
            _ = HandleCommitFailure(error);
            return false;
        }
    }

    private void BeginIfNeeded()
    {
        if (!IsInTransaction)
        {
            _rows.ReadLock.Release();
            _transactions.Begin();
        }
    }

    /// <summary>Restores the last committed state, on disk and in memory.</summary>
    private void Rollback()
    {
        _counts = _committedCounts;
        _incarnation = _committedIncarnation;
        _lastRowWeight = null;
        _rows.Rollback();
        _hints.Rollback();
        try
        {
            _transactions.RollbackIfOpen();
            if (!_isClosed)
            {
                _rows.ReloadAfterRollback();
            }
        }
        catch (SqliteException)
        {
            // The changes are still uncommitted, so reopening the store recovers the last commit.
            _isFailed = true;
        }
    }

    // After a failed fsync the on-disk state is unknown, so only a disk-full error leaves the store usable.
    private Exception HandleCommitFailure(SqliteException error)
    {
        _isFailed = error.SqliteErrorCode != raw.SQLITE_FULL;
        _space?.AfterFailure(SqliteErrors.MayLackSpace(error));
        Rollback();
        return FailIfCorrupt(error) ?? SqliteErrors.FromOperationError(
            error, $"Node '{Node}' could not commit, so its writes since the previous commit were not saved to disk");
    }

    private StoreFailedException HandleFatalError(SqliteException error, string operation)
    {
        _isFailed = true;
        _space?.AfterFailure(SqliteErrors.MayLackSpace(error));
        Rollback();
        return FailIfCorrupt(error) ?? new StoreFailedException(
            $"Node '{Node}' could not {operation}, and its writes since the last commit were not saved to disk: {error.Message} " +
            "The database must be reopened.",
            error);
    }

    private StoreFailedException? FailIfCorrupt(SqliteException error) => error.SqliteErrorCode == raw.SQLITE_CORRUPT
        ? FailPermanently(SqliteErrors.CreateCorruptionError(_files, error.Message).Message)
        : null;

    private StoreFailedException FailPermanently(string reason)
    {
        (_isFailed, PermanentFailure) = (true, reason);
        return new StoreFailedException(reason);
    }

    private void ThrowIfUnusable()
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        if (_isFailed)
        {
            throw new StoreFailedException(
                PermanentFailure ?? $"The database of node '{Node}' is unusable after an earlier error and must be reopened.");
        }
    }
}
