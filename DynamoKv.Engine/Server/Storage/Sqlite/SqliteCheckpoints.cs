using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Says when SQLite copies its write-ahead log into the database. Pages of tables lie anywhere, and few of them make a
/// long stop. Those of the commit log are used again and again, so the later the fewer are copied (docs/adr/0036).
/// </summary>
internal sealed class SqliteCheckpoints
{
    private readonly SqliteConnection _connection;
    private readonly int _mostPages, _mostTablePages;
    private long _pages, _tablePages;
    private bool _hasChangedTable;

    public SqliteCheckpoints(SqliteConnection connection, SqliteStoreOptions options)
    {
        var scale = options.PageBytes / connection.QuerySingle<double>("PRAGMA page_size");
        _connection = connection;
        _mostPages = (int)Math.Ceiling(options.CheckpointPages * scale);
        _mostTablePages = (int)Math.Ceiling(options.TableCheckpointPages * scale);

        // SQLite also counts what an earlier process left, and what a reader held back.
        connection.Execute($"PRAGMA wal_autocheckpoint = {_mostPages}");
    }

    /// <summary>The open transaction writes more than the commit log.</summary>
    public void NoteTableChange() => _hasChangedTable = true;

    public void AfterCommit()
    {
        _ = raw.sqlite3_db_status(_connection.Handle, raw.SQLITE_DBSTATUS_CACHE_WRITE, out var written, out _, resetFlg: 1);
        _pages += written;
        _tablePages += _hasChangedTable ? written : 0;
        _hasChangedTable = false;

        // To SQLite a limit of 0 or less means never.
        if (_mostPages > 0 && (_pages >= _mostPages || _tablePages >= _mostTablePages))
        {
            Run();
        }
    }

    /// <summary>Copies what no reader holds back. A failure loses nothing: the pages stay where they are.</summary>
    public void Run()
    {
        if (_pages > 0)
        {
            (_pages, _tablePages) = (0, 0);
            _ = raw.sqlite3_wal_checkpoint_v2(_connection.Handle, "main", raw.SQLITE_CHECKPOINT_PASSIVE, out _, out _);
        }
    }
}
