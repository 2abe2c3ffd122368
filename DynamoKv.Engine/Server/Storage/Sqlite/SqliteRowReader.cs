using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Reads rows, short or long (<see cref="SqliteRowWriter"/>): a key, canonical bytes, their checksum, and what the row
/// adds to the counts.
/// </summary>
internal sealed class SqliteRowReader(SqliteConnection connection, DamagedRows damage) : IDisposable
{
    // A long row that is lost leaves its key without versions, which is damage as any other.
    private const string Rows = """
        (SELECT rows.key,
            coalesce(long.checksum, rows.checksum) AS checksum,
            coalesce(long.tombstones, rows.tombstones) AS tombstones,
            coalesce(long.bytes, rows.bytes) AS bytes,
            coalesce(long.versions, rows.versions) AS versions
        FROM rows LEFT JOIN long_rows AS long ON long.id = rows.long_row AND long.key = rows.key)
        """;

    private readonly SqliteStatement _read = new(
        connection, $"SELECT checksum, tombstones, bytes, versions FROM {Rows} WHERE key = ?1");
    private readonly SqliteStatement _weigh = new(connection, $"SELECT tombstones, bytes FROM {Rows} WHERE key = ?1");
    private readonly SqliteStatement _scan = new(
        connection, $"SELECT checksum, key, versions FROM {Rows} WHERE key > ?1 ORDER BY key");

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
        _scan.Dispose();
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
