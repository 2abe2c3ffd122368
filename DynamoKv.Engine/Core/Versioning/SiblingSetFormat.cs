using System.Buffers;
using System.IO.Hashing;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The canonical encoding of a sibling set: a format number and a sibling count, followed by each sibling's dot, causal
/// history, <see cref="VersionAttributes"/> and length-prefixed value.
/// </summary>
internal static class SiblingSetFormat
{
    /// <summary>Increment this whenever the layout changes. Data in any other version is rejected.</summary>
    public const byte FormatVersion = 1;

    private const string ErrorSubject = "sibling set";
    private const int MaxStackBytes = 1024;

    // The smallest sibling has a 4-byte dot, an empty clock, a timestamp, flags and an empty value.
    private const int MinSiblingBytes = 8;

    public static byte[] Encode(SiblingSet set)
    {
        var maxSize = GetMaxEncodedSize(set);
        if (maxSize <= MaxStackBytes)
        {
            return Write(set, stackalloc byte[maxSize]).ToArray();
        }

        var buffer = ArrayPool<byte>.Shared.Rent(maxSize);
        var bytes = Write(set, buffer).ToArray();
        ArrayPool<byte>.Shared.Return(buffer);
        return bytes;
    }

    /// <summary>Hashes the canonical encoding without retaining the bytes. The result is never 0.</summary>
    public static ulong ComputeDigest(SiblingSet set)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(GetMaxEncodedSize(set));
        var digest = ComputeDigest(Write(set, buffer));
        ArrayPool<byte>.Shared.Return(buffer);
        return digest;
    }

    /// <summary>Measures the canonical encoding without retaining the bytes.</summary>
    public static int GetEncodedSize(SiblingSet set)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(GetMaxEncodedSize(set));
        var size = Write(set, buffer).Length;
        ArrayPool<byte>.Shared.Return(buffer);
        return size;
    }

    public static ulong ComputeDigest(ReadOnlySpan<byte> bytes) => XxHash64.HashToUInt64(bytes) is var digest and not 0 ? digest : 1;

    /// <summary>Copies and decodes the bytes. The decoded values are slices of the copy.</summary>
    public static SiblingSet Decode(ReadOnlySpan<byte> bytes)
    {
        byte[] ownedBytes = [.. bytes];
        return TryGetSingleValueLength(ownedBytes) is { } length
            ? SiblingSet.FromSingleValueBytes(ownedBytes, length)
            : SiblingSet.FromSorted(DecodeSiblings(ownedBytes), ownedBytes);
    }

    /// <summary>Decodes the versions. Their values are slices of the given array.</summary>
    public static Sibling[] DecodeSiblings(byte[] ownedBytes)
    {
        var reader = new CanonicalReader(ownedBytes, ErrorSubject);
        var siblings = ReadSiblings(ref reader, ownedBytes);
        reader.EnsureEndOfInput();
        return siblings;
    }

    /// <summary>Reads a set that may be followed by other data.</summary>
    public static SiblingSet Read(ref CanonicalReader reader) => SiblingSet.FromSorted(ReadSiblings(ref reader, ownedBytes: null));

    public static bool IsEmpty(ReadOnlySpan<byte> bytes) => bytes is [_, 0];

    public static int GetMaxEncodedSize(SiblingSet set)
    {
        var maxSize = 1 + CanonicalWriter.MaxVarintBytes;
        foreach (var sibling in set.Span)
        {
            maxSize = checked(maxSize + GetMaxHeaderSize(sibling) + sibling.Value.Length);
        }

        return maxSize;
    }

    // The header is everything before the value: the dot, the clock, the attributes and the value length.
    private static int GetMaxHeaderSize(Sibling sibling) =>
        ((1 + sibling.Past.Count) * CanonicalWriter.MaxEntryBytes) + (2 * CanonicalWriter.MaxVarintBytes)
        + VersionAttributes.From(sibling).MaxEncodedSize;

    /// <summary>Returns the value's length, or null unless the bytes encode exactly one valid live version.</summary>
    private static int? TryGetSingleValueLength(ReadOnlySpan<byte> bytes)
    {
        var reader = new CanonicalReader(bytes, ErrorSubject);
        if (ReadCount(ref reader) != 1)
        {
            return null;
        }

        reader.ReadDot();
        if (!reader.TrySkipClock())
        {
            return null;
        }

        var isValue = VersionAttributes.Read(ref reader) is { IsTombstone: false, ExpiresAt: null };
        return isValue && reader.ReadInt64(0, "the length of a value") == reader.Remaining ? reader.Remaining : null;
    }

    private static long ReadCount(ref CanonicalReader reader)
    {
        if (reader.ReadByte("the format version") is var version && version != FormatVersion)
        {
            throw reader.CreateFormatException($"format version {version} is not supported (expected {FormatVersion})", position: 0);
        }

        var count = reader.ReadInt64(0, "the number of versions");
        return count <= reader.Remaining / MinSiblingBytes ? count : throw reader.CreateFormatException($"{count} versions do not fit into {reader.Remaining} bytes");
    }

    private static Sibling[] ReadSiblings(ref CanonicalReader reader, byte[]? ownedBytes)
    {
        var siblings = new Sibling[ReadCount(ref reader)];
        for (var i = 0; i < siblings.Length; i++)
        {
            siblings[i] = ReadSibling(ref reader, ownedBytes);
            if (i > 0 && Sibling.Compare(siblings[i - 1], siblings[i]) >= 0)
            {
                throw reader.CreateFormatException($"version {i + 1} is out of order");
            }
        }

        return siblings;
    }

    private static ReadOnlySpan<byte> Write(SiblingSet set, Span<byte> buffer)
    {
        var writer = new CanonicalWriter(buffer);
        Write(ref writer, set);
        return writer.WrittenSpan;
    }

    public static void Write(ref CanonicalWriter writer, SiblingSet set)
    {
        writer.WriteByte(FormatVersion);
        writer.WriteInt64(set.Count);
        foreach (var sibling in set.Span)
        {
            Write(ref writer, sibling);
        }
    }

    private static void Write(ref CanonicalWriter writer, Sibling sibling)
    {
        writer.WriteDot(sibling.Dot);
        writer.WriteClock(sibling.Past);
        VersionAttributes.From(sibling).Write(ref writer);
        writer.WriteInt64(sibling.Value.Length);
        writer.WriteBytes(sibling.Value.Span);
    }

    private static Sibling ReadSibling(ref CanonicalReader reader, byte[]? ownedBytes)
    {
        var dot = reader.ReadDot();
        var past = reader.ReadClock(int.MaxValue);
        var (writtenAt, isTombstone, expiresAt, contentType, metadata) = VersionAttributes.Read(ref reader);
        var bytes = reader.ReadBytes(reader.ReadInt64(0, "the length of a value"), "a value");
        ReadOnlyMemory<byte> value = ownedBytes is null ? bytes.ToArray() : ownedBytes.AsMemory(reader.Position - bytes.Length, bytes.Length);
        return new Sibling(dot, past, value, contentType, writtenAt, isTombstone)
        {
            ExpiresAt = expiresAt,
            Metadata = metadata,
        };
    }
}
