// The in-memory index of a commit log segment, which holds the newest row of each key.
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>A commit log row, which is valid only until the memtable is next modified.</summary>
/// <param name="Id">The row's position in the commit log.</param>
/// <param name="Bytes">The encoded versions, or empty if the row was removed.</param>
/// <param name="Weight">The row's contribution to the store statistics.</param>
internal readonly record struct CommitLogRow(long Id, ReadOnlyMemory<byte> Bytes, RowWeight Weight)
{
    public bool IsCorrupt { get; init; }

    /// <summary>Decodes the versions. Returns null if the row is corrupted.</summary>
    public SiblingSet? DecodeVersions() => IsCorrupt ? null : Bytes.IsEmpty ? SiblingSet.Empty : SiblingSet.FromTrustedBytes(Bytes.ToArray());
}

/// <summary>Indexes a range of commit log rows by key. Uncommitted changes can be rolled back.</summary>
internal sealed class Memtable
{
    // The approximate overhead per row, in memory and on disk.
    private const int RowOverheadBytes = 64;

    private readonly RowArena _arena = new();
    private readonly RowIndex _index;
    private readonly List<int> _rowOffsets = []; // In allocation order.
    private (long LastId, long Bytes, long FreedBytes, int Keys, int Rows) _committed;
    private long _allocatedBytes; // Excludes rows that overwrote an earlier row in place.

    public Memtable() => (_index, Keys) = (new RowIndex(_arena), new SortedKeyRuns(_arena));

    public SortedKeyRuns Keys { get; }

    /// <summary>The commit log ID just before the memtable's first row.</summary>
    public long StartId { get; private set; }

    /// <summary>The log ID of the last row, or <see cref="StartId"/> if the memtable is empty.</summary>
    public long LastId { get; private set; }

    public long LogRowCount => LastId - StartId;

    /// <summary>The approximate number of bytes written, including rows that were later overwritten.</summary>
    public long WrittenBytes { get; private set; }

    /// <summary>How far the memtable's rows shrank the stored data from its peak. A flush frees this space.</summary>
    public long FreedBytes { get; private set; }

    /// <summary>The approximate fraction of the data that has not been overwritten. Always greater than 0.</summary>
    public double LiveFraction => Math.Min(1, Math.Max((Keys.Count + 1.0) / (LogRowCount + 1), _allocatedBytes / (WrittenBytes + 1.0)));

    /// <summary>The log IDs of corrupted rows whose keys are unreadable.</summary>
    public List<long> UnreadableKeyRowIds { get; } = [];

    public bool TryGet(RowKey key, out CommitLogRow row)
    {
        var offset = _index.GetOffset(key);
        row = offset == RowArena.NullOffset ? default : _arena.GetRow(offset);
        return offset != RowArena.NullOffset;
    }

    /// <summary>Adds a row from the open transaction or from log replay.</summary>
    public void Put(RowKey key, in CommitLogRow row)
    {
        var offset = _index.GetOffset(key);
        if (offset == RowArena.NullOffset || !_arena.TryOverwrite(offset, key, row))
        {
            offset = _arena.Add(key, row);
            _rowOffsets.Add(offset);
            _allocatedBytes += key.Bytes.Length + row.Bytes.Length;
            if (_index.Set(key, offset))
            {
                Keys.Add(offset);
            }
        }

        UpdateTotals(row.Id, key.Bytes.Length + row.Bytes.Length);
    }

    /// <param name="bytes">By how much a new row is smaller than the row it replaces. Negative if it is larger.</param>
    public void RecordFreedBytes(long bytes) => FreedBytes = Math.Max(0, FreedBytes + bytes);

    public void AddRowWithUnreadableKey(long id, int bytes)
    {
        UnreadableKeyRowIds.Add(id);
        UpdateTotals(id, bytes);
    }

    public void Commit()
    {
        _arena.Commit();
        Keys.Seal(isLast: false);
        _committed = (LastId, WrittenBytes, FreedBytes, Keys.Count, _rowOffsets.Count);
    }

    /// <summary>Discards uncommitted rows. Rollbacks are rare, so the index is simply rebuilt.</summary>
    public void Rollback()
    {
        if (_rowOffsets.Count > _committed.Rows)
        {
            CollectionsMarshal.SetCount(_rowOffsets, _committed.Rows);
            _index.Clear();
            _rowOffsets.ForEach(offset => _index.Set(_arena.GetKey(offset), offset));
        }

        _arena.Rollback();
        Keys.Truncate(_committed.Keys);
        (LastId, WrittenBytes, FreedBytes) = (_committed.LastId, _committed.Bytes, _committed.FreedBytes);
    }

    public void Reset(long startId)
    {
        _index.Clear();
        _rowOffsets.Clear();
        _arena.Clear();
        UnreadableKeyRowIds.Clear();
        Keys.Clear();
        (StartId, LastId, WrittenBytes, FreedBytes, _allocatedBytes) = (startId, startId, 0, 0, 0);
        _committed = (startId, 0, 0, 0, 0);
    }

    private void UpdateTotals(long id, int bytes)
    {
        if (LogRowCount == 0 && id > LastId)
        {
            StartId = id - 1;
        }

        LastId = Math.Max(LastId, id);
        WrittenBytes += bytes + RowOverheadBytes;
    }
}
