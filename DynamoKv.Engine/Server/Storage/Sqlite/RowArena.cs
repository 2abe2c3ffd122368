using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Keeps many rows with their keys in few arrays, and names each by a number, its place. As objects the rows of a log
/// live just long enough to be moved from generation to generation by the garbage collector; bytes it does not look at.
/// </summary>
internal sealed class RowArena
{
    /// <summary>The place of no row.</summary>
    public const int Nowhere = 0;

    private const int Grain = 8; // rows begin at multiples of it
    private const int GrainsABlock = 1 << 13;
    private const int BlockBytes = Grain * GrainsABlock;
    private const int LongBytes = BlockBytes / 8; // versions that get an array of their own

    private readonly List<byte[]> _blocks = [];
    private readonly List<byte[]> _long = [];
    private readonly UndoLog _overwritten = new();
    private (int Place, int Long) _end = (1, 0), _committed = (1, 0);

    private static int HeadBytes => Unsafe.SizeOf<Head>();

    /// <summary>Keeps a copy, and gives its place; good until it is taken back or all are cleared.</summary>
    public int Keep(RowKey key, in LoggedRow row)
    {
        var text = key.Bytes;
        var versions = row.Bytes.Span;
        var length = versions.Length;
        if (length > LongBytes)
        {
            _long.Add(versions.ToArray());
            length = ~_end.Long++;
            versions = [];
        }

        var place = MakeRoom(HeadBytes + text.Length + versions.Length);
        var room = From(place).Span;
        MemoryMarshal.Write(room, Head.Of(key, row, length, (ushort)versions.Length));
        text.CopyTo(room[HeadBytes..]);
        versions.CopyTo(room[(HeadBytes + text.Length)..]);
        return place;
    }

    /// <summary>
    /// Puts a row in the place of an older one of its key, so that keys which are written again and again take no more
    /// memory than once. False: it does not fit there.
    /// </summary>
    public bool TryOverwrite(int place, RowKey key, in LoggedRow row)
    {
        var kept = SpanFrom(place);
        var head = MemoryMarshal.Read<Head>(kept);
        if (row.Bytes.Length > head.Room)
        {
            return false;
        }

        var versionsAt = HeadBytes + head.KeyLength;
        if (place < _committed.Place)
        {
            _overwritten.Save(From(place)[..(versionsAt + row.Bytes.Length)]);
        }

        MemoryMarshal.Write(kept, Head.Of(key, row, row.Bytes.Length, head.Room));
        row.Bytes.Span.CopyTo(kept[versionsAt..]);
        return true;
    }

    public RowKey KeyAt(int place)
    {
        var kept = From(place);
        var head = MemoryMarshal.Read<Head>(kept.Span);
        return new RowKey(kept.Slice(HeadBytes, head.KeyLength), head.Hash);
    }

    /// <summary>The same without its hash, for whoever compares many.</summary>
    public ReadOnlySpan<byte> TextAt(int place)
    {
        var kept = SpanFrom(place);
        return kept.Slice(HeadBytes, MemoryMarshal.AsRef<Head>(kept).KeyLength);
    }

    public LoggedRow RowAt(int place)
    {
        var kept = From(place);
        var head = MemoryMarshal.Read<Head>(kept.Span);
        var versions = head.Length < 0 ? _long[~head.Length] : kept.Slice(HeadBytes + head.KeyLength, head.Length);
        return new LoggedRow(head.Id, versions, new RowWeight(head.Keys, head.Tombstones, head.Weight)) { IsDamaged = head.IsDamaged };
    }

    /// <summary>Brings the beginning of a row into the processor's cache.</summary>
    public void Prefetch(int place) => CacheLine.FetchStart(SpanFrom(place));

    /// <summary>What was kept stays.</summary>
    public void Commit()
    {
        _committed = _end;
        _overwritten.Commit();
    }

    /// <summary>What was kept since the last commit makes room again, and what it replaced is back.</summary>
    public void TakeBack()
    {
        _overwritten.TakeBack();
        _end = _committed;
        CollectionsMarshal.SetCount(_long, _end.Long);
    }

    /// <summary>All make room again; the arrays that they needed stay for the next.</summary>
    public void Clear()
    {
        if (_end.Place > 1)
        {
            CollectionsMarshal.SetCount(_blocks, ((_end.Place - 1) / GrainsABlock) + 1);
        }

        _end = (1, 0);
        _long.Clear();
        Commit();
    }

    private Memory<byte> From(int place) => _blocks[place / GrainsABlock].AsMemory(place % GrainsABlock * Grain);

    private Span<byte> SpanFrom(int place) => _blocks[place / GrainsABlock].AsSpan(place % GrainsABlock * Grain);

    private int MakeRoom(int bytes)
    {
        var grains = (bytes + Grain - 1) / Grain;
        var left = GrainsABlock - (_end.Place % GrainsABlock);
        var place = checked(_end.Place + (grains > left ? left : 0));
        if (place / GrainsABlock == _blocks.Count)
        {
            _blocks.Add(GC.AllocateUninitializedArray<byte>(BlockBytes));
        }

        _end.Place = checked(place + grains);
        return place;
    }

    // Stands before a row's key and versions. A length below 0 is the complement of the number of their own array.
    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private readonly record struct Head(
        long Id, int Hash, int Length, int Weight, ushort Room, ushort KeyLength, byte Keys, byte Tombstones, bool IsDamaged)
    {
        public static Head Of(RowKey key, in LoggedRow row, int length, ushort room) => new(
            row.Id, key.Hash, length, checked((int)row.Weight.Bytes), room, (ushort)key.Bytes.Length,
            (byte)row.Weight.Keys, (byte)row.Weight.Tombstones, row.IsDamaged);
    }
}
