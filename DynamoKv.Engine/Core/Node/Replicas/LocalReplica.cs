using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Buffering;
using DynamoKv.Engine.Node.Writes;

namespace DynamoKv.Engine.Node.Replicas;

/// <summary>Reads and writes the rows that this node stores, through the optional write buffer.</summary>
internal sealed class LocalReplica(NodeScope scope, IReplicaStore store)
{
    private readonly VersionRules _versionRules = scope.Options.VersionRules;
    // The keys whose rows are damaged and not yet rewritten. Never enumerated.
    private readonly HashSet<Key> _damagedKeys = [];
    private readonly WriteBuffer _buffer = new(scope, store);

    public DotGenerator DotGenerator { get; } = new(scope, store);

    public WriteBuffer Buffer => _buffer;

    /// <summary>The underlying store, which does not include the rows in <see cref="Buffer"/>.</summary>
    public IReplicaStore Store => store;

    public RowDigestIndex Digests { get; } = new(scope);

    /// <summary>The number of rows written or removed since the node started.</summary>
    public long ChangeCount { get; private set; }

    /// <summary>The number of writes since the node started that added a tombstone, or a key with a TTL.</summary>
    public long TemporaryRowCount { get; private set; }

    /// <summary>The number of writes to keys that this node does not replicate, while it was leaving.</summary>
    public long LateOrphanCount { get; private set; }

    public VersionRules Rules => _versionRules;

    public StoreStatistics Statistics => store.Statistics;

    /// <summary>True while the node stores only what <see cref="DiskReserveRules"/> allows.</summary>
    public bool IsDiskFull => scope.HasDiskReserve && store.IsFull;

    public ReserveLevel ReserveLevel => scope.HasDiskReserve ? store.ReserveLevel : ReserveLevel.Unused;

    public bool LastReadMissedCache { get; private set; }

    // The store calls this filter before it reads from disk.
    private Func<Key, bool> DiskReadFilter => field ??= key => LastReadMissedCache = Digests.Find(key) != 0;

    /// <summary>Flushes the write buffer and returns the undamaged rows after a key.</summary>
    public ScannedPage Scan(Key? after, ScanLimits size) => Flush()
        ? ScannedPage.Create(store.Scan(after, size.Rows, size.Bytes), size)
        : ScannedPage.Create(_buffer.MergeIntoPage(store.Scan(after, size.Rows), after, size.Rows), size);

    /// <summary>Scans like <see cref="Scan"/>, but through <see cref="IReplicaStore.ScanAudited"/>.</summary>
    public ScannedPage? ScanAudited(object owner, Key? after, ScanLimits size)
    {
        var isFlushed = Flush();
        return store.ScanAudited(owner, after, size.Rows, isFlushed ? size.Bytes : long.MaxValue) is { } rows
            ? ScannedPage.Create(isFlushed ? rows : _buffer.MergeIntoPage(rows, after, size.Rows), size)
            : null;
    }

    /// <summary>Flushes the write buffer. Returns false if the disk is full and some rows remain buffered.</summary>
    public bool Flush() => _buffer.Flush(FlushReason.Scan);

    /// <summary>Returns a key's versions, or null if the row is damaged and must be treated as missing.</summary>
    public SiblingSet? Read(Key key)
    {
        LastReadMissedCache = false;
        if (_buffer.TryRead(key, out var buffered))
        {
            return buffered;
        }

        var row = store.Read(key, DiskReadFilter);
        if (row.State != RowState.Damaged)
        {
            return row.Versions;
        }

        if (_damagedKeys.Add(key))
        {
            DotGenerator.StartIncarnation();
            scope.Counters.DamagedRows++;
            scope.Outbox.Trace(new TraceEvent.RowDamaged(key));
            Digests.Update(key, SiblingSet.Empty);
        }

        return null;
    }

    /// <summary>Returns true if a key's row has the given nonzero digest. Never reads from disk.</summary>
    public bool HasDigest(Key key, ulong digest) => digest != 0 && Digests.Find(key) == digest;

    /// <summary>Merges versions into the stored row. Returns false, and changes nothing, if the disk is full.</summary>
    /// <param name="replaces">
    /// A row that the versions fully supersede. If that row is the stored one, the read is skipped.
    /// </param>
    public bool Merge(
        OperationId? operation, Key key, SiblingSet versions, StoreReason reason, bool isDurable = true, ReplacedRow replaces = default)
    {
        if (!_buffer.IsEnabled && HasDigest(key, replaces.Digest))
        {
            store.Assume(key, replaces.ValueBytes);
            return Replace(operation, key, versions, reason);
        }

        var stored = Read(key);
        var merged = stored is null ? versions : _versionRules.Merge(stored, versions);
        var isStored = stored is not null && merged.Equals(stored) && !(isDurable && _buffer.TryRead(key, out _));
        return isStored || Replace(operation, key, merged, reason, isDurable);
    }

    /// <summary>Removes a row permanently. Returns false, and changes nothing, if the disk is full.</summary>
    public bool Remove(Key key, SiblingSet stored, RemoveReason reason)
    {
        try
        {
            store.Write(key, SiblingSet.Empty);
        }
        catch (StoreFullException)
        {
            return false; // Even a removal temporarily needs free space.
        }

        _buffer.Remove(key);
        if (reason == RemoveReason.HandedOver)
        {
            DotGenerator.RecordDroppedVersions(stored);
        }

        _damagedKeys.Remove(key);
        ChangeCount++;
        Digests.Update(key, SiblingSet.Empty);
        scope.Outbox.Trace(new TraceEvent.RowRemoved(key, reason));
        return true;
    }

    /// <summary>
    /// Overwrites a row, even a damaged one. Returns false, and changes nothing, if the disk is full.
    /// </summary>
    /// <param name="isDurable">False to allow the write to be buffered in memory (Dynamo paper, section 6.1).</param>
    public bool Replace(OperationId? operation, Key key, SiblingSet versions, StoreReason reason, bool isDurable = true)
    {
        if (IsDiskFull && FindRefusalReason(key, versions, reason) is { } refusal)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, refusal));
            return false;
        }

        var isBuffered = !isDurable && _buffer.IsEnabled;
        if (!(isBuffered ? _buffer.TryAdd(key, versions) : TryWrite(operation, key, versions)))
        {
            return false;
        }

        ChangeCount++;
        LateOrphanCount += scope.IsLeaving && !scope.GetReplicaGroup(key).Contains(scope.Self) ? 1 : 0;
        Digests.Update(key, versions);
        if (scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.VersionsStored(operation, key, versions, reason, isBuffered));
        }

        return true;
    }

    private string? FindRefusalReason(Key key, SiblingSet versions, StoreReason reason) =>
        DiskReserveRules.FindRefusalReason(
            scope.Self, ReserveLevel, Read(key) ?? SiblingSet.Empty, versions, reason == StoreReason.Coordinated);

    private bool TryWrite(OperationId? operation, Key key, SiblingSet versions)
    {
        try
        {
            var before = versions.IsTemporary ? store.Statistics : (StoreStatistics?)null;
            store.Write(key, versions);
            TemporaryRowCount += before is var (keys, tombstones, _, _) && Statistics.Keys + Statistics.Tombstones > keys + tombstones ? 1 : 0;
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, full.Message));
            return false;
        }

        _buffer.Remove(key);
        if (_damagedKeys.Count > 0)
        {
            _damagedKeys.Remove(key);
        }

        return true;
    }
}
