using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Holds the newest row of each key in one <see cref="ChangeRange"/>, in key order.</summary>
/// <remarks>Loading another range reuses the buffers, which are large enough to cause full collections.</remarks>
internal sealed class SortedChanges(ChangeBuffer buffer)
{
    private readonly RowPack _rows = new();
    private readonly List<int> _offsets = [];

    /// <summary>The loaded range, or null if no range is loaded.</summary>
    public ChangeRange? Range { get; private set; }

    public int Count => _offsets.Count;

    public RawRow this[int position] => _rows.GetRow(_offsets[position]);

    /// <summary>Loads a range, unless it is already loaded.</summary>
    public void Load(ChangeRange range)
    {
        if (range == Range)
        {
            return;
        }

        Range = null;
        _rows.Clear();
        _offsets.Clear();
        foreach (var block in range.Blocks)
        {
            for (var rows = buffer.ReadBlock(block); RowPack.TryReadNext(ref rows, out var row);)
            {
                _offsets.Add(_rows.Bytes.Length);
                _rows.Add(row);
            }
        }

        // Newer rows have higher offsets, so the first row of each key is its newest.
        _offsets.Sort((left, right) => CompareKeys(left, right) is not 0 and var order ? order : right - left);
        RemoveOlderRows();
        Range = range;
    }

    /// <summary>Returns the position of the first row whose key is greater than the given key.</summary>
    public int FindAfter(ReadOnlySpan<byte> key)
    {
        var found = CollectionsMarshal.AsSpan(_offsets).BinarySearch(new SearchTarget(_rows, key));
        return found < 0 ? ~found : found + 1;
    }

    private int CompareKeys(int left, int right) => _rows.GetKey(left).SequenceCompareTo(_rows.GetKey(right));

    private void RemoveOlderRows()
    {
        var kept = 0;
        for (var position = 0; position < _offsets.Count; position++)
        {
            if (kept == 0 || CompareKeys(_offsets[kept - 1], _offsets[position]) != 0)
            {
                _offsets[kept++] = _offsets[position];
            }
        }

        CollectionsMarshal.SetCount(_offsets, kept);
    }

    private readonly ref struct SearchTarget(RowPack rows, ReadOnlySpan<byte> key) : IComparable<int>
    {
        private readonly ReadOnlySpan<byte> _key = key;

        public int CompareTo(int offset) => _key.SequenceCompareTo(rows.GetKey(offset));
    }
}
