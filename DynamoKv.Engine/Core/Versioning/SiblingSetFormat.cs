using System.Buffers;
using System.IO.Hashing;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// The bytes of a sibling set, one way for each set: a format version, the number of versions, then for each in order
/// its dot, past, time, flags, end of life (if it has one), content type (unless it is plain text), metadata with its
/// length (if it has any) and value with its length. What a flag adds came later: sets without it keep their bytes.
/// </summary>
internal static partial class SiblingSetFormat
{
    /// <summary>Raised with every change of the layout; other versions are refused.</summary>
    public const byte Version = 1;

    private const string Subject = "sibling set";
    private const byte TombstoneFlag = 1;
    private const byte PlainTextFlag = 2;
    private const byte ExpiryFlag = 4;
    private const byte MetadataFlag = 8;

    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private const int OnStack = 1024;

    // A dot (4), an empty past, a time, flags and an empty value.
    private const int MinSiblingBytes = 8;

    // Dot, size of the past, time, flags, content type and size of the value.
    private const int MaxFixedBytes = (2 * CanonicalWriter.MaxEntryBytes) + CanonicalWriter.MaxVarintBytes + 1 + WriteContent.MaxContentTypeLength + 1;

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
        return BytesOfSoleText(own) is { } length
            ? SiblingSet.OfSoleText(own, length)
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
            var past = sibling.Past.Count * CanonicalWriter.MaxEntryBytes;
            bound = checked(bound + MaxFixedBytes + past + MetadataBound(sibling.Metadata) + sibling.Value.Length);
        }

        return bound;
    }

    private static long ReadCount(ref CanonicalReader reader)
    {
        if (reader.Byte("the format version") is var version && version != Version)
        {
            throw reader.Bad($"format version {version} is not known, only {Version} is", position: 0);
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
                throw reader.Bad($"the version {i + 1} is not in order");
            }
        }

        return siblings;
    }

    private static int MetadataBound(string metadata) =>
        metadata.Length == 0 ? 0 : CanonicalWriter.MaxVarintBytes + Encoding.UTF8.GetMaxByteCount(metadata.Length);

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
        var isPlainText = sibling.ContentType == WriteContent.TextContentType;
        writer.Dot(sibling.Dot);
        writer.Clock(sibling.Past);
        writer.Time(sibling.WrittenAt);
        writer.Byte(Flags(sibling, isPlainText));
        if (sibling.ExpiresAt is { } due)
        {
            writer.Time(due);
        }

        if (!isPlainText)
        {
            writer.ShortText(sibling.ContentType);
        }

        if (sibling.Metadata.Length > 0)
        {
            writer.Text(sibling.Metadata);
        }

        writer.Number(sibling.Value.Length);
        writer.Bytes(sibling.Value.Span);
    }

    private static byte Flags(Sibling sibling, bool isPlainText) => (byte)(
        (sibling.IsTombstone ? TombstoneFlag : 0) | (isPlainText ? PlainTextFlag : 0)
        | (sibling.ExpiresAt is null ? 0 : ExpiryFlag) | (sibling.Metadata.Length == 0 ? 0 : MetadataFlag));

    private static Sibling ReadSibling(ref CanonicalReader reader, byte[]? own)
    {
        var dot = reader.Dot();
        var past = reader.Clock(int.MaxValue);
        var writtenAt = reader.Time("the time of a version");
        var flags = reader.Byte("the flags of a version");
        if ((flags & ~(TombstoneFlag | PlainTextFlag | ExpiryFlag | MetadataFlag)) != 0)
        {
            throw reader.Bad($"flags {flags} are not known");
        }

        Instant? expiresAt = (flags & ExpiryFlag) != 0 ? reader.Time("the end of a value's life") : null;
        var contentType = (flags & PlainTextFlag) != 0 ? WriteContent.TextContentType : ReadContentType(ref reader);
        var metadata = (flags & MetadataFlag) != 0 ? ReadMetadata(ref reader) : "";
        var bytes = reader.Bytes(reader.Number(0, "the length of a value"), "a value");
        ReadOnlyMemory<byte> value = own is null ? bytes.ToArray() : own.AsMemory(reader.Position - bytes.Length, bytes.Length);
        return new Sibling(dot, past, value, contentType, writtenAt, (flags & TombstoneFlag) != 0)
        {
            ExpiresAt = expiresAt,
            Metadata = metadata,
        };
    }

    private static string ReadMetadata(ref CanonicalReader reader)
    {
        var length = reader.Number(1, "the length of a version's metadata");
        if (length > WriteContent.MaxMetadataBytes)
        {
            throw reader.Bad($"metadata of {length} bytes is too long");
        }

        try
        {
            return StrictUtf8.GetString(reader.Bytes(length, "a version's metadata"));
        }
        catch (DecoderFallbackException)
        {
            throw reader.Bad("a version's metadata is no well-formed text");
        }
    }

    private static string ReadContentType(ref CanonicalReader reader)
    {
        var bytes = reader.Bytes(reader.Byte("the length of a content type"), "a content type");
        var text = Encoding.Latin1.GetString(bytes);
        return WriteContent.IsContentType(text) && text != WriteContent.TextContentType
            ? text
            : throw reader.Bad("a content type is not printable, or is plain text without its flag");
    }
}
