// Replica store decorators that support injected disk faults.

namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>Opens replica stores that are subject to injected disk faults.</summary>
internal sealed class ChaosStoreFactory(IStoreFactory inner, ICommitInterceptor disk) : IStoreFactory
{
    public IReplicaStore Open(NodeId node) => new ChaosStore(inner.Open(node), disk);

    public void Erase(NodeId node) => inner.Erase(node);

    public void Dispose() => inner.Dispose();
}

/// <summary>A replica store decorator that applies injected disk faults before each commit.</summary>
internal sealed class ChaosStore(IReplicaStore inner, ICommitInterceptor disk) : IReplicaStore
{
    public NodeId Node => inner.Node;

    public long Incarnation => inner.Incarnation;

    TombstoneRuns? IReplicaStore.TombstoneRuns => inner.TombstoneRuns;

    public IReadOnlyList<Key> DamagedKeys => inner.DamagedKeys;

    public int CorruptRowCount => inner.CorruptRowCount;

    public StoreStatistics Statistics => inner.Statistics;

    public IReadOnlyList<HintTarget> HintTargets => inner.HintTargets;

    public bool IsCommitFree => disk.IsCommitFree(inner);

    bool IReplicaStore.IsFull => disk.IsFull || inner.IsFull;

    bool IReplicaStore.IsNearlyFull => disk.IsFull || inner.IsNearlyFull;

    ReserveLevel IReplicaStore.ReserveLevel =>
        disk.IsFull && !inner.IsFull ? ReserveLevel.InUse : inner.ReserveLevel;

    public long BeginIncarnation(long atLeast) => inner.BeginIncarnation(atLeast);

    public StoredRow Read(Key key) => inner.Read(key);

    public StoredRow Read(Key key, Func<Key, bool> mayHold) => inner.Read(key, mayHold);

    public void Assume(Key key, long valueBytes) => inner.Assume(key, valueBytes);

    public void Write(Key key, SiblingSet versions) => inner.Write(key, versions);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => inner.Scan(after, limit);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes) => inner.Scan(after, limit, bytes);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object owner, Key? after, int limit, long bytes) =>
        inner.ScanAudited(owner, after, limit, bytes);

    public Hint? ReadHint(NodeId target, Key key) => inner.ReadHint(target, key);

    public IReadOnlyList<Hint> HintsOf(Key key) => inner.HintsOf(key);

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => inner.HintsFor(target, limit);

    IReadOnlyList<HintPosition> IReplicaStore.HintPositionsAfter(NodeId target, HintPosition? after, int limit) =>
        inner.HintPositionsAfter(target, after, limit);

    public IReadOnlyList<Key> HintKeysAfter(Key? after, int limit) => inner.HintKeysAfter(after, limit);

    public void WriteHint(Hint hint) => inner.WriteHint(hint);

    public void RemoveHint(NodeId target, Key key) => inner.RemoveHint(target, key);

    public byte[]? ReadMetadata(string name) => inner.ReadMetadata(name);

    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content) => inner.WriteMetadata(name, content);

    public void Commit() => disk.Commit(inner);

    public void Tidy() => inner.Tidy();

    public void Dispose() => inner.Dispose();
}
