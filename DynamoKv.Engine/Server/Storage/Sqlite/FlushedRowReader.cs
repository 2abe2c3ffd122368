using DynamoKv.Engine.Storage.Sqlite.Changes;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Reads flushed rows from the change buffer, or from the main table if the buffer lacks the key.</summary>
internal sealed class FlushedRowReader(SqliteRowReader table, ChangeBuffer changes, CorruptRowTracker corruptRows)
{
    private readonly ChangeCursor _changes = new(changes);
    private bool _hasTableRow;

    // Negative if the scan is on a table row, positive if on a change, and zero if the change supersedes the table row.
    private int _order;

    /// <summary>The key at the scan's current position. Valid until the next step.</summary>
    public ReadOnlySpan<byte> CurrentKey => _order < 0 ? table.CurrentKey : _changes.Current.Key;

    public StoredRow Read(ReadOnlySpan<byte> key, out RowWeight weight)
    {
        if (!changes.TryGet(key, out var row))
        {
            return table.Read(key, out weight);
        }

        weight = row.Weight;
        return Decode(row);
    }

    /// <summary>Returns a row's contribution to the store statistics, even if the row is corrupted.</summary>
    public RowWeight GetWeight(ReadOnlySpan<byte> key) =>
        changes.TryGet(key, out var row) ? row.Weight : table.GetWeight(key);

    /// <summary>Moves to the first key after the given one, if any. Call <see cref="EndScan"/> when done.</summary>
    public bool BeginScan(ReadOnlySpan<byte> after)
    {
        _changes.Seek(after);
        table.BeginScan(after);
        _hasTableRow = table.StepScan();
        return SelectSmallerKey();
    }

    public bool StepScan()
    {
        _hasTableRow = _order <= 0 ? table.StepScan() : _hasTableRow;
        if (_order >= 0)
        {
            _changes.Advance();
        }

        return SelectSmallerKey();
    }

    /// <summary>Returns the row at the scan's current position, or null if the row is removed or corrupted.</summary>
    public KeyValuePair<Key, SiblingSet>? ReadCurrentRow() => _order < 0 ? table.ReadCurrentRow()
        : Decode(_changes.Current) is { State: RowState.Present } row
            ? new(RowCodec.DecodeKeyOrNull(CurrentKey)!.Value, row.Versions)
            : null;

    /// <summary>Checks the order of the table key at which the scan stopped. The scan cannot continue afterward.</summary>
    /// <remarks>If damage made that key too large, newer rows were merged in ahead of the intact rows behind it.</remarks>
    public void VerifyStop() => _hasTableRow = _hasTableRow && table.StepScan();

    public void EndScan() => table.EndScan();

    private bool SelectSmallerKey()
    {
        _order = !_changes.HasRow ? -1 : !_hasTableRow ? 1 : table.CurrentKey.SequenceCompareTo(_changes.Current.Key);
        return _hasTableRow || _changes.HasRow;
    }

    private StoredRow Decode(in RawRow row)
    {
        if (row.IsRemoval)
        {
            return new StoredRow(RowState.Missing, SiblingSet.Empty);
        }

        if (RowCodec.TryDecode(row.Key, row.Versions, row.Checksum) is { } versions)
        {
            return new StoredRow(RowState.Present, versions);
        }

        corruptRows.MarkCorrupt(row.Key);
        return new StoredRow(RowState.Damaged, SiblingSet.Empty);
    }
}
