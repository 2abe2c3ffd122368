using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Stores rows and their keys in a few large byte arrays, addressed by offset. This avoids the garbage collection cost
/// of one object per row.
/// </summary>
internal sealed class RowArena
{
    public const int NullOffset = 0;

    private const int AlignmentBytes = 8; // Offsets are measured in units of this many bytes.
    private const int UnitsPerBlock = 1 << 13;
    private const int BlockBytes = AlignmentBytes * UnitsPerBlock;
    private const int MaxInlineBytes = BlockBytes / 8; // Larger values are stored in separate arrays.

    private readonly List<byte[]> _blocks = [];
    private readonly List<byte[]> _largeValues = [];
    private readonly UndoLog _undoLog = new();
    private (int Place, int Long) _end = (1, 0), _committed = (1, 0);

    private static int HeaderBytes => Unsafe.SizeOf<RowHeader>();

    /// <summary>Copies a row into the arena. The returned offset is valid until Rollback or Clear.</summary>
    public int Add(RowKey key, in CommitLogRow row)
    {
        var keyBytes = key.Bytes;
        var versions = row.Bytes.Span;
        var length = versions.Length;
        if (length > MaxInlineBytes)
        {
            _largeValues.Add(versions.ToArray());
            length = ~_end.Long++;
            versions = [];
        }

        var offset = Allocate(HeaderBytes + keyBytes.Length + versions.Length);
        var destination = GetMemory(offset).Span;
        MemoryMarshal.Write(destination, RowHeader.Create(key, row, length, (ushort)versions.Length));
        keyBytes.CopyTo(destination[HeaderBytes..]);
        versions.CopyTo(destination[(HeaderBytes + keyBytes.Length)..]);
        return offset;
    }

    /// <summary>Overwrites a row so that hot keys use no extra memory. Returns false if it does not fit.</summary>
    public bool TryOverwrite(int offset, RowKey key, in CommitLogRow row)
    {
        var stored = GetSpan(offset);
        var header = MemoryMarshal.Read<RowHeader>(stored);
        if (row.Bytes.Length > header.Capacity)
        {
            return false;
        }

        var versionsAt = HeaderBytes + header.KeyLength;
        if (offset < _committed.Place)
        {
            _undoLog.Save(GetMemory(offset)[..(versionsAt + row.Bytes.Length)]);
        }

        MemoryMarshal.Write(stored, RowHeader.Create(key, row, row.Bytes.Length, header.Capacity));
        row.Bytes.Span.CopyTo(stored[versionsAt..]);
        return true;
    }

    public RowKey GetKey(int offset)
    {
        var stored = GetMemory(offset);
        var header = MemoryMarshal.Read<RowHeader>(stored.Span);
        return new RowKey(stored.Slice(HeaderBytes, header.KeyLength), header.Hash);
    }

    public ReadOnlySpan<byte> GetKeyBytes(int offset)
    {
        var stored = GetSpan(offset);
        return stored.Slice(HeaderBytes, MemoryMarshal.AsRef<RowHeader>(stored).KeyLength);
    }

    public CommitLogRow GetRow(int offset)
    {
        var stored = GetMemory(offset);
        var header = MemoryMarshal.Read<RowHeader>(stored.Span);
        var versions = header.Length < 0 ? _largeValues[~header.Length] : stored.Slice(HeaderBytes + header.KeyLength, header.Length);
        return new CommitLogRow(header.Id, versions, new RowWeight(header.Keys, header.Tombstones, header.Weight)) { IsCorrupt = header.IsDamaged };
    }

    public void Commit()
    {
        _committed = _end;
        _undoLog.Commit();
    }

    /// <summary>Frees the rows added since the last commit and restores overwritten rows.</summary>
    public void Rollback()
    {
        _undoLog.Rollback();
        _end = _committed;
        CollectionsMarshal.SetCount(_largeValues, _end.Long);
    }

    /// <summary>Frees all rows, but keeps the allocated blocks for reuse.</summary>
    public void Clear()
    {
        if (_end.Place > 1)
        {
            CollectionsMarshal.SetCount(_blocks, ((_end.Place - 1) / UnitsPerBlock) + 1);
        }

        _end = (1, 0);
        _largeValues.Clear();
        Commit();
    }

    private Memory<byte> GetMemory(int offset) => _blocks[offset / UnitsPerBlock].AsMemory(offset % UnitsPerBlock * AlignmentBytes);

    private Span<byte> GetSpan(int offset) => _blocks[offset / UnitsPerBlock].AsSpan(offset % UnitsPerBlock * AlignmentBytes);

    private int Allocate(int bytes)
    {
        var units = (bytes + AlignmentBytes - 1) / AlignmentBytes;
        var left = UnitsPerBlock - (_end.Place % UnitsPerBlock);
        var offset = checked(_end.Place + (units > left ? left : 0));
        if (offset / UnitsPerBlock == _blocks.Count)
        {
            _blocks.Add(GC.AllocateUninitializedArray<byte>(BlockBytes));
        }

        _end.Place = checked(offset + units);
        return offset;
    }

    // The header that precedes each row's key and versions. A negative length is the bitwise complement of an index
    // into _largeValues.
    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private readonly record struct RowHeader(
        long Id, int Hash, int Length, int Weight, ushort Capacity, ushort KeyLength, byte Keys, byte Tombstones, bool IsDamaged)
    {
        public static RowHeader Create(RowKey key, in CommitLogRow row, int length, ushort capacity) => new(
            row.Id, key.Hash, length, checked((int)row.Weight.Bytes), capacity, (ushort)key.Bytes.Length,
            (byte)row.Weight.Keys, (byte)row.Weight.Tombstones, row.IsCorrupt);
    }
}
