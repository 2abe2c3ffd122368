namespace DynamoKv.Engine.Storage;

/// <summary>
/// Remembers the key ranges of a store that hold only tombstones, so that a consumer that polls a queue does not read
/// its finished jobs again each time. The ranges are in memory, and forgetting one costs only a scan.
/// </summary>
internal sealed class TombstoneRuns
{
    private const int MaxRuns = 16;
    private const int MinRows = 100;

    // The most recently used run is last. After is exclusive, and null at the start of the store.
    private readonly List<(Key? After, Key Last)> _runs = [];

    /// <summary>Returns the key after which a scan for live rows can start, instead of the given key.</summary>
    public Key? Skip(Key? after)
    {
        var index = _runs.FindLastIndex(run => Compare(run.After, after) <= 0 && Compare(after, run.Last) < 0);
        if (index < 0)
        {
            return after;
        }

        var found = _runs[index];
        _runs.RemoveAt(index);
        _runs.Add(found);
        return found.Last;
    }

    /// <summary>Remembers the tombstones at the start of a page. No write may have followed the scan.</summary>
    public void Record(Key? after, IReadOnlyList<KeyValuePair<Key, SiblingSet>> page)
    {
        var count = page.TakeWhile(row => !row.Value.HasLiveValue).Count();
        var index = _runs.FindLastIndex(run => run.Last == after);
        if (index >= 0 && count > 0)
        {
            _runs[index] = (_runs[index].After, page[count - 1].Key);
        }
        else if (count >= MinRows)
        {
            _runs.Add((after, page[count - 1].Key));
            _runs.RemoveRange(0, Math.Max(0, _runs.Count - MaxRuns));
        }
    }

    /// <summary>Forgets the runs around a key. The store must call this whenever it writes a live row.</summary>
    public void Forget(Key key)
    {
        for (var index = _runs.Count - 1; index >= 0; index--)
        {
            if (Compare(key, _runs[index].Last) <= 0 && Compare(_runs[index].After, key) < 0)
            {
                _runs.RemoveAt(index);
            }
        }
    }

    public void Clear() => _runs.Clear();

    private static int Compare(Key? left, Key? right) => left is { } first && right is { } second
        ? Utf8KeyOrder.Instance.Compare(first, second)
        : left.HasValue.CompareTo(right.HasValue);
}
