using System.Buffers.Binary;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Packs several rows into one SQLite value to reduce per-row overhead. Each row is prefixed with its
/// checksum, counts and lengths.
/// </summary>
internal sealed class RowPack
{
    private const int HeaderBytes = sizeof(long) + (3 * sizeof(int)) + sizeof(ushort);

    // The length of the versions, followed by the length of the key.
    private const int LengthBits = 8 * (sizeof(int) + sizeof(ushort));

    // The maximum number of leading bytes used to identify an unreadable row.
    private const int CorruptRowIdBytes = 64;

    private byte[] _bytes = new byte[4096];
    private int _length;

    public int Count { get; private set; }

    public ReadOnlySpan<byte> Bytes => _bytes.AsSpan(0, _length);

    public void Add(in RawRow row)
    {
        var end = _length + HeaderBytes + row.Key.Length + row.Versions.Length;
        if (end > _bytes.Length)
        {
            Array.Resize(ref _bytes, Math.Max(end, 2 * _bytes.Length));
        }

        var destination = _bytes.AsSpan(_length);
        BinaryPrimitives.WriteInt64LittleEndian(destination, row.Checksum);
        BinaryPrimitives.WriteInt32LittleEndian(destination[8..], (int)row.Tombstones);
        BinaryPrimitives.WriteInt32LittleEndian(destination[12..], (int)row.Bytes);
        BinaryPrimitives.WriteInt32LittleEndian(destination[16..], row.Versions.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(destination[20..], (ushort)row.Key.Length);
        row.Key.CopyTo(destination[HeaderBytes..]);
        row.Versions.CopyTo(destination[(HeaderBytes + row.Key.Length)..]);
        _length = end;
        Count++;
    }

    public void Clear() => (_length, Count) = (0, 0);

    /// <summary>Returns the row that was added when <see cref="Bytes"/> had the given length.</summary>
    public RawRow GetRow(int offset)
    {
        _ = TryParseRow(Bytes[offset..], out var row, out _);
        return row;
    }

    /// <summary>Returns only the key of <see cref="GetRow"/>, which makes sorting cheaper.</summary>
    public ReadOnlySpan<byte> GetKey(int offset) =>
        _bytes.AsSpan(offset + HeaderBytes, BinaryPrimitives.ReadUInt16LittleEndian(_bytes.AsSpan(offset + 20)));

    public static int CountRows(ReadOnlySpan<byte> pack)
    {
        var count = 0;
        while (TryReadNext(ref pack, out _))
        {
            count++;
        }

        return count;
    }

    /// <summary>
    /// Reads the next row, and corrects one flipped bit in its key or lengths. After other damage, returns a corrupt
    /// row and skips ahead to the next valid row.
    /// </summary>
    public static bool TryReadNext(scoped ref ReadOnlySpan<byte> pack, out RawRow row)
    {
        if (pack.IsEmpty)
        {
            row = default;
            return false;
        }

        if ((TryParseRow(pack, out row, out var end) && row.HasValidChecksum) || TryCorrectRow(pack, out row, out end))
        {
            pack = pack[end..];
            return true;
        }

        var isRead = TryParseRow(pack, out row, out end);
        if (!isRead || !IsAtRowBoundary(pack[end..]))
        {
            for (end = 1; !IsAtRowBoundary(pack[end..]); end++)
            {
            }
        }

        row = isRead ? row : new RawRow(pack[..Math.Min(end, CorruptRowIdBytes)], pack[..end], checksum: 0);
        pack = pack[end..];
        return true;
    }

    private static bool IsAtRowBoundary(ReadOnlySpan<byte> remaining) => remaining.IsEmpty || (TryParseRow(remaining, out var row, out _) && row.HasValidChecksum);

    private static bool TryCorrectRow(ReadOnlySpan<byte> source, out RawRow row, out int end)
    {
        for (var bit = 0; bit < LengthBits; bit++)
        {
            if (TryParseRow(source, out row, out end, flippedLengthBits: 1L << bit) && row.HasValidChecksum)
            {
                return true;
            }
        }

        var isRead = TryParseRow(source, out row, out end);
        row = row.RestoreKey();
        return isRead && row.HasValidChecksum;
    }

    private static bool TryParseRow(ReadOnlySpan<byte> source, out RawRow row, out int end, long flippedLengthBits = 0)
    {
        row = default;
        end = 0;
        if (source.Length < HeaderBytes)
        {
            return false;
        }

        var versionBytes = BinaryPrimitives.ReadInt32LittleEndian(source[16..]) ^ (int)flippedLengthBits;
        var keyBytes = BinaryPrimitives.ReadUInt16LittleEndian(source[20..]) ^ (int)(flippedLengthBits >> 32);
        if (versionBytes < 0 || versionBytes > source.Length - HeaderBytes - keyBytes)
        {
            return false;
        }

        end = HeaderBytes + keyBytes + versionBytes;
        row = new RawRow(source.Slice(HeaderBytes, keyBytes), source[(HeaderBytes + keyBytes)..end], BinaryPrimitives.ReadInt64LittleEndian(source))
        {
            Tombstones = BinaryPrimitives.ReadInt32LittleEndian(source[8..]),
            Bytes = BinaryPrimitives.ReadInt32LittleEndian(source[12..]),
        };
        return true;
    }
}
