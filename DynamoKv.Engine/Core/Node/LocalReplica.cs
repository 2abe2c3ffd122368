using DynamoKv.Engine.Node.Buffering;

namespace DynamoKv.Engine.Node;

/// <summary>A node's own copy of the keys.</summary>
internal sealed class LocalReplica(NodeScope scope, IReplicaStore store)
{
    /// <summary>So many keys are best told to <see cref="Expect"/> at a time.</summary>
    public const int Ahead = 32;

    private readonly VersionRules _rules = scope.Options.VersionRules;
    private readonly HashSet<Key> _damaged = []; // rows found damaged and not written since; looked up only
    private readonly WriteBuffer _buffer = new(scope, store);

    /// <summary>Names the writes that this node coordinates.</summary>
    public DotSource Dots { get; } = new(scope, store);

    /// <summary>Rows that were acknowledged from memory and wait for the disk.</summary>
    public WriteBuffer Buffer => _buffer;

    /// <summary>The node's disk; rows that wait in <see cref="Buffer"/> are not on it.</summary>
    public IReplicaStore Store => store;

    /// <summary>Hears of every row that changes, with what is held now. Null: nobody wants to know.</summary>
    public Action<Key, SiblingSet>? Changed { get; set; }

    /// <summary>
    /// Hears of every row that is found damaged, each time it is met anew. Null: nobody wants to know.
    /// </summary>
    public Action<Key>? FoundDamaged { get; set; }

    /// <summary>Hears of keys that are about to be written, and where they lie. Null: nobody wants to know.</summary>
    public Action<ReadOnlySpan<Key>, ReadOnlySpan<RingPosition>>? Expected { get; set; }

    /// <summary>Tells the digest of a key's row from memory. 0: there is no whole row; null: only the disk knows.</summary>
    public Func<Key, ulong?> DigestOf { get; set; } = static _ => null;

    public VersionRules Rules => _rules;

    public StoreStatistics Statistics => store.Statistics;

    /// <summary>Whether the store did not have the row at hand that was read last.</summary>
    public bool HadToFetch { get; private set; }

    // A store asks this before it goes to its disk.
    private Func<Key, bool> MayHold => field ??= key => HadToFetch = DigestOf(key) != 0;

    /// <summary>
    /// What a write would leave in the place of a sole version that lies in memory, made without a copy of that. Null:
    /// it takes <see cref="Read"/> and the rules, and no dot was used.
    /// </summary>
    public MadeVersion? TryMakeOver(Key key, NewVersion write)
    {
        if (!TryPeek(key, out var held) || Dots.IsUnkept(key) || store.HintsOf(key).Count > 0
            || !DottedRules.IsValueOver(held, write.Context, write.IsTombstone))
        {
            return null;
        }

        var dot = Dots.Next();
        return new MadeVersion(DottedRules.ValueOver(held, write.Context, write.Content, dot, scope.Now), dot, Replaces: default);
    }

    /// <summary>The whole rows after a key; what waits in memory is written first.</summary>
    public ScannedRows Scan(Key? after, ScanSize size) => Flush()
        ? ScannedRows.Of(store.Scan(after, size.Rows, size.Bytes), size)
        : ScannedRows.Of(_buffer.AddTo(store.Scan(after, size.Rows), after, size.Rows), size);

    /// <summary>Writes what waits in memory. False: the disk is full, and some of it still waits.</summary>
    public bool Flush() => _buffer.Flush(FlushReason.Scan);

    /// <summary>These keys are about to be read and written: what that looks at is fetched for all together.</summary>
    public void Expect(ReadOnlySpan<Key> keys, ReadOnlySpan<RingPosition> positions)
    {
        store.Prefetch(keys);
        Expected?.Invoke(keys, positions);
    }

    /// <summary>What is held of the key; null: the row is damaged and counts as missing.</summary>
    public SiblingSet? Read(Key key)
    {
        HadToFetch = false;
        if (_buffer.TryRead(key, out var waiting))
        {
            return waiting;
        }

        var row = store.Read(key, MayHold);
        if (row.State != RowState.Damaged)
        {
            return row.Versions;
        }

        if (_damaged.Add(key))
        {
            Dots.BeginLife();
            scope.Counters.DamagedRows++;
            scope.Outbox.Trace(new TraceEvent.RowDamaged(key));
            FoundDamaged?.Invoke(key);
        }

        return null;
    }

    /// <summary>Whether the key's row is known to have this digest; the disk is not asked. 0 is that of no row.</summary>
    public bool Holds(Key key, ulong digest) => digest != 0 && DigestOf(key) == digest;

    /// <summary>Merges versions into what is held. False: the disk is full, nothing changed.</summary>
    /// <param name="replaces">A row that the versions leave nothing of: where that is held, it is not read.</param>
    public bool Merge(
        OperationId? operation, Key key, SiblingSet versions, StoreReason reason, bool isDurable = true, ReplacedRow replaces = default)
    {
        if (!_buffer.IsOn && Holds(key, replaces.Digest))
        {
            store.Assume(key, replaces.ValueBytes);
            return Replace(operation, key, versions, reason);
        }

        if (TryPeek(key, out var older) && DottedRules.Overwrites(versions, older))
        {
            return Replace(operation, key, versions, reason);
        }

        var held = Read(key);
        var merged = held is null ? versions : _rules.Merge(held, versions);
        var isStored = held is not null && merged.Equals(held) && !(isDurable && _buffer.TryRead(key, out _));
        return isStored || Replace(operation, key, merged, reason, isDurable);
    }

    /// <summary>Removes a row for good. False: the disk is full, nothing changed.</summary>
    public bool Remove(Key key, SiblingSet held, RemoveReason reason)
    {
        try
        {
            store.Write(key, SiblingSet.Empty);
        }
        catch (StoreFullException)
        {
            return false; // even forgetting takes room for a moment
        }

        _buffer.Forget(key);
        if (reason == RemoveReason.HandedOver)
        {
            Dots.OnForgotten(held);
        }

        _damaged.Remove(key);
        Changed?.Invoke(key, SiblingSet.Empty);
        scope.Outbox.Trace(new TraceEvent.RowRemoved(key, reason));
        return true;
    }

    /// <summary>
    /// Replaces what is held; a damaged row counts as empty. False: the disk is full, nothing changed.
    /// </summary>
    /// <param name="isDurable">False: with buffered writes on, memory is enough (Dynamo 6.1).</param>
    public bool Replace(OperationId? operation, Key key, SiblingSet versions, StoreReason reason, bool isDurable = true)
    {
        var isBuffered = !isDurable && _buffer.IsOn;
        if (!(isBuffered ? _buffer.TryAdd(key, versions) : TryWrite(operation, key, versions)))
        {
            return false;
        }

        Changed?.Invoke(key, versions);
        if (scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.VersionsStored(operation, key, versions, reason, isBuffered));
        }

        return true;
    }

    private bool TryPeek(Key key, out SoleVersion sole) =>
        SoleVersion.TryRead(_rules is DottedRules && !_buffer.IsOn ? store.Peek(key) : [], out sole);

    private bool TryWrite(OperationId? operation, Key key, SiblingSet versions)
    {
        try
        {
            store.Write(key, versions);
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, full.Message));
            return false;
        }

        _buffer.Forget(key);
        if (_damaged.Count > 0)
        {
            _damaged.Remove(key);
        }

        return true;
    }
}
