using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Groups the blocks of the change buffer into disjoint key ranges, in memory.</summary>
/// <remarks>Blocks that share a key always overlap, so all changes to a key are in one range.</remarks>
internal sealed class ChangeIndex
{
    private readonly List<ChangeRange> _rangesByKey = [];

    // Oversized ranges come first, and the others follow from oldest to newest.
    private readonly SortedSet<ChangeRange> _rangesByUrgency = new(Comparer<ChangeRange>.Create(
        (left, right) => (right.IsOversized, left.Blocks[0].Id).CompareTo((left.IsOversized, right.Blocks[0].Id))));

    /// <summary>The total size of the blocks.</summary>
    public long Bytes { get; private set; }

    /// <summary>The range to merge next, or null if the buffer is empty.</summary>
    public ChangeRange? MostUrgent => _rangesByUrgency.Min;

    public ChangeRange? Find(ReadOnlySpan<byte> key) =>
        FindAtOrAfter(key) is { } range && range.Contains(key) ? range : null;

    /// <summary>Returns the range that contains the key, or else the first range after the key.</summary>
    public ChangeRange? FindAtOrAfter(ReadOnlySpan<byte> key) => _rangesByKey.ElementAtOrDefault(Search(key));

    public ChangeRange? FindAfter(ChangeRange range) => _rangesByKey.ElementAtOrDefault(Search(range.LastKey) + 1);

    /// <summary>Adds a block, and joins all the ranges that it overlaps.</summary>
    public void Add(ChangeBlock block)
    {
        List<ChangeBlock> blocks = [block];
        var position = Search(block.FirstKey);
        while (position < _rangesByKey.Count
            && _rangesByKey[position].FirstKey.AsSpan().SequenceCompareTo(block.LastKey) <= 0)
        {
            blocks.AddRange(RemoveAt(position).Blocks);
        }

        var range = new ChangeRange(blocks);
        _rangesByKey.Insert(position, range);
        _rangesByUrgency.Add(range);
        Bytes += range.Bytes;
    }

    /// <summary>Removes blocks of one range. The remaining blocks may form several smaller ranges.</summary>
    public void Remove(IReadOnlyList<ChangeBlock> blocks)
    {
        foreach (var remaining in RemoveAt(Search(blocks[0].FirstKey)).Blocks.Except(blocks))
        {
            Add(remaining);
        }
    }

    private ChangeRange RemoveAt(int position)
    {
        var range = _rangesByKey[position];
        _rangesByKey.RemoveAt(position);
        _rangesByUrgency.Remove(range);
        Bytes -= range.Bytes;
        return range;
    }

    // Returns the position of the first range that does not end before the key.
    private int Search(ReadOnlySpan<byte> key)
    {
        var found = CollectionsMarshal.AsSpan(_rangesByKey).BinarySearch(new SearchTarget(key));
        return found < 0 ? ~found : found;
    }

    private readonly ref struct SearchTarget(ReadOnlySpan<byte> key) : IComparable<ChangeRange>
    {
        private readonly ReadOnlySpan<byte> _key = key;

        public int CompareTo(ChangeRange? range) => _key.SequenceCompareTo(range!.LastKey);
    }
}
