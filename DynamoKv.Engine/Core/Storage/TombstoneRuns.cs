namespace DynamoKv.Engine.Storage;

/// <summary>
/// Remembers the key ranges of a store that hold almost only tombstones, so that a consumer that polls a queue does not
/// read its finished jobs again each time. The ranges are in memory, and forgetting one costs only a scan.
/// </summary>
/// <param name="minRows">The number of rows from which a new range is worth remembering.</param>
internal sealed class TombstoneRuns(int minRows)
{
    private const int MaxRuns = 16;
    private const int MaxWrittenKeysPerRun = 1_000;

    // Reading one key costs about as much as scanning several rows, so a run holds only sparse live rows.
    private const int MinRowsPerLiveRow = 10;

    private readonly List<TombstoneRun> _runs = []; // The most recently used run is last.

    /// <summary>Returns a run that a scan for live rows after the given key can skip, or null.</summary>
    public TombstoneRun? Find(Key? after)
    {
        var found = _runs.FindLast(run => run.Follows(after));
        if (found is not null)
        {
            _runs.Remove(found);
            _runs.Add(found);
        }

        return found;
    }

    /// <summary>Remembers the tombstones of a page. No write may have followed the scan.</summary>
    public void Record(Key? after, IReadOnlyList<KeyValuePair<Key, SiblingSet>> page)
    {
        var run = _runs.FindLast(one => one.Last == after);

        // Half of a run's capacity is left for later writes.
        var capacity = (MaxWrittenKeysPerRun / 2) - (run?.WrittenKeyCount ?? 0);
        var count = CountSkippableRows(page, Math.Min(capacity, page.Count / MinRowsPerLiveRow));
        if (count < (run is null ? minRows : 1))
        {
            return;
        }

        if (run is null)
        {
            _runs.Add(run = new TombstoneRun(after, page[count - 1].Key));
            _runs.RemoveRange(0, Math.Max(0, _runs.Count - MaxRuns));
        }

        run.Last = page[count - 1].Key;
        foreach (var row in page.Take(count).Where(row => row.Value.HasLiveValue))
        {
            run.AddWrittenKey(row.Key);
        }
    }

    /// <summary>Adds a key to the runs around it. The store must call this whenever it writes a live row.</summary>
    public void RecordLiveWrite(Key key)
    {
        for (var index = _runs.Count - 1; index >= 0; index--)
        {
            if (_runs[index].Contains(key))
            {
                _runs[index].AddWrittenKey(key);
                if (_runs[index].WrittenKeyCount > MaxWrittenKeysPerRun)
                {
                    _runs.RemoveAt(index);
                }
            }
        }
    }

    public void Clear() => _runs.Clear();

    // Counts the rows up to the last tombstone that has at most the given number of live rows before it.
    private static int CountSkippableRows(IReadOnlyList<KeyValuePair<Key, SiblingSet>> page, int maxLiveRows)
    {
        var count = 0;
        for (var (index, live) = (0, 0); index < page.Count && live <= Math.Max(0, maxLiveRows); index++)
        {
            (count, live) = page[index].Value.HasLiveValue ? (count, live + 1) : (index + 1, live);
        }

        return count;
    }
}
