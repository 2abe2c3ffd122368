namespace DynamoKv.Engine.Storage;

/// <summary>An in-memory disk that retains a node's data after its store is closed.</summary>
internal sealed class MemoryDisk
{
    private SortedSet<Key>? _sortedKeys; // Built by the first scan.

    public bool StoresEncodedRows { get; init; }

    /// <summary>Only the open store may modify the rows, and it must call OnKeyAdded and OnKeyRemoved.</summary>
    public Dictionary<Key, MemoryRow> Rows { get; } = [];

    public MemoryHintStore Hints { get; } = new();

    public StoreCounts Counts { get; set; }

    /// <summary>The latest incarnation number, or 0 if the node has never started.</summary>
    public long Incarnation { get; set; }

    /// <summary>The store that is open on this disk, or null if there is none.</summary>
    public MemoryReplicaStore? OpenStore { get; set; }

    public void OnKeyAdded(Key key) => _sortedKeys?.Add(key);

    public void OnKeyRemoved(Key key) => _sortedKeys?.Remove(key);

    /// <summary>Returns the keys that follow the given key in scan order. A null key returns all keys.</summary>
    public IEnumerable<Key> GetKeysAfter(Key? after)
    {
        var keys = _sortedKeys ??= new SortedSet<Key>(Rows.Keys, Utf8KeyOrder.Instance);
        return after is not { } last ? keys
            : keys.Count == 0 || keys.Comparer.Compare(last, keys.Max) >= 0 ? []
            : keys.GetViewBetween(last, keys.Max).SkipWhile(key => key == last);
    }
}
