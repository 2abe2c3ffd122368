using System.Buffers;
using System.IO.Hashing;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The bytes of a sibling set, one way for each set: a format version, the number of versions, then for each in order
/// its dot, past, <see cref="VersionAttributes"/> and value with its length.
/// </summary>
internal static partial class SiblingSetFormat
{
    /// <summary>Raised with every change of the layout; other versions are refused.</summary>
    public const byte Version = 1;

    private const string Subject = "sibling set";
    private const int OnStack = 1024;

    // A dot (4), an empty past, a time, flags and an empty value.
    private const int MinSiblingBytes = 8;

    public static byte[] Encode(SiblingSet set)
    {
        var bound = Bound(set);
        if (bound <= OnStack)
        {
            return Write(set, stackalloc byte[bound]).ToArray();
        }

        var buffer = ArrayPool<byte>.Shared.Rent(bound);
        var bytes = Write(set, buffer).ToArray();
        ArrayPool<byte>.Shared.Return(buffer);
        return bytes;
    }

    /// <summary>The hash of what <see cref="Encode"/> gives, without keeping the bytes; never 0.</summary>
    public static ulong Digest(SiblingSet set)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(Bound(set));
        var digest = Digest(Write(set, buffer));
        ArrayPool<byte>.Shared.Return(buffer);
        return digest;
    }

    /// <summary>The same of the bytes themselves.</summary>
    public static ulong Digest(ReadOnlySpan<byte> bytes) => XxHash64.HashToUInt64(bytes) is var digest and not 0 ? digest : 1;

    /// <summary>Reads a copy of these bytes; the set keeps it, and its values are parts of it.</summary>
    public static SiblingSet Decode(ReadOnlySpan<byte> bytes)
    {
        byte[] own = [.. bytes];
        return BytesOfSoleValue(own) is { } length
            ? SiblingSet.OfSoleValue(own, length)
            : SiblingSet.FromSorted(Siblings(own), own);
    }

    /// <summary>The versions that these bytes spell; their values are parts of them.</summary>
    public static Sibling[] Siblings(byte[] own)
    {
        var reader = new CanonicalReader(own, Subject);
        var siblings = ReadSiblings(ref reader, own);
        reader.End();
        return siblings;
    }

    /// <summary>Reads a set that other bytes may follow.</summary>
    public static SiblingSet Read(ref CanonicalReader reader) => SiblingSet.FromSorted(ReadSiblings(ref reader, own: null));

    /// <summary>Whether canonical bytes spell the set of a key that was never written.</summary>
    public static bool IsEmpty(ReadOnlySpan<byte> bytes) => bytes is [_, 0];

    /// <summary>At most so many bytes are written.</summary>
    public static int Bound(SiblingSet set)
    {
        var bound = 1 + CanonicalWriter.MaxVarintBytes;
        foreach (var sibling in set.Span)
        {
            bound = checked(bound + HeadBound(sibling.Past.Count, VersionAttributes.Of(sibling)) + sibling.Value.Length);
        }

        return bound;
    }

    // All of a version that stands before its value: the dot, the past with its size, the attributes and the value's length.
    private static int HeadBound(int pairs, in VersionAttributes attributes) =>
        ((1 + pairs) * CanonicalWriter.MaxEntryBytes) + (2 * CanonicalWriter.MaxVarintBytes) + attributes.Bound;

    private static long ReadCount(ref CanonicalReader reader)
    {
        if (reader.Byte("the format version") is var version && version != Version)
        {
            throw reader.Bad($"format version {version} is not supported (expected {Version})", position: 0);
        }

        var count = reader.Number(0, "the number of versions");
        return count <= reader.Left / MinSiblingBytes ? count : throw reader.Bad($"{count} versions do not fit into {reader.Left} bytes");
    }

    private static Sibling[] ReadSiblings(ref CanonicalReader reader, byte[]? own)
    {
        var siblings = new Sibling[ReadCount(ref reader)];
        for (var i = 0; i < siblings.Length; i++)
        {
            siblings[i] = ReadSibling(ref reader, own);
            if (i > 0 && Sibling.Compare(siblings[i - 1], siblings[i]) >= 0)
            {
                throw reader.Bad($"version {i + 1} is out of order");
            }
        }

        return siblings;
    }

    private static ReadOnlySpan<byte> Write(SiblingSet set, Span<byte> buffer)
    {
        var writer = new CanonicalWriter(buffer);
        Write(ref writer, set);
        return writer.Written;
    }

    /// <summary>Writes a set among other things.</summary>
    public static void Write(ref CanonicalWriter writer, SiblingSet set)
    {
        writer.Byte(Version);
        writer.Number(set.Count);
        foreach (var sibling in set.Span)
        {
            Write(ref writer, sibling);
        }
    }

    private static void Write(ref CanonicalWriter writer, Sibling sibling)
    {
        writer.Dot(sibling.Dot);
        writer.Clock(sibling.Past);
        VersionAttributes.Of(sibling).Write(ref writer);
        writer.Number(sibling.Value.Length);
        writer.Bytes(sibling.Value.Span);
    }

    private static Sibling ReadSibling(ref CanonicalReader reader, byte[]? own)
    {
        var dot = reader.Dot();
        var past = reader.Clock(int.MaxValue);
        var (writtenAt, isTombstone, expiresAt, contentType, metadata) = VersionAttributes.Read(ref reader);
        var bytes = reader.Bytes(reader.Number(0, "the length of a value"), "a value");
        ReadOnlyMemory<byte> value = own is null ? bytes.ToArray() : own.AsMemory(reader.Position - bytes.Length, bytes.Length);
        return new Sibling(dot, past, value, contentType, writtenAt, isTombstone)
        {
            ExpiresAt = expiresAt,
            Metadata = metadata,
        };
    }
}
