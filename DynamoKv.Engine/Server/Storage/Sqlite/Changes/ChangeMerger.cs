namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Moves rows from the change buffer to the main table, one key range at a time.</summary>
/// <remarks>
/// A range's blocks are deleted only after all their rows are in the table. Until then they supersede the table, so a
/// merge can be abandoned or interrupted by a crash at any point.
/// </remarks>
internal sealed class ChangeMerger(ChangeBuffer buffer, SqliteRowWriter table)
{
    private readonly SortedChanges _rows = new(buffer);
    private ChangeRange? _range;
    private int _mergedRows;

    /// <summary>Merges the given rows, and at least the given bytes, while the buffer or a range is too large.</summary>
    public void Merge(long rows, long bytes, long maxBufferBytes)
    {
        while ((rows > 0 || bytes > 0) && (_range ?? TryStart(maxBufferBytes)) is { } range)
        {
            for (; _mergedRows < _rows.Count && (rows > 0 || bytes > 0); _mergedRows++, rows--)
            {
                var row = _rows[_mergedRows];
                table.Apply(row);
                bytes -= row.Key.Length + row.Versions.Length;
            }

            if (_mergedRows == _rows.Count)
            {
                buffer.Delete(range.Blocks);
                _range = null;
            }
        }
    }

    /// <summary>Abandons the current merge. Call when its blocks may have been rewritten or rolled back.</summary>
    public void Cancel() => _range = null;

    private ChangeRange? TryStart(long maxBufferBytes)
    {
        if (buffer.Index.MostUrgent is not { } range || !(range.IsOversized || buffer.Index.Bytes > maxBufferBytes))
        {
            return null;
        }

        _rows.Load(range);
        _mergedRows = 0;
        return _range = range;
    }
}
