using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Reads the rows that <see cref="SqliteRowWriter"/> writes and verifies their checksums.</summary>
internal sealed class SqliteRowReader(SqliteConnection connection, CorruptRowTracker corruptRows) : IDisposable
{
    private const string RowColumns = "checksum, tombstones, bytes, versions";
    private const int LargeRowIdColumn = 4, KeyColumn = 5;

    private readonly SqliteStatement _read = new(connection, $"SELECT {RowColumns}, long_row FROM rows WHERE key = ?1");
    private readonly SqliteStatement _readLarge = new(connection, $"SELECT {RowColumns} FROM long_rows WHERE id = ?1 AND key = ?2");
    private readonly SqliteStatement _scan = new(connection, $"SELECT {RowColumns}, long_row, key FROM rows WHERE key > ?1 ORDER BY key");

    private readonly SqliteStatement _preceding = new(connection, "SELECT key FROM rows WHERE key <= ?1 ORDER BY key DESC");

    private readonly List<byte> _currentKey = [];

    /// <summary>The key at the scan's current position. Valid until the next step.</summary>
    public ReadOnlySpan<byte> CurrentKey => CollectionsMarshal.AsSpan(_currentKey);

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

    /// <summary>Returns a row's contribution to the store statistics, even if the row is corrupted.</summary>
    public RowWeight GetWeight(ReadOnlySpan<byte> key)
    {
        try
        {
            return _read.Bind(1, key).Step() ? ReadWeight(ResolveLargeRow(_read, key)) : default;
        }
        finally
        {
            _readLarge.Reset();
            _read.Reset();
        }
    }

    /// <summary>Starts a scan. Call <see cref="StepScan"/> for each row and <see cref="EndScan"/> when done.</summary>
    public void BeginScan(ReadOnlySpan<byte> after)
    {
        // A damaged key can mislead the search past intact rows. The search then ends right after that key.
        try
        {
            if (_preceding.Bind(1, after).Step() && _preceding.GetBlob(0).ToArray() is var found && _preceding.Step())
            {
                RequireAscending(_preceding.GetBlob(0), found);
            }
        }
        finally
        {
            _preceding.Reset();
        }

        _scan.Bind(1, after);
        _currentKey.Clear();
        _currentKey.AddRange(after);
    }

    public bool StepScan()
    {
        if (!_scan.Step())
        {
            return false;
        }

        // One bit turns a blob into text with the same bytes. Text sorts first, so lookups would miss intact rows.
        if (!_scan.IsBlob(KeyColumn))
        {
            throw SqliteErrors.Corrupt("a key has the wrong type");
        }

        var key = _scan.GetBlob(KeyColumn);
        RequireAscending(CurrentKey, key);
        _currentKey.Clear();
        _currentKey.AddRange(key);
        return true;
    }

    /// <summary>Returns the row at the scan's current position, or null if the row is corrupted.</summary>
    public KeyValuePair<Key, SiblingSet>? ReadCurrentRow() => TryDecode(_scan, CurrentKey, out _) is { } versions
        ? new(RowCodec.DecodeKeyOrNull(CurrentKey)!.Value, versions)
        : null;

    public void EndScan() => _scan.Reset();

    public void Dispose()
    {
        _read.Dispose();
        _readLarge.Dispose();
        _scan.Dispose();
        _preceding.Dispose();
    }

    private static void RequireAscending(ReadOnlySpan<byte> earlier, ReadOnlySpan<byte> later)
    {
        if (earlier.SequenceCompareTo(later) >= 0)
        {
            throw SqliteErrors.Corrupt("its keys are out of order");
        }
    }

    private static RowWeight ReadWeight(SqliteStatement row) => new(1, (int)row.GetInt64(1), row.GetInt64(2));

    // A missing large row yields no versions, which is reported as corruption.
    private SqliteStatement ResolveLargeRow(SqliteStatement row, ReadOnlySpan<byte> key) =>
        row.GetInt64(LargeRowIdColumn) is not 0 and var id && _readLarge.Bind(1, id).Bind(2, key).Step() ? _readLarge : row;

    private SiblingSet? TryDecode(SqliteStatement found, ReadOnlySpan<byte> key, out RowWeight weight)
    {
        try
        {
            var row = ResolveLargeRow(found, key);
            weight = ReadWeight(row);
            var decoded = RowCodec.TryDecode(key, row.GetBlob(3), row.GetInt64(0));
            if (decoded is null)
            {
                corruptRows.MarkCorrupt(key);
            }

            return decoded;
        }
        finally
        {
            _readLarge.Reset();
        }
    }
}
