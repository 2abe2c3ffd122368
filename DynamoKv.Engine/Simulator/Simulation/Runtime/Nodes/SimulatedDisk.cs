// A replica store wrapper that simulates a full, corrupt or failing disk.

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>The exception thrown when an injected fault makes a commit fail.</summary>
internal sealed class CommitFailedException(string message) : Exception(message);

/// <summary>Wraps and owns a replica store, applying disk faults and tracking uncommitted writes.</summary>
/// <param name="auditsScans">True to audit scans and count corrupt rows, as a real disk does.</param>
/// <param name="hasReserve">True if a full disk still accepts writes, and leaves it to the node to refuse them.</param>
internal sealed class SimulatedDisk(
    IReplicaStore inner, DiskFaults faults, bool auditsScans = false, bool hasReserve = false) : IReplicaStore
{
    private readonly Dictionary<Key, SiblingSet> _committedRows = [];
    private readonly SortedDictionary<(NodeId Target, Key Key), Hint?> _committedHints = [];
    private readonly HashSet<Key> _rewrittenCorruptKeys = []; // Corrupt rows that were rewritten but not yet committed.
    // Corrupt rows that were detected and not yet rewritten.
    private readonly SortedSet<Key> _detectedCorruptKeys = new(Utf8KeyOrder.Instance);
    private long _detectedCorruptionCount;
    private ScanAudit? _scans; // Null until the first audited scan.
    private DiskMetadata _metadata = faults.Metadata;

    /// <inheritdoc/>
    public NodeId Node => inner.Node;

    TombstoneRuns? IReplicaStore.TombstoneRuns => inner.TombstoneRuns;

    bool IReplicaStore.IsFull => hasReserve && (faults.IsFull || inner.IsFull);

    bool IReplicaStore.IsNearlyFull => faults.IsFull || inner.IsNearlyFull;

    ReserveLevel IReplicaStore.ReserveLevel =>
        hasReserve ? (ReserveLevel)Math.Max((int)faults.ReserveLevel, (int)inner.ReserveLevel) : ReserveLevel.Unused;

    /// <inheritdoc/>
    public StoreStatistics Statistics =>
        _detectedCorruptionCount == 0 ? inner.Statistics : inner.Statistics with { DamagedRows = inner.Statistics.DamagedRows + _detectedCorruptionCount };

    /// <inheritdoc/>
    public IReadOnlyList<Key> DamagedKeys => _detectedCorruptKeys.Count == 0 ? inner.DamagedKeys : [.. inner.DamagedKeys, .. _detectedCorruptKeys];

    /// <inheritdoc/>
    public int CorruptRowCount => auditsScans ? _detectedCorruptKeys.Count : 0;

    public bool HasUncommittedWrites { get; private set; }

    /// <summary>True to keep the last committed values, so the disk can be inspected during a slow commit.</summary>
    public bool RetainsCommittedValues { get; set; }

    /// <inheritdoc/>
    public long Incarnation => inner.Incarnation;

    /// <inheritdoc/>
    public long BeginIncarnation(long atLeast)
    {
        HasUncommittedWrites = true;
        return inner.BeginIncarnation(atLeast);
    }

    /// <inheritdoc/>
    public StoredRow Read(Key key)
    {
        var row = inner.Read(key);
        return row.State == RowState.Present && DetectCorruption(key) ? new StoredRow(RowState.Damaged, SiblingSet.Empty) : row;
    }

    /// <inheritdoc/>
    public StoredRow Read(Key key, Func<Key, bool> mayHold) => faults.HasCorruptRows ? Read(key) : inner.Read(key, mayHold);

    /// <inheritdoc/>
    public void Assume(Key key, long valueBytes) => inner.Assume(key, valueBytes);

    /// <inheritdoc/>
    public void Write(Key key, SiblingSet versions)
    {
        ThrowIfFull(key, static key => $"key '{key}'");
        if (RetainsCommittedValues && !_committedRows.ContainsKey(key))
        {
            _committedRows.Add(key, Read(key).Versions);
        }

        var keysBefore = inner.Statistics.Keys;
        inner.Write(key, versions);
        if (_scans is not null && inner.Statistics.Keys != keysBefore)
        {
            _scans.RecordChange(key, (int)(inner.Statistics.Keys - keysBefore));
        }

        if (faults.HasCorruptRows && faults.IsRowCorrupt(key))
        {
            _rewrittenCorruptKeys.Add(key);
        }

        if (_detectedCorruptKeys.Count > 0)
        {
            _detectedCorruptKeys.Remove(key);
        }

        HasUncommittedWrites = true;
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit)
    {
        var page = inner.Scan(after, limit);
        if (!faults.HasCorruptRows)
        {
            return page;
        }

        var intactRows = page.Where(row => !DetectCorruption(row.Key)).ToList();
        while (intactRows.Count < limit && page.Count == limit)
        {
            page = inner.Scan(page[^1].Key, limit);
            intactRows.AddRange(page.Where(row => !DetectCorruption(row.Key)).Take(limit - intactRows.Count));
        }

        return intactRows;
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object owner, Key? after, int limit, long bytes) => auditsScans
        ? (_scans ??= new ScanAudit(ReadPage, () => CorruptRowCount > 0, RequireAllRows)).Scan(owner, after, limit, bytes)
        : Scan(after, limit);

    /// <inheritdoc/>
    public IReadOnlyList<HintTarget> HintTargets => inner.HintTargets;

    /// <inheritdoc/>
    public Hint? ReadHint(NodeId target, Key key) => inner.ReadHint(target, key);

    /// <inheritdoc/>
    public IReadOnlyList<Hint> HintsOf(Key key) => inner.HintsOf(key);

    /// <inheritdoc/>
    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => inner.HintsFor(target, limit);

    /// <inheritdoc/>
    IReadOnlyList<HintPosition> IReplicaStore.HintPositionsAfter(NodeId target, HintPosition? after, int limit) =>
        inner.HintPositionsAfter(target, after, limit);

    /// <inheritdoc/>
    public void WriteHint(Hint hint)
    {
        ThrowIfFull(hint, static hint => $"a hint for node {hint.Target} (key '{hint.Key}')");
        RetainCommittedHint(hint.Target, hint.Key);
        inner.WriteHint(hint);
        HasUncommittedWrites = true;
    }

    /// <inheritdoc/>
    public void RemoveHint(NodeId target, Key key)
    {
        RetainCommittedHint(target, key);
        inner.RemoveHint(target, key);
        HasUncommittedWrites = true;
    }

    /// <inheritdoc/>
    public byte[]? ReadMetadata(string name) => inner.ReadMetadata(name);

    /// <inheritdoc/>
    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content)
    {
        ThrowIfFull(name, static name => $"the metadata record '{name}'");
        inner.WriteMetadata(name, content);
        _metadata = _metadata.WithNote(name, content?.ToArray());
        HasUncommittedWrites = true;
    }

    /// <inheritdoc/>
    /// <exception cref="CommitFailedException">A commit fault is active.</exception>
    public void Commit()
    {
        if (faults.CommitFaultName is not null)
        {
            throw new CommitFailedException($"The disk on node {Node} failed to commit a write.");
        }

        inner.Commit();
        faults.Metadata = _metadata with { Incarnation = inner.Incarnation };
        HasUncommittedWrites = false;
        if (_committedRows.Count + _committedHints.Count + _rewrittenCorruptKeys.Count > 0)
        {
            ClearCommitTracking();
        }
    }

    /// <summary>Returns all rows as of the last commit, in key order.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> ReadCommitted()
    {
        var rows = new List<KeyValuePair<Key, SiblingSet>>();
        foreach (var (key, versions) in inner.Scan(null, int.MaxValue))
        {
            if (faults.HasCorruptRows && faults.IsRowCorrupt(key))
            {
                continue;
            }

            var committed = _committedRows.GetValueOrDefault(key, versions);
            if (!committed.IsEmpty)
            {
                rows.Add(new KeyValuePair<Key, SiblingSet>(key, committed));
            }
        }

        AddRowsPendingRemoval(rows);
        return rows;
    }

    /// <summary>Returns a row as of the last commit, or an empty set if the row is missing or corrupt.</summary>
    public SiblingSet ReadCommitted(Key key) =>
        faults.IsRowCorrupt(key) ? SiblingSet.Empty : _committedRows.GetValueOrDefault(key) ?? inner.Read(key).Versions;

    public List<Hint> ReadCommittedHints()
    {
        var hints = HintTargets.SelectMany(kept => inner.HintsFor(kept.Target, int.MaxValue)).ToList();
        hints.RemoveAll(hint => _committedHints.ContainsKey((hint.Target, hint.Key)));
        hints.AddRange(_committedHints.Values.OfType<Hint>());
        return hints;
    }

    /// <inheritdoc/>
    public void Dispose() => inner.Dispose();

    private IReadOnlyList<KeyValuePair<Key, SiblingSet>> ReadPage(Key? after, int limit, long bytes, out bool isLast)
    {
        var page = Scan(after, limit);
        isLast = page.Count < limit;
        return page;
    }

    // A simulated disk never hides a row, so a different count is a bug in the audit.
    private void RequireAllRows(long found) =>
        CoreInvariant.Assert(found == inner.Statistics.Keys, "an audited scan must count every row once", found);

    private void ClearCommitTracking()
    {
        foreach (var key in _committedRows.Keys)
        {
            // The commit overwrites any corruption that occurred while the write was pending.
            faults.ClearCorruption(key);
        }

        _committedRows.Clear();
        _committedHints.Clear();
        foreach (var key in _rewrittenCorruptKeys)
        {
            faults.ClearCorruption(key);
        }

        _rewrittenCorruptKeys.Clear();
    }

    private void RetainCommittedHint(NodeId target, Key key)
    {
        if (RetainsCommittedValues)
        {
            _committedHints.TryAdd((target, key), inner.ReadHint(target, key));
        }
    }

    private void AddRowsPendingRemoval(List<KeyValuePair<Key, SiblingSet>> rows)
    {
        var present = rows.Count;
        foreach (var (key, committed) in _committedRows)
        {
            if (!committed.IsEmpty && inner.Read(key).State == RowState.Missing && !faults.IsRowCorrupt(key))
            {
                rows.Add(new KeyValuePair<Key, SiblingSet>(key, committed));
            }
        }

        if (rows.Count > present)
        {
            rows.Sort(static (left, right) => Utf8KeyOrder.Instance.Compare(left.Key, right.Key));
        }
    }

    private bool DetectCorruption(Key key)
    {
        if (!faults.HasCorruptRows || !faults.IsRowCorrupt(key) || _rewrittenCorruptKeys.Contains(key))
        {
            return false;
        }

        if (_detectedCorruptKeys.Add(key))
        {
            _detectedCorruptionCount++;
        }

        return true;
    }

    // Format the message only on failure, because formatting costs more than the write.
    private void ThrowIfFull<T>(T item, Func<T, string> describe)
    {
        if (faults.IsFull && !hasReserve)
        {
            throw new StoreFullException($"The disk on node {Node} is full, so {describe(item)} was not written.");
        }
    }
}
