using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Reads rows, short or long (<see cref="SqliteRowWriter"/>): a key, canonical bytes, their checksum, and what the row
/// adds to the counts.
/// </summary>
internal sealed class SqliteRowReader(SqliteConnection connection, DamagedRows damage) : IDisposable
{
    private const string Row = "checksum, tombstones, bytes, versions";
    private const int LongRowColumn = 4, KeyColumn = 5;

    private readonly SqliteStatement _read = new(connection, $"SELECT {Row}, long_row FROM rows WHERE key = ?1");
    private readonly SqliteStatement _readLong = new(connection, $"SELECT {Row} FROM long_rows WHERE id = ?1 AND key = ?2");
    private readonly SqliteStatement _scan = new(connection, $"SELECT {Row}, long_row, key FROM rows WHERE key > ?1 ORDER BY key");

    /// <summary>The key of the row at which a scan stands; good until the next step.</summary>
    public ReadOnlySpan<byte> ScannedKey => _scan.Blob(KeyColumn);

    public StoredRow Read(ReadOnlySpan<byte> key, out RowWeight weight)
    {
        try
        {
            weight = default;
            return !_read.Bind(1, key).Step() ? new StoredRow(RowState.Missing, SiblingSet.Empty)
                : TryDecode(_read, key, out weight) is { } versions ? new StoredRow(RowState.Present, versions)
                : new StoredRow(RowState.Damaged, SiblingSet.Empty);
        }
        finally
        {
            _read.Reset();
        }
    }

    /// <summary>What a row adds to the counts, damaged or not.</summary>
    public RowWeight Weigh(ReadOnlySpan<byte> key)
    {
        try
        {
            return _read.Bind(1, key).Step() ? WeightOf(Whole(_read, key)) : default;
        }
        finally
        {
            _readLong.Reset();
            _read.Reset();
        }
    }

    /// <summary>Begins a scan; each row of it is one <see cref="StepScan"/> away. To be ended.</summary>
    public void BeginScan(ReadOnlySpan<byte> after) => _scan.Bind(1, after);

    public bool StepScan() => _scan.Step();

    /// <summary>The row at which the scan stands; null: it is damaged.</summary>
    public KeyValuePair<Key, SiblingSet>? ScannedRow() => TryDecode(_scan, ScannedKey, out _) is { } versions
        ? new(RowCodec.TryKey(ScannedKey)!.Value, versions)
        : null;

    public void EndScan() => _scan.Reset();

    public void Dispose()
    {
        _read.Dispose();
        _readLong.Dispose();
        _scan.Dispose();
    }

    private static RowWeight WeightOf(SqliteStatement row) => new(1, (int)row.Integer(1), row.Integer(2));

    // A long row that is lost leaves its key without versions, which is damage as any other.
    private SqliteStatement Whole(SqliteStatement row, ReadOnlySpan<byte> key) =>
        row.Integer(LongRowColumn) is not 0 and var id && _readLong.Bind(1, id).Bind(2, key).Step() ? _readLong : row;

    private SiblingSet? TryDecode(SqliteStatement found, ReadOnlySpan<byte> key, out RowWeight weight)
    {
        try
        {
            var row = Whole(found, key);
            weight = WeightOf(row);
            var decoded = RowCodec.TryDecode(key, row.Blob(3), row.Integer(0));
            if (decoded is null)
            {
                damage.Meet(key);
            }

            return decoded;
        }
        finally
        {
            _readLong.Reset();
        }
    }
}
