namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Counts the rows of scans that run page by page while rows are added and removed, so that a scan that reaches the
/// end can be compared with the store's total. A damaged B-tree can skip rows without any error.
/// </summary>
internal sealed class ScanAudit
{
    // A node runs three routine scans, plus its listings and exports.
    private const int MaxScans = 16;

    private readonly List<LatestPage> _pages = [];

    /// <summary>Returns the number of rows up to and including a key, or null if no scan has just passed it.</summary>
    public long? Resume(Key? after)
    {
        if (after is not { } key)
        {
            return 0;
        }

        var index = _pages.FindLastIndex(page => page.Last == key);
        index = index >= 0 ? index : _pages.FindLastIndex(page => page.Contains(key));
        if (index < 0)
        {
            return null;
        }

        var found = _pages[index];
        _pages.RemoveAt(index);
        return found.RowsBefore + (found.Search(key) is var position && position < 0 ? ~position : position + 1);
    }

    public void Suspend(long rowsBefore, List<KeyValuePair<Key, SiblingSet>> page)
    {
        _pages.RemoveRange(0, Math.Max(0, _pages.Count + 1 - MaxScans));
        _pages.Add(new LatestPage(page.ConvertAll(row => row.Key)) { RowsBefore = rowsBefore });
    }

    /// <param name="change">1 if the row was added, or -1 if it was removed.</param>
    public void RecordChange(Key key, int change)
    {
        foreach (var page in _pages)
        {
            page.RecordChange(key, change);
        }
    }

    public void Clear() => _pages.Clear();

    private sealed class LatestPage(List<Key> keys)
    {
        private readonly Key _first = keys[0];
        private readonly int _maxCount = keys.Count + 1_000;

        public Key Last { get; } = keys[^1];

        public long RowsBefore { get; set; }

        // After many inserts, the page keeps only its total, and the scan can resume only at its last key.
        private bool IsSummarized { get; set; }

        public bool Contains(Key key) => !IsSummarized
            && Utf8KeyOrder.Instance.Compare(key, _first) >= 0 && Utf8KeyOrder.Instance.Compare(key, Last) <= 0;

        public int Search(Key key) => keys.BinarySearch(key, Utf8KeyOrder.Instance);

        public void RecordChange(Key key, int change)
        {
            if (Utf8KeyOrder.Instance.Compare(key, Last) > 0)
            {
                return;
            }

            if (!Contains(key))
            {
                RowsBefore += change;
            }
            else if (change < 0)
            {
                keys.Remove(key);
            }
            else if (Search(key) is < 0 and var position)
            {
                keys.Insert(~position, key);
            }

            if (keys.Count > _maxCount)
            {
                (RowsBefore, IsSummarized) = (RowsBefore + keys.Count, true);
                keys.Clear();
            }
        }
    }
}
