namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Enumerates the rows in one commit log record. A record holds either one row or, if its key is empty, a
/// <see cref="RowPack"/> whose last row has the record's ID. The reader is valid until the SQL statement advances.
/// </summary>
internal ref struct CommitLogRecordReader
{
    private readonly RawRow _singleRow;
    private ReadOnlySpan<byte> _remainingBytes;
    private long _nextRowId;

    /// <param name="statement">A statement positioned on a record that has the columns in <see cref="Columns"/>.</param>
    public CommitLogRecordReader(SqliteStatement statement)
    {
        RecordId = statement.GetInt64(0);
        _remainingBytes = statement.GetBlob(5);
        _singleRow = new RawRow(statement.GetBlob(1), _remainingBytes, statement.GetInt64(2)) { Tombstones = statement.GetInt64(3), Bytes = statement.GetInt64(4) };
        _nextRowId = _singleRow.Key.IsEmpty ? RecordId - RowPack.CountRows(_remainingBytes) + 1 : RecordId;
    }

    public const string Columns = "id, key, checksum, tombstones, bytes, versions";

    public long RecordId { get; }

    public bool TryReadNext(out long id, out RawRow row)
    {
        id = _nextRowId++;
        if (_singleRow.Key.IsEmpty)
        {
            return RowPack.TryReadNext(ref _remainingBytes, out row);
        }

        row = id == RecordId ? _singleRow.RestoreKey() : default;
        return id == RecordId;
    }
}
