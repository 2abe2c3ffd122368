namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Holds the active memtable, which accepts writes, and the frozen memtable that is being flushed.</summary>
internal sealed class Memtables
{
    private Memtable? _spareMemtable;

    public Memtable Active { get; private set; } = new();

    /// <summary>The memtable that is being flushed, or null if no flush is in progress.</summary>
    public Memtable? Frozen { get; private set; }

    /// <summary>The approximate number of commit log rows. Some flushed rows may already be truncated.</summary>
    public long LogRowCount => Active.LogRowCount + (Frozen?.LogRowCount ?? 0);

    /// <summary>The approximate size of the commit log.</summary>
    public long WrittenBytes => Active.WrittenBytes + (Frozen?.WrittenBytes ?? 0);

    /// <summary>The space that flushing both memtables will free.</summary>
    public long FreedBytes => Active.FreedBytes + (Frozen?.FreedBytes ?? 0);

    public bool TryGet(RowKey key, out CommitLogRow row) =>
        Active.TryGet(key, out row) || (Frozen is { } frozen && frozen.TryGet(key, out row));

    /// <summary>Returns the distinct keys after the given key, in order.</summary>
    public SortedKeyMerger GetKeysAfter(RowKey after)
    {
        var keys = new SortedKeyMerger(after);
        Active.Keys.AddRunsTo(keys);
        Frozen?.Keys.AddRunsTo(keys);
        return keys;
    }

    public void Commit()
    {
        Active.Commit();
        Frozen?.Commit();
    }

    public void Rollback()
    {
        Active.Rollback();
        Frozen?.Rollback();
    }

    /// <summary>Freezes the active memtable. Call only after a commit and when no flush is in progress.</summary>
    public Memtable Freeze()
    {
        Active.Keys.Seal(isLast: true);
        Active.Commit();
        Frozen = Active;
        Active = _spareMemtable ?? new Memtable();
        Active.Reset(Frozen.LastId);
        return Frozen;
    }

    /// <summary>Recycles the frozen memtable after its rows are flushed and its log segment is truncated.</summary>
    public void ReleaseFrozen()
    {
        _spareMemtable = Frozen!;
        _spareMemtable.Reset(0);
        Frozen = null;
    }
}
