namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Collects rows in key order into a block that overlaps at most one existing range.</summary>
/// <remarks>A block that overlapped two ranges would join them, and ranges would grow with every flush.</remarks>
internal sealed class ChangeBlockBuilder(ChangeBuffer buffer)
{
    // Larger blocks are cheaper to write and to delete, but a lookup follows the chain of their pages.
    private const int TargetBytes = 16 << 10;

    private readonly RowPack _rows = new();
    private ChangeRange? _range, _nextRange;

    public bool IsEmpty => _rows.Count == 0;

    /// <summary>Returns true if the key can be added. Within a range, a block may exceed its usual size.</summary>
    public bool Accepts(ReadOnlySpan<byte> key) =>
        (_nextRange is null || key.SequenceCompareTo(_nextRange.FirstKey) < 0)
        && _rows.Bytes.Length < (_range?.Contains(key) == true ? 2 * TargetBytes : TargetBytes);

    public void Add(in RawRow row)
    {
        if (IsEmpty)
        {
            _range = buffer.Index.FindAtOrAfter(row.Key);
            _nextRange = _range is null ? null : buffer.Index.FindAfter(_range);
        }

        _rows.Add(row);
    }

    /// <summary>Appends the collected rows to the buffer, if there are any.</summary>
    public void Write()
    {
        if (!IsEmpty)
        {
            buffer.Append(_rows);
        }
    }

    public void Clear() => _rows.Clear();
}
