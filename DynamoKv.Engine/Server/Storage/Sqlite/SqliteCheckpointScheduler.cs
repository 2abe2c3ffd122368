using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Schedules SQLite WAL checkpoints. Pages of the rows table are scattered on disk, so even a few cause a long pause
/// and are checkpointed early. Commit log pages are reused, so delaying their checkpoint saves work.
/// </summary>
internal sealed class SqliteCheckpointScheduler
{
    private readonly SqliteConnection _connection;
    private readonly int _maxPages, _maxTablePages;
    private long _pendingPages, _pendingTablePages;
    private bool _hasChangedTable;

    public SqliteCheckpointScheduler(SqliteConnection connection, SqliteStoreOptions options)
    {
        var scale = options.PageBytes / connection.QuerySingle<double>("PRAGMA page_size");
        _connection = connection;
        _maxPages = (int)Math.Ceiling(options.CheckpointPages * scale);
        _maxTablePages = (int)Math.Ceiling(options.TableCheckpointPages * scale);

        // Keep SQLite's automatic checkpoint as a fallback for pages left by an earlier process or pinned by a reader.
        connection.Execute($"PRAGMA wal_autocheckpoint = {_maxPages}");
    }

    /// <summary>Records that the open transaction modifies a table other than the commit log.</summary>
    public void RecordTableChange() => _hasChangedTable = true;

    public void AfterCommit()
    {
        _ = raw.sqlite3_db_status(_connection.Handle, raw.SQLITE_DBSTATUS_CACHE_WRITE, out var written, out _, resetFlg: 1);
        _pendingPages += written;
        _pendingTablePages += _hasChangedTable ? written : 0;
        _hasChangedTable = false;

        // SQLite treats a limit of 0 or less as disabling checkpoints.
        if (_maxPages > 0 && (_pendingPages >= _maxPages || _pendingTablePages >= _maxTablePages))
        {
            Checkpoint();
        }
    }

    /// <summary>Runs a passive checkpoint. A failure is harmless because the pages remain in the WAL.</summary>
    public void Checkpoint()
    {
        if (_pendingPages > 0)
        {
            (_pendingPages, _pendingTablePages) = (0, 0);
            _ = raw.sqlite3_wal_checkpoint_v2(_connection.Handle, "main", raw.SQLITE_CHECKPOINT_PASSIVE, out _, out _);
        }
    }

    /// <summary>Empties the WAL file, unless another program is reading the database.</summary>
    public void Truncate()
    {
        var timeout = _connection.QuerySingle<int>("PRAGMA busy_timeout");
        _ = raw.sqlite3_busy_timeout(_connection.Handle, 0);
        _ = raw.sqlite3_wal_checkpoint_v2(_connection.Handle, "main", raw.SQLITE_CHECKPOINT_TRUNCATE, out _, out _);
        _ = raw.sqlite3_busy_timeout(_connection.Handle, timeout);
    }
}
