namespace DynamoKv.Engine.DataApi;

/// <summary>Computes the ETag and the last write time of a key's versions.</summary>
internal static class VersionTags
{
    /// <summary>Returns the quoted ETag. Equal versions have the same ETag on every node.</summary>
    public static string GetETag(SiblingSet versions) => $"\"{GetUnquotedETag(versions)}\"";

    public static string GetUnquotedETag(SiblingSet versions) =>
        versions.Digest.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Returns the ETag, or null if the key has no live value.</summary>
    public static string? GetLiveETag(SiblingSet versions) => versions.HasLiveValue ? GetETag(versions) : null;

    /// <summary>
    /// Returns the ETag for the response to a put, or null if the key has siblings. A write that used that ETag would
    /// supersede siblings that the client never read.
    /// </summary>
    public static string? GetWrittenETag(ClientResponse.Written written) =>
        written is { Versions.Count: 1, NewVersion: not null } ? GetETag(written.Versions) : null;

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
