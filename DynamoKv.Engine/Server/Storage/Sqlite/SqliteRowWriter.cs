using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Writes rows into the table. A long one stands in a table of its own, and under its key is only its number there:
/// SQLite reads all of each row that a search by key passes (docs/adr/0049).
/// </summary>
internal sealed class SqliteRowWriter(SqliteConnection connection, SqliteCheckpoints checkpoints, bool isBounded) : IDisposable
{
    /// <summary>With so many bytes of versions a row is long. Shorter ones fit a cell of the smallest pages in use.</summary>
    public const int LongBytes = 900;

    private const string Row = "key, checksum, tombstones, bytes, versions";
    private const string SetRow = "checksum = ?2, tombstones = ?3, bytes = ?4, versions = ?5";

    // SQLite journals a SELECT, so that one that meets the largest size of the database takes only itself back. A plain
    // VALUES takes the whole transaction back, as a full disk does anyway, and saves the copy of a page for each row.
    private readonly SqliteStatement _putShort = new(connection, $"""
        INSERT INTO rows ({Row}) {(isBounded ? "SELECT ?1, ?2, ?3, ?4, ?5 WHERE true" : "VALUES (?1, ?2, ?3, ?4, ?5)")}
        ON CONFLICT (key) DO UPDATE SET {SetRow} WHERE long_row IS NULL
        """);

    private readonly SqliteStatement _putLong = new(connection, $"""
        INSERT INTO long_rows ({Row}, id) SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE true
        ON CONFLICT (id) DO UPDATE SET {SetRow}
        """);

    private readonly SqliteStatement _name = new(connection, $"""
        INSERT INTO rows ({Row}, long_row) SELECT ?1, 0, 0, 0, x'', ?2 WHERE true
        ON CONFLICT (key) DO UPDATE SET checksum = 0, tombstones = 0, bytes = 0, versions = x'', long_row = ?2
        """);

    private readonly SqliteStatement _findLong = new(
        connection, "SELECT id FROM long_rows WHERE id = (SELECT long_row FROM rows WHERE key = ?1) AND key = ?1");
    private readonly SqliteStatement _lastLong = new(connection, "SELECT id FROM long_rows ORDER BY id DESC LIMIT 1");
    private readonly SqliteStatement _removeLong = new(connection, "DELETE FROM long_rows WHERE id = ?1");
    private readonly SqliteStatement _remove = new(connection, "DELETE FROM rows WHERE key = ?1");

    /// <summary>Puts a row in the place of the one of its key; one without bytes removes it.</summary>
    /// <param name="key">The key.</param>
    /// <param name="versions">The canonical bytes of its versions.</param>
    /// <param name="weight">What the row adds to the counts.</param>
    public void Replace(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, RowWeight weight)
    {
        if (versions.IsEmpty)
        {
            Remove(key);
        }
        else
        {
            Put(RawRow.Of(key, versions, weight));
        }
    }

    /// <summary>Puts a row as it is, damaged or not.</summary>
    public void Put(in RawRow row)
    {
        checkpoints.NoteTableChange();
        if (row.Versions.Length >= LongBytes)
        {
            PutLong(row);
        }
        else if (!_putShort.Bind(1, row).RunChanging()) // a long one stands there
        {
            Remove(row.Key);
            _putShort.Bind(1, row).Run();
        }
    }

    public void Remove(ReadOnlySpan<byte> key)
    {
        checkpoints.NoteTableChange();
        if (_findLong.Bind(1, key).Number() is { } id)
        {
            _removeLong.Bind(1, id).Run();
        }

        _remove.Bind(1, key).Run();
    }

    public void Dispose()
    {
        SqliteStatement[] statements = [_putShort, _putLong, _name, _findLong, _lastLong, _removeLong, _remove];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
    }

    // Where there is no room for it, nothing is changed.
    private void PutLong(in RawRow row)
    {
        var known = _findLong.Bind(1, row.Key).Number();
        var id = known ?? (_lastLong.Number() ?? 0) + 1;
        _putLong.Bind(1, row).Bind(6, id).Run();
        if (known is not null)
        {
            return;
        }

        try
        {
            _name.Bind(1, row.Key).Bind(2, id).Run();
        }
        catch (SqliteException) when (connection.IsInTransaction())
        {
            _removeLong.Bind(1, id).Run();
            throw;
        }
    }
}
