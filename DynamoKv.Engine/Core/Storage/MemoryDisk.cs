namespace DynamoKv.Engine.Storage;

/// <summary>The rows, the counts and the incarnation of one node, in memory; they outlast its store.</summary>
internal sealed class MemoryDisk
{
    private SortedSet<Key>? _sortedKeys; // made by the first scan

    /// <summary>Whether rows are kept as bytes.</summary>
    public bool KeepsBytes { get; init; }

    /// <summary>
    /// The rows; written by the open store only, which calls <see cref="KeyAdded"/> and <see cref="KeyRemoved"/>.
    /// </summary>
    public MemoryRowTable Rows { get; } = new();

    /// <summary>Hints and notes.</summary>
    public MemoryHints Hints { get; } = new();

    /// <summary>The counts of the rows.</summary>
    public StoreCounts Counts { get; set; }

    /// <summary>The newest incarnation; 0 before the first.</summary>
    public long Incarnation { get; set; }

    /// <summary>The store that is open on this disk; null when there is none.</summary>
    public MemoryReplicaStore? OpenStore { get; set; }

    /// <summary>A key has joined the rows.</summary>
    public void KeyAdded(Key key) => _sortedKeys?.Add(key);

    /// <summary>A key has left them.</summary>
    public void KeyRemoved(Key key) => _sortedKeys?.Remove(key);

    /// <summary>The keys after one (null: all), in the order of a scan.</summary>
    public IEnumerable<Key> KeysAfter(Key? after)
    {
        var keys = _sortedKeys ??= new SortedSet<Key>(Rows.Keys, Utf8KeyOrder.Instance);
        return after is not { } last ? keys
            : keys.Count == 0 || keys.Comparer.Compare(last, keys.Max) >= 0 ? []
            : keys.GetViewBetween(last, keys.Max).SkipWhile(key => key == last);
    }
}
