namespace DynamoKv.Tests.Node.Transfers;

/// <summary>A store decorator that simulates a full disk or corrupt hints and reports reads to the test.</summary>
internal sealed class InstrumentedReplicaStore(IReplicaStore inner, Func<bool> isFull) : IReplicaStore
{
    /// <summary>Called for each page that is scanned.</summary>
    public Action<IReadOnlyList<KeyValuePair<Key, SiblingSet>>>? OnPageScanned { get; init; }

    /// <summary>Called for each key that a real database would have looked up.</summary>
    public Action<Key>? OnKeyLookup { get; init; }

    /// <summary>Called for each hint whose values are read.</summary>
    public Action<Hint>? OnHintRead { get; init; }

    /// <summary>The keys whose hints are corrupt. The store lists these hints but cannot read them.</summary>
    public IReadOnlySet<Key> DamagedHintKeys { get; init; } = new HashSet<Key>();

    /// <summary>The number of hints that were listed without their values.</summary>
    public int ListedHintCount { get; private set; }

    public int CorruptRowCount { get; set; }

    /// <summary>The number of audited scans after the first page that must be repeated, as after a restart.</summary>
    public int PendingRecounts { get; set; }

    public NodeId Node => inner.Node;

    public StoreStatistics Statistics => inner.Statistics;

    public IReadOnlyList<HintTarget> HintTargets => inner.HintTargets;

    public long Incarnation => inner.Incarnation;

    public long BeginIncarnation(long atLeast) => inner.BeginIncarnation(atLeast);

    public StoredRow Read(Key key) => inner.Read(key);

    public StoredRow Read(Key key, Func<Key, bool> mayHold)
    {
        if (mayHold(key))
        {
            OnKeyLookup?.Invoke(key);
        }

        return inner.Read(key);
    }

    public void Assume(Key key, long valueBytes) => inner.Assume(key, valueBytes);

    public void Write(Key key, SiblingSet versions) => GetWritableStore().Write(key, versions);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => inner.Scan(after, limit);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes)
    {
        var page = inner.Scan(after, limit, bytes);
        OnPageScanned?.Invoke(page);
        return page;
    }

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object owner, Key? after, int limit, long bytes)
    {
        if (after is null || PendingRecounts == 0)
        {
            return Scan(after, limit, bytes);
        }

        PendingRecounts--;
        return null;
    }

    public Hint? ReadHint(NodeId target, Key key) =>
        !DamagedHintKeys.Contains(key) && inner.ReadHint(target, key) is { } hint ? ReportHintReads([hint])[0] : null;

    public IReadOnlyList<Hint> HintsOf(Key key) => DamagedHintKeys.Contains(key) ? [] : inner.HintsOf(key);

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => ReportHintReads(inner.HintsFor(target, limit));

    IReadOnlyList<HintPosition> IReplicaStore.HintPositionsAfter(NodeId target, HintPosition? after, int limit)
    {
        var positions = inner.HintPositionsAfter(target, after, limit);
        ListedHintCount += positions.Count;
        return positions;
    }

    public void WriteHint(Hint hint) => GetWritableStore().WriteHint(hint);

    public void RemoveHint(NodeId target, Key key) => inner.RemoveHint(target, key);

    public byte[]? ReadMetadata(string name) => inner.ReadMetadata(name);

    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content) => GetWritableStore().WriteMetadata(name, content);

    public void Commit() => inner.Commit();

    public void Dispose() => inner.Dispose();

    private IReadOnlyList<Hint> ReportHintReads(IReadOnlyList<Hint> hints)
    {
        foreach (var hint in hints)
        {
            OnHintRead?.Invoke(hint);
        }

        return hints;
    }

    private IReplicaStore GetWritableStore() => isFull() ? throw new StoreFullException("The disk is full.") : inner;
}
