using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Reads and writes rows: a key, canonical bytes, their checksum, and what the row adds to the counts.
/// </summary>
internal sealed class SqliteRowTable(SqliteConnection connection, DamagedRows damage, bool isBounded) : IDisposable
{
    private readonly SqliteStatement _read = new(
        connection, "SELECT checksum, tombstones, bytes, versions FROM rows WHERE key = ?1");
    private readonly SqliteStatement _weigh = new(connection, "SELECT tombstones, bytes FROM rows WHERE key = ?1");
    private readonly SqliteStatement _remove = new(connection, "DELETE FROM rows WHERE key = ?1");
    private readonly SqliteStatement _scan = new(
        connection, "SELECT checksum, key, versions FROM rows WHERE key > ?1 ORDER BY key");

    // SQLite journals a SELECT, so that one that meets the largest size of the database takes only itself back. A plain
    // VALUES takes the whole transaction back, as a full disk does anyway, and saves the copy of a page for each row.
    private readonly SqliteStatement _replace = new(connection, $"""
        INSERT INTO rows (key, checksum, tombstones, bytes, versions)
        {(isBounded ? "SELECT ?1, ?2, ?3, ?4, ?5 WHERE true" : "VALUES (?1, ?2, ?3, ?4, ?5)")}
        ON CONFLICT (key) DO UPDATE SET checksum = ?2, tombstones = ?3, bytes = ?4, versions = ?5
        """);

    /// <summary>The key of the row at which a scan stands; good until the next step.</summary>
    public ReadOnlySpan<byte> ScannedKey => _scan.Blob(1);

    public StoredRow Read(ReadOnlySpan<byte> key, out RowWeight weight)
    {
        try
        {
            if (!_read.Bind(1, key).Step())
            {
                weight = default;
                return new StoredRow(RowState.Missing, SiblingSet.Empty);
            }

            weight = new RowWeight(1, (int)_read.Integer(1), _read.Integer(2));
            return TryDecode(key, _read.Blob(3), _read.Integer(0)) is { } versions
                ? new StoredRow(RowState.Present, versions)
                : new StoredRow(RowState.Damaged, SiblingSet.Empty);
        }
        finally
        {
            _read.Reset();
        }
    }

    public RowWeight Weigh(ReadOnlySpan<byte> key)
    {
        try
        {
            return _weigh.Bind(1, key).Step()
                ? new RowWeight(1, (int)_weigh.Integer(0), _weigh.Integer(1))
                : default;
        }
        finally
        {
            _weigh.Reset();
        }
    }

    /// <summary>Puts a row in the place of the one of its key; one without bytes removes it.</summary>
    /// <param name="key">The key.</param>
    /// <param name="versions">The canonical bytes of its versions.</param>
    /// <param name="weight">What the row adds to the counts.</param>
    public void Replace(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, RowWeight weight)
    {
        if (versions.IsEmpty)
        {
            _remove.Bind(1, key).Run();
            return;
        }

        Put(RawRow.Of(key, versions, weight));
    }

    /// <summary>Puts a row as it is, damaged or not.</summary>
    public void Put(in RawRow row) =>
        _replace.Bind(1, row.Key).Bind(2, row.Checksum).Bind(3, row.Tombstones).Bind(4, row.Bytes).Bind(5, row.Versions).Run();

    /// <summary>Begins a scan; each row of it is one <see cref="StepScan"/> away. To be ended.</summary>
    public void BeginScan(ReadOnlySpan<byte> after) => _scan.Bind(1, after);

    public bool StepScan() => _scan.Step();

    /// <summary>The row at which the scan stands; null: it is damaged.</summary>
    public KeyValuePair<Key, SiblingSet>? ScannedRow() => TryDecode(ScannedKey, _scan.Blob(2), _scan.Integer(0)) is { } versions
        ? new(RowCodec.TryKey(ScannedKey)!.Value, versions)
        : null;

    public void EndScan() => _scan.Reset();

    public void Dispose()
    {
        _read.Dispose();
        _weigh.Dispose();
        _remove.Dispose();
        _scan.Dispose();
        _replace.Dispose();
    }

    private SiblingSet? TryDecode(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, long checksum)
    {
        var decoded = RowCodec.TryDecode(key, versions, checksum);
        if (decoded is null)
        {
            damage.Meet(key);
        }

        return decoded;
    }
}
