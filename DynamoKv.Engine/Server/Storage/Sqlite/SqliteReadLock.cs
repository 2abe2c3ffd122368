using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Outside of a transaction SQLite locks and unlocks a file for each statement, by two calls to the system, unless
/// another statement is under way. This is such a statement, so that the reads of a batch share one lock.
/// </summary>
internal sealed class SqliteReadLock(SqliteConnection connection) : IDisposable
{
    private readonly SqliteStatement _unfinished = new(connection, "SELECT id FROM store");
    private bool _isHeld;

    public void Hold()
    {
        if (!_isHeld && !connection.IsInTransaction())
        {
            _isHeld = _unfinished.Step();
        }
    }

    /// <summary>Before anything is written: a reader keeps the write-ahead log from beginning anew.</summary>
    public void Release()
    {
        if (_isHeld)
        {
            _unfinished.Reset();
            _isHeld = false;
        }
    }

    public void Dispose() => _unfinished.Dispose();
}
