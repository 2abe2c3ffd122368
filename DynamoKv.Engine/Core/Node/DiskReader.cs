namespace DynamoKv.Engine.Node;

/// <summary>Provides read-only access to a node's store for diagnostics.</summary>
/// <remarks>
/// Buffered writes (Dynamo paper, section 6.1) and damaged rows are not visible. Use the reader only between steps of
/// its node.
/// </remarks>
internal readonly struct DiskReader
{
    private readonly IReplicaStore _store;

    internal DiskReader(IReplicaStore store) => _store = store;

    public StoreStatistics Statistics => _store.Statistics;

    internal int CorruptRowCount => _store.CorruptRowCount;

    /// <inheritdoc cref="IReplicaStore.DamagedKeys"/>
    internal IReadOnlyList<Key> CorruptKeys => _store.DamagedKeys;

    /// <inheritdoc cref="IReplicaStore.TombstoneRuns"/>
    internal TombstoneRuns? TombstoneRuns => _store.TombstoneRuns;

    /// <summary>Returns a reader of an in-memory copy of a node's rows and hints.</summary>
    internal static DiskReader CopyOf(
        NodeId node, IEnumerable<KeyValuePair<Key, SiblingSet>> rows, IEnumerable<Hint> hints)
    {
        var store = new MemoryReplicaStore(node, new MemoryDisk());
        foreach (var (key, versions) in rows)
        {
            store.Write(key, versions);
        }

        foreach (var hint in hints)
        {
            store.WriteHint(hint);
        }

        store.Commit();
        return new DiskReader(store);
    }

    internal bool IsCorrupt(Key key) => _store.Read(key).State == RowState.Damaged;

    /// <summary>
    /// Returns up to <paramref name="limit"/> undamaged rows after a key. See
    /// <see cref="IReplicaStore.Scan(Key?, int)"/>.
    /// </summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => _store.Scan(after, limit);

    /// <summary>Returns the undamaged rows after a key, stopping once the row or byte limit is reached.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes) =>
        _store.Scan(after, limit, bytes);

    /// <inheritdoc cref="IReplicaStore.ScanAudited"/>
    internal IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object owner, Key? after, int limit, long bytes) =>
        _store.ScanAudited(owner, after, limit, bytes);

    /// <summary>Returns the versions of a key, or an empty set if the row is missing or damaged.</summary>
    public SiblingSet Read(Key key) => _store.Read(key).Versions;

    /// <summary>Returns all hints for a key, sorted by target node.</summary>
    public IReadOnlyList<Hint> HintsOf(Key key) => _store.HintsOf(key);

    /// <summary>The sorted list of nodes for which hints are stored.</summary>
    public IReadOnlyList<HintTarget> HintTargets => _store.HintTargets;

    /// <summary>Returns the keys of up to <paramref name="limit"/> hints for a target node, oldest first.</summary>
    public IReadOnlyList<Key> HintKeysFor(NodeId target, int limit) => _store.HintKeysFor(target, limit);

    /// <inheritdoc cref="IReplicaStore.HintKeysAfter"/>
    internal IReadOnlyList<Key> HintKeysAfter(Key? after, int limit) => _store.HintKeysAfter(after, limit);
}
