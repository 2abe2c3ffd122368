using System.Buffers;

namespace DynamoKv.Engine.DataApi;

/// <summary>Computes the ETag and the last write time of a key's versions.</summary>
internal static class VersionTags
{
    private const string TagFormat = "x16";
    private const int TagLength = 16;

    /// <summary>Returns the quoted ETag. Equal versions have the same ETag on every node.</summary>
    public static string GetETag(SiblingSet versions) => $"\"{GetUnquotedETag(versions)}\"";

    public static string GetUnquotedETag(SiblingSet versions) =>
        versions.Digest.ToString(TagFormat, CultureInfo.InvariantCulture);

    /// <summary>Writes the unquoted ETag as ASCII text without allocating a string.</summary>
    public static void WriteUnquotedETag(SiblingSet versions, IBufferWriter<byte> to)
    {
        versions.Digest.TryFormat(to.GetSpan(TagLength), out var length, TagFormat, CultureInfo.InvariantCulture);
        to.Advance(length);
    }

    /// <summary>Returns the ETag, or null if the key has no live value.</summary>
    public static string? GetLiveETag(SiblingSet versions) => versions.HasLiveValue ? GetETag(versions) : null;

    /// <summary>
    /// Returns true for a put that left no siblings. Otherwise, the response has no ETag, because a write that used it
    /// would supersede siblings that the client never read.
    /// </summary>
    public static bool HasWrittenETag(ClientResponse.Stored stored) =>
        stored is ClientResponse.Written { Versions.Count: 1, NewVersion: not null };

    public static string? GetWrittenETag(ClientResponse.Written written) =>
        HasWrittenETag(written) ? GetETag(written.Versions) : null;

    public static Instant GetLastWriteTime(SiblingSet versions)
    {
        var newest = Instant.Zero;
        foreach (var version in versions.Siblings)
        {
            newest = version.WrittenAt > newest ? version.WrittenAt : newest;
        }

        return newest;
    }
}
