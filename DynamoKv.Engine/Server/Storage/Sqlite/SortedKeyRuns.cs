namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Stores distinct keys, as arena offsets, in sorted runs plus a tail that is sorted on demand. This is cheaper than a
/// tree, because most keys are read in order only once, during a flush.
/// </summary>
internal sealed class SortedKeyRuns(RowArena arena)
{
    private const int MinRunLength = 512;

    // Every scan searches each run, so short runs are merged. This limit keeps each merge brief.
    private const int MaxMergedLength = 32_768;

    private readonly List<int[]> _runs = [];
    private readonly List<int> _tail = [];
    private int[]? _sortedTail;
    private int _sealedKeyCount;

    public int Count => _sealedKeyCount + _tail.Count;

    public void Add(int offset)
    {
        _tail.Add(offset);
        _sortedTail = null;
    }

    /// <summary>Keeps only the first <paramref name="count"/> keys. Keys in sealed runs cannot be discarded.</summary>
    public void Truncate(int count)
    {
        _tail.RemoveRange(count - _sealedKeyCount, Count - count);
        _sortedTail = null;
    }

    /// <summary>Turns the tail into a sorted run if the tail is long enough or no more keys will be added.</summary>
    public void Seal(bool isLast)
    {
        if (_tail.Count < MinRunLength && !(isLast && _tail.Count > 0))
        {
            return;
        }

        _runs.Add(GetSortedTail());
        while (_runs is [.., var older, var newer]
            && older.Length < 2 * newer.Length && older.Length + newer.Length <= MaxMergedLength)
        {
            _runs.RemoveAt(_runs.Count - 1);
            _runs[^1] = Merge(older, newer);
        }

        _sealedKeyCount += _tail.Count;
        _tail.Clear();
        _sortedTail = null;
    }

    public void Clear()
    {
        _runs.Clear();
        _tail.Clear();
        _sortedTail = null;
        _sealedKeyCount = 0;
    }

    public void AddRunsTo(SortedKeyMerger merger)
    {
        foreach (var run in _runs)
        {
            merger.AddRun(arena, run);
        }

        if (_tail.Count > 0)
        {
            merger.AddRun(arena, GetSortedTail());
        }
    }

    private int Compare(int left, int right) => arena.GetKeyBytes(left).SequenceCompareTo(arena.GetKeyBytes(right));

    private int[] Merge(int[] left, int[] right)
    {
        var merged = new int[left.Length + right.Length];
        for (var (i, j, next) = (0, 0, 0); next < merged.Length; next++)
        {
            merged[next] = j == right.Length || (i < left.Length && Compare(left[i], right[j]) < 0) ? left[i++] : right[j++];
        }

        return merged;
    }

    private int[] GetSortedTail()
    {
        if (_sortedTail is null)
        {
            _sortedTail = [.. _tail];
            Array.Sort(_sortedTail, Compare);
        }

        return _sortedTail;
    }
}
