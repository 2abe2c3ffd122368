namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Counts the rows that each backup or transfer has passed. Unlike in <see cref="ScanAudit"/>, a count lasts as long as
/// its owner, and a count that is lost starts again from the first row.
/// </summary>
internal sealed class OwnedScanAudits
{
    private readonly List<Counter> _counters = [];
    private bool _hasUncommittedChanges;

    public Counter GetOrAdd(object owner)
    {
        if (_counters.Find(counter => counter.Owner.Target == owner) is not { } found)
        {
            _counters.Add(found = new Counter(new WeakReference(owner)));
        }

        return found;
    }

    public void RemoveAbandoned() => _counters.RemoveAll(counter => !counter.Owner.IsAlive);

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

    internal sealed class Counter(WeakReference owner)
    {
        // A transfer resumes inside its last page, or retries a batch that spans a few pages.
        private const int MinRecentKeys = 2_048;

        // The keys after the checkpoint, up to and including the position.
        private readonly List<Key> _recentKeys = [];
        private (Key? Key, long Rows) _checkpoint;

        public WeakReference Owner => owner;

        /// <summary>The key up to which rows have been counted, or null at the start.</summary>
        public Key? Position { get; private set; }

        /// <summary>The number of rows up to and including <see cref="Position"/>.</summary>
        public long Rows => _checkpoint.Rows + _recentKeys.Count;

        /// <summary>Moves back to a key. Returns false if rows before that key still have to be counted.</summary>
        public bool TryRewind(Key? key)
        {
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
