using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Writes rows to the main table. Large rows are stored in a separate table and referenced by ID, because SQLite loads
/// each row in full as it searches for a key.
/// </summary>
internal sealed class SqliteRowWriter(SqliteConnection connection, SqliteCheckpointScheduler checkpoints, bool isBounded) : IDisposable
{
    /// <summary>The minimum size of a large row. Smaller rows fit in one B-tree cell at any page size.</summary>
    public const int LargeRowBytes = 900;

    private const string RowColumns = "key, checksum, tombstones, bytes, versions";
    private const string UpdateAssignments = "checksum = ?2, tombstones = ?3, bytes = ?4, versions = ?5";

    // SQLite journals INSERT ... SELECT, so reaching the size limit rolls back only that statement. INSERT ... VALUES
    // rolls back the whole transaction, as a full disk does anyway, but saves a page copy per row.
    private readonly SqliteStatement _upsertInline = new(connection, $"""
        INSERT INTO rows ({RowColumns}) {(isBounded ? "SELECT ?1, ?2, ?3, ?4, ?5 WHERE true" : "VALUES (?1, ?2, ?3, ?4, ?5)")}
        ON CONFLICT (key) DO UPDATE SET {UpdateAssignments} WHERE long_row IS NULL
        """);

    private readonly SqliteStatement _upsertLarge = new(connection, $"""
        INSERT INTO long_rows ({RowColumns}, id) SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE true
        ON CONFLICT (id) DO UPDATE SET {UpdateAssignments}
        """);

    private readonly SqliteStatement _linkLargeRow = new(connection, $"""
        INSERT INTO rows ({RowColumns}, long_row) SELECT ?1, 0, 0, 0, x'', ?2 WHERE true
        ON CONFLICT (key) DO UPDATE SET checksum = 0, tombstones = 0, bytes = 0, versions = x'', long_row = ?2
        """);

    private readonly SqliteStatement _findLargeId = new(
        connection, "SELECT id FROM long_rows WHERE id = (SELECT long_row FROM rows WHERE key = ?1) AND key = ?1");
    private readonly SqliteStatement _maxLargeId = new(connection, "SELECT id FROM long_rows ORDER BY id DESC LIMIT 1");
    private readonly SqliteStatement _removeLarge = new(connection, "DELETE FROM long_rows WHERE id = ?1");
    private readonly SqliteStatement _remove = new(connection, "DELETE FROM rows WHERE key = ?1");

    /// <summary>Writes a row verbatim, even if it is corrupted. A removal marker deletes the key's row.</summary>
    public void Apply(in RawRow row)
    {
        checkpoints.RecordTableChange();
        if (row.IsRemoval)
        {
            Remove(row.Key);
        }
        else if (row.Versions.Length >= LargeRowBytes)
        {
            PutLargeRow(row);
        }
        else if (!_upsertInline.Bind(1, row).ExecuteAndCheckChanged()) // The key currently has a large row.
        {
            Remove(row.Key);
            _upsertInline.Bind(1, row).Execute();
        }
    }

    public void Dispose()
    {
        SqliteStatement[] statements = [_upsertInline, _upsertLarge, _linkLargeRow, _findLargeId, _maxLargeId, _removeLarge, _remove];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
    }

    private void Remove(ReadOnlySpan<byte> key)
    {
        if (_findLargeId.Bind(1, key).ExecuteScalar() is { } id)
        {
            _removeLarge.Bind(1, id).Execute();
        }

        _remove.Bind(1, key).Execute();
    }

    // Leaves the database unchanged if the row does not fit.
    private void PutLargeRow(in RawRow row)
    {
        var existingId = _findLargeId.Bind(1, row.Key).ExecuteScalar();
        var id = existingId ?? (_maxLargeId.ExecuteScalar() ?? 0) + 1;
        _upsertLarge.Bind(1, row).Bind(6, id).Execute();
        if (existingId is not null)
        {
            return;
        }

        try
        {
            _linkLargeRow.Bind(1, row.Key).Bind(2, id).Execute();
        }
        catch (SqliteException) when (connection.IsInTransaction())
        {
            _removeLarge.Bind(1, id).Execute();
            throw;
        }
    }
}
