// Checks that a scan of a store has skipped no rows.
namespace DynamoKv.Engine.Storage;

/// <summary>Reads the rows after a key, and reports whether any rows follow.</summary>
internal delegate IReadOnlyList<KeyValuePair<Key, SiblingSet>> RowPageReader(Key? after, int limit, long bytes, out bool isLast);

/// <summary>
/// Counts the rows of scans that run page by page while rows are added and removed, so that a scan that reaches the
/// end can be compared with the store's total. A damaged B-tree can skip rows without any error.
/// </summary>
/// <param name="hasCorruptRows">Corrupt rows are skipped and reported separately, so no page counts while any exist.</param>
/// <param name="requireAllRows">Receives the number of rows that a complete scan found, and throws if it is too low.</param>
internal sealed class ScanAudit(RowPageReader readPage, Func<bool> hasCorruptRows, Action<long> requireAllRows)
{
    private const int RecountRowsPerCall = 1_000;
    private const int MaxUnownedScans = 16; // A node runs three routine scans, plus its listings and exports.

    private readonly List<Counter> _counters = [];
    private bool _hasUncommittedChanges;

    /// <summary>Reads a page. See <see cref="IReplicaStore.ScanAudited"/>.</summary>
    /// <param name="owner">
    /// Identifies a scan that must be counted. Without an owner, the result is never null, and the page is counted
    /// only if it starts at the first row or continues a recent page.
    /// </param>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>>? Scan(object? owner, Key? after, int limit, long bytes)
    {
        var counter = Take(owner, after);
        var isBehind = counter?.TryRewind(after) == false && !hasCorruptRows();
        var page = readPage(isBehind ? counter!.Position : after, isBehind ? RecountRowsPerCall : limit, bytes, out var isLast);
        if (counter is not null && (owner is not null || !(isLast || hasCorruptRows())))
        {
            _counters.Add(counter);
        }

        if (counter is not null && !hasCorruptRows())
        {
            foreach (var row in page)
            {
                counter.Add(row.Key);
            }

            if (isLast)
            {
                requireAllRows(counter.Rows);
                counter.SkipTo(after);
            }
        }

        return isBehind ? null : page;
    }

    /// <param name="change">1 if the row was added, or -1 if it was removed.</param>
    public void RecordChange(Key key, int change)
    {
        _hasUncommittedChanges = true;
        foreach (var counter in _counters)
        {
            counter.RecordChange(key, change);
        }
    }

    public void Commit() => _hasUncommittedChanges = false;

    // On a full disk, maintenance rolls back repeatedly without changing any row, which must not restart the counts.
    public void Rollback()
    {
        if (_hasUncommittedChanges)
        {
            _counters.Clear();
        }

        _hasUncommittedChanges = false;
    }

    private Counter? Take(object? owner, Key? after)
    {
        _counters.RemoveAll(counter => counter.Owner?.IsAlive == false);
        var unowned = _counters.FindAll(counter => counter.Owner is null);
        var found = owner is not null ? _counters.Find(counter => counter.Owner?.Target == owner)
            : unowned.FindLast(counter => counter.Position == after) ?? unowned.FindLast(counter => counter.Contains(after));
        if ((found ?? (unowned.Count >= MaxUnownedScans ? unowned[0] : null)) is { } removed)
        {
            _counters.Remove(removed);
        }

        return found ?? (owner is not null ? new Counter(new WeakReference(owner)) : after is null ? new Counter(null) : null);
    }

    private sealed class Counter(WeakReference? owner)
    {
        // A transfer resumes inside its last page, or retries a batch that spans a few pages.
        private const int MinRecentKeys = 2_048;

        // The keys after the checkpoint, up to and including the position.
        private readonly List<Key> _recentKeys = [];
        private (Key? Key, long Rows) _checkpoint;
        private int _changesSincePage; // Counts only the changes among the recent keys.

        public WeakReference? Owner => owner;

        /// <summary>The key up to which rows have been counted, or null at the start.</summary>
        public Key? Position { get; private set; }

        /// <summary>The number of rows up to and including <see cref="Position"/>.</summary>
        public long Rows => _checkpoint.Rows + _recentKeys.Count;

        public bool Contains(Key? key) => key is not null && IsAtOrBefore(_checkpoint.Key, key) && IsAtOrBefore(key, Position);

        /// <summary>Moves back to a key. Returns false if rows before that key still have to be counted.</summary>
        public bool TryRewind(Key? key)
        {
            _changesSincePage = 0;
            if (!IsAtOrBefore(_checkpoint.Key, key))
            {
                (_checkpoint, Position) = (default, null);
                _recentKeys.Clear();
            }

            if (!IsAtOrBefore(key, Position))
            {
                return false;
            }

            var kept = _recentKeys.FindLastIndex(recent => IsAtOrBefore(recent, key)) + 1;
            _recentKeys.RemoveRange(kept, _recentKeys.Count - kept);
            Position = key;
            return true;
        }

        /// <summary>Counts the next row.</summary>
        public void Add(Key key)
        {
            Position = key;
            Insert(_recentKeys.Count, key);
        }

        /// <summary>Moves forward to a key, after the last row has been counted.</summary>
        public void SkipTo(Key? key) => Position = IsAtOrBefore(key, Position) ? Position : key;

        public void RecordChange(Key key, int change)
        {
            if (IsAtOrBefore(key, _checkpoint.Key))
            {
                _checkpoint.Rows += change;
            }
            else if (IsAtOrBefore(key, Position))
            {
                var index = _recentKeys.BinarySearch(key, Utf8KeyOrder.Instance);
                if (change > 0 && index < 0)
                {
                    Insert(~index, key);
                }
                else if (change < 0 && index >= 0)
                {
                    _recentKeys.RemoveAt(index);
                }

                // Most listings never continue, and their recent keys would slow down every later write among them.
                if (owner is null && ++_changesSincePage == MinRecentKeys)
                {
                    _checkpoint = (Position, Rows);
                    _recentKeys.Clear();
                }
            }
        }

        // Null precedes every key.
        private static bool IsAtOrBefore(Key? left, Key? right) =>
            left is not { } first || (right is { } second && Utf8KeyOrder.Instance.Compare(first, second) <= 0);

        private void Insert(int index, Key key)
        {
            _recentKeys.Insert(index, key);
            if (_recentKeys.Count == 2 * MinRecentKeys)
            {
                _checkpoint = (_recentKeys[MinRecentKeys - 1], _checkpoint.Rows + MinRecentKeys);
                _recentKeys.RemoveRange(0, MinRecentKeys);
            }
        }
    }
}
