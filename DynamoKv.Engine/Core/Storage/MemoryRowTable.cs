namespace DynamoKv.Engine.Storage;

/// <summary>
/// Rows by their keys: a hash table with chains. Unlike a dictionary it can fetch the buckets of many keys side by side,
/// then their entries, then their rows (<see cref="CacheLine"/>).
/// </summary>
internal sealed class MemoryRowTable
{
    private const int None = 0; // this entry stays empty
    private const int FirstEntries = 8;

    private int[] _buckets = new int[2 * FirstEntries]; // a power of two
    private Entry[] _entries = new Entry[FirstEntries];
    private int _count;

    /// <summary>The keys, in no order.</summary>
    public IEnumerable<Key> Keys => _entries.Skip(1).Take(_count).Select(entry => entry.Key);

    /// <summary>The row of a key; the default: it has none.</summary>
    public ref readonly MemoryRow this[Key key] => ref _entries[LinkTo(key)].Row;

    /// <summary>Where a key's row stands, until another key comes or goes; a new one is the default.</summary>
    public ref MemoryRow PlaceOf(Key key, out bool isNew)
    {
        var index = LinkTo(key);
        isNew = index == None;
        if (isNew)
        {
            index = Add(key);
        }

        return ref _entries[index].Row;
    }

    /// <summary>Takes a key out; false: it was not there. The last entry fills the gap.</summary>
    public bool Remove(Key key, out MemoryRow removed)
    {
        ref var link = ref LinkTo(key);
        var gap = link;
        removed = _entries[gap].Row;
        if (gap == None)
        {
            return false;
        }

        link = _entries[gap].Next;
        if (gap != _count)
        {
            LinkTo(_entries[_count].Key) = gap;
            _entries[gap] = _entries[_count];
        }

        _entries[_count--] = default;
        return true;
    }

    /// <summary>Brings the rows of a few keys into the processor's cache.</summary>
    public void Prefetch(ReadOnlySpan<Key> keys)
    {
        var entries = _entries;
        Span<int> found = stackalloc int[Math.Min(keys.Length, CacheLine.MostKeys)];
        for (var at = 0; at < found.Length; at++)
        {
            found[at] = BucketOf(keys[at]);
        }

        foreach (var index in found)
        {
            CacheLine.Fetch(entries[index].Next + entries[index].Row.OwnBytes);
        }

        for (var at = 0; at < found.Length; at++)
        {
            ref readonly var first = ref entries[found[at]];
            found[at] = first.Key.GetHashCode() == keys[at].GetHashCode() ? found[at] : first.Next; // few chains are longer
        }

        foreach (var index in found)
        {
            CacheLine.Fetch((entries[index].Key.Text?.Length ?? 0) + entries[index].Row.Bytes.Length);
        }

        foreach (var index in found)
        {
            CacheLine.FetchStart(entries[index].Row.Bytes);
        }
    }

    private ref int BucketOf(Key key) => ref _buckets[key.GetHashCode() & (_buckets.Length - 1)];

    // What names the key's entry, or else the end of its chain.
    private ref int LinkTo(Key key)
    {
        ref var link = ref BucketOf(key);
        while (link != None && _entries[link].Key != key)
        {
            link = ref _entries[link].Next;
        }

        return ref link;
    }

    private int Add(Key key)
    {
        if (_count + 1 == _entries.Length)
        {
            Array.Resize(ref _entries, 2 * _entries.Length);
            _buckets = new int[2 * _entries.Length];
            for (var index = 1; index <= _count; index++)
            {
                Chain(index);
            }
        }

        _entries[++_count].Key = key;
        Chain(_count);
        return _count;
    }

    private void Chain(int index)
    {
        ref var bucket = ref BucketOf(_entries[index].Key);
        (_entries[index].Next, bucket) = (bucket, index);
    }

    private struct Entry
    {
        public int Next;
        public Key Key;
        public MemoryRow Row;
    }
}
