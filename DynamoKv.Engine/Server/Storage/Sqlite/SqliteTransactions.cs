using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Starts and ends a store's transactions. Each commit also saves the header row.</summary>
internal sealed class SqliteTransactions(SqliteConnection connection) : IDisposable
{
    private readonly SqliteStatement _begin = new(connection, "BEGIN IMMEDIATE");
    private readonly SqliteStatement _commit = new(connection, "COMMIT");
    private readonly SqliteStatement _rollback = new(connection, "ROLLBACK");
    private readonly SqliteStatement _saveHeader = new(connection, """
        UPDATE store SET incarnation = ?1, keys = ?2, tombstones = ?3, bytes = ?4, is_clean = 0 WHERE id = 1
        """);

    public void Begin() => _begin.Execute();

    public void Commit(long incarnation, StoreCounts counts)
    {
        _saveHeader.Bind(1, incarnation)
            .Bind(2, counts.Keys).Bind(3, counts.Tombstones).Bind(4, counts.Bytes).Execute();
        _commit.Execute();
    }

    public void RollbackIfOpen()
    {
        if (connection.IsInTransaction())
        {
            _rollback.Execute();
        }
    }

    public void Dispose()
    {
        _begin.Dispose();
        _commit.Dispose();
        _rollback.Dispose();
        _saveHeader.Dispose();
    }
}
