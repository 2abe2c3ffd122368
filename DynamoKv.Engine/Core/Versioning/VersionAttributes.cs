namespace DynamoKv.Engine.Versioning;

/// <summary>
/// A version's timestamp, flags, expiration time, content type and metadata, as encoded by
/// <see cref="SiblingSetFormat"/>. Optional fields are marked by flags, so older encodings remain valid.
/// </summary>
internal readonly record struct VersionAttributes(Instant WrittenAt, bool IsTombstone, Instant? ExpiresAt, string ContentType, string Metadata)
{
    private const byte TombstoneFlag = 1;
    private const byte PlainTextFlag = 2;
    private const byte ExpiryFlag = 4;
    private const byte MetadataFlag = 8;

    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Allows for three integers, the flags, the content type length and both strings.</summary>
    public int MaxEncodedSize => (3 * CanonicalWriter.MaxVarintBytes) + 2 + ContentType.Length + Encoding.UTF8.GetMaxByteCount(Metadata.Length);

    public static VersionAttributes From(Sibling version) =>
        new(version.WrittenAt, version.IsTombstone, version.ExpiresAt, version.ContentType, version.Metadata);

    public static VersionAttributes Read(ref CanonicalReader reader)
    {
        var writtenAt = reader.ReadInstant("the timestamp of a version");
        var flags = reader.ReadByte("the flags byte of a version");
        if ((flags & ~(TombstoneFlag | PlainTextFlag | ExpiryFlag | MetadataFlag)) != 0)
        {
            throw reader.CreateFormatException($"the flags byte has the unsupported value {flags}");
        }

        Instant? expiresAt = (flags & ExpiryFlag) != 0 ? reader.ReadInstant("the expiration time of a value") : null;
        var contentType = (flags & PlainTextFlag) != 0 ? WriteContent.TextContentType : ReadContentType(ref reader);
        var metadata = (flags & MetadataFlag) != 0 ? ReadMetadata(ref reader) : "";
        return new VersionAttributes(writtenAt, (flags & TombstoneFlag) != 0, expiresAt, contentType, metadata);
    }

    public void Write(ref CanonicalWriter writer)
    {
        var isPlainText = ContentType == WriteContent.TextContentType;
        writer.WriteInstant(WrittenAt);
        writer.WriteByte((byte)((IsTombstone ? TombstoneFlag : 0) | (isPlainText ? PlainTextFlag : 0)
            | (ExpiresAt is null ? 0 : ExpiryFlag) | (Metadata.Length == 0 ? 0 : MetadataFlag)));
        if (ExpiresAt is { } due)
        {
            writer.WriteInstant(due);
        }

        if (!isPlainText)
        {
            writer.WriteShortAscii(ContentType);
        }

        if (Metadata.Length > 0)
        {
            writer.WriteString(Metadata);
        }
    }

    private static string ReadMetadata(ref CanonicalReader reader)
    {
        var length = reader.ReadInt64(1, "the length of a version's metadata");
        if (length > WriteContent.MaxMetadataBytes)
        {
            throw reader.CreateFormatException($"metadata of {length} bytes is too long");
        }

        try
        {
            return StrictUtf8.GetString(reader.ReadBytes(length, "a version's metadata"));
        }
        catch (DecoderFallbackException)
        {
            throw reader.CreateFormatException("a version's metadata is not valid UTF-8");
        }
    }

    private static string ReadContentType(ref CanonicalReader reader)
    {
        var bytes = reader.ReadBytes(reader.ReadByte("the length of a content type"), "a content type");
        var text = Encoding.Latin1.GetString(bytes);
        return WriteContent.IsContentType(text) && text != WriteContent.TextContentType
            ? text
            : throw reader.CreateFormatException("a content type has unprintable characters, or is plain text but is not flagged as plain text");
    }
}
