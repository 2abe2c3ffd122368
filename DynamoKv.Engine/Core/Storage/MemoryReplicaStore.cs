using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage;

/// <summary>An in-memory replica store that rolls back uncommitted changes when it is closed.</summary>
internal sealed class MemoryReplicaStore : IReplicaStore
{
    private readonly MemoryDisk _disk;
    private readonly List<KeyValuePair<Key, MemoryRow>> _replacedRows = [];
    private readonly UndoLog _overwrittenBytes = new();
    private TombstoneRuns? _tombstoneRuns; // Created by the first listing.
    private StoreCounts _committedCounts;
    private long _committedIncarnation;
    private bool _isClosed;

    public MemoryReplicaStore(NodeId node, MemoryDisk disk)
    {
        Node = node;
        _disk = disk;
        _committedCounts = disk.Counts;
        _committedIncarnation = disk.Incarnation;
    }

    public NodeId Node { get; }

    public bool ValidatesCallerAssumptions { get; init; }

    public StoreStatistics Statistics
    {
        get
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            var counts = _disk.Counts;
            return new StoreStatistics(counts.Keys, counts.Tombstones, DamagedRows: 0, counts.Bytes);
        }
    }

    public long Incarnation => _disk.Incarnation;

    public bool WaitsForDisk => false;

    // Runs of any length are kept, so that the few keys of a random run exercise them.
    TombstoneRuns IReplicaStore.TombstoneRuns => _tombstoneRuns ??= new TombstoneRuns(minRows: 1);

    public long BeginIncarnation(long atLeast)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        return _disk.Incarnation = Math.Max(_disk.Incarnation + 1, atLeast);
    }

    public StoredRow Read(Key key)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        return _disk.Rows.TryGetValue(key, out var row)
            ? new StoredRow(RowState.Present, row.Versions)
            : new StoredRow(RowState.Missing, SiblingSet.Empty);
    }

    public StoredRow Read(Key key, Func<Key, bool> mayHold) =>
        ValidatesCallerAssumptions && _disk.Rows.ContainsKey(key) && !mayHold(key)
            ? throw CreateUnexpectedRowException(key)
            : Read(key);

    public void Assume(Key key, long valueBytes)
    {
        if (ValidatesCallerAssumptions
            && _disk.Rows.GetValueOrDefault(key).Weight != RowWeight.ForLiveValue(key, valueBytes))
        {
            throw new InvalidOperationException($"Node {Node} expected a live row of {valueBytes} bytes for key '{key}', but the store has no such row.");
        }
    }

    public void Write(Key key, SiblingSet versions)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        var weight = RowWeight.FromVersions(key, versions);
        if (weight.Keys == 0)
        {
            RecordReplacement(key, Remove(key), weight);
            return;
        }

        if (weight.Tombstones == 0)
        {
            _tombstoneRuns?.RecordLiveWrite(key);
        }

        ref var row = ref GetOrAddRowRef(key);
        var next = _disk.StoresEncodedRows ? row.Overwrite(versions.EncodedBytes, weight, _overwrittenBytes) : new MemoryRow(versions, weight);
        if (!ReferenceEquals(next.Content, row.Content) || next.OwnedLength != row.OwnedLength || weight != row.Weight)
        {
            RecordReplacement(key, row, weight);
            row = next;
        }
    }

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => Scan(after, limit, long.MaxValue);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        var page = new List<KeyValuePair<Key, SiblingSet>>();
        foreach (var key in _disk.GetKeysAfter(after))
        {
            var row = _disk.Rows[key];
            page.Add(new(key, row.Versions));
            bytes -= row.Weight.Bytes;
            if (page.Count == limit || bytes <= 0)
            {
                break;
            }
        }

        return page;
    }

    public IReadOnlyList<HintTarget> HintTargets => _disk.Hints.Targets;

    public Hint? ReadHint(NodeId target, Key key) => _disk.Hints.Read(target, key);

    public IReadOnlyList<Hint> HintsOf(Key key) => _disk.Hints.GetHintsForKey(key);

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => _disk.Hints.GetHintsForTarget(target, limit);

    IReadOnlyList<HintPosition> IReplicaStore.HintPositionsAfter(NodeId target, HintPosition? after, int limit) =>
        _disk.Hints.GetPositionsAfter(target, after, limit);

    public void WriteHint(Hint hint) => _disk.Hints.Write(hint.Target, hint.Key, hint);

    public void RemoveHint(NodeId target, Key key) => _disk.Hints.Write(target, key, null);

    public byte[]? ReadMetadata(string name) => _disk.Hints.ReadMetadata(name);

    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content) =>
        _disk.Hints.WriteMetadata(name, content?.ToArray());

    public void Commit()
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        _disk.Hints.Commit();
        _replacedRows.Clear();
        _overwrittenBytes.Commit();
        _committedCounts = _disk.Counts;
        _committedIncarnation = _disk.Incarnation;
    }

    public void Dispose()
    {
        if (_isClosed)
        {
            return;
        }

        _isClosed = true;
        _disk.Hints.Rollback();
        _overwrittenBytes.Rollback();
        for (var i = _replacedRows.Count - 1; i >= 0; i--)
        {
            var (key, row) = _replacedRows[i];
            if (row.Weight.Keys == 0)
            {
                Remove(key);
            }
            else
            {
                GetOrAddRowRef(key) = row;
            }
        }

        _disk.Counts = _committedCounts;
        _disk.Incarnation = _committedIncarnation;
        _disk.OpenStore = null;
    }

    private InvalidOperationException CreateUnexpectedRowException(Key key) => new($"Node {Node} expected key '{key}' to be absent, but the store has a row for it.");

    private void RecordReplacement(Key key, in MemoryRow before, RowWeight after)
    {
        _replacedRows.Add(new(key, before));
        _disk.Counts = _disk.Counts.Replace(before.Weight, after);
    }

    private MemoryRow Remove(Key key)
    {
        if (_disk.Rows.Remove(key, out var removed))
        {
            _disk.OnKeyRemoved(key);
        }

        return removed;
    }

    private ref MemoryRow GetOrAddRowRef(Key key)
    {
        ref var place = ref CollectionsMarshal.GetValueRefOrAddDefault(_disk.Rows, key, out var exists);
        if (!exists)
        {
            _disk.OnKeyAdded(key);
        }

        return ref place;
    }
}
