namespace DynamoKv.Client.Caching;

/// <summary>Reads and writes the stored form of an entry, which docs/build/sessions.md specifies.</summary>
internal static class CacheEntryFormat
{
    private const string MediaType = "application/vnd.dynamokv.cache-entry";
    private const byte Version = 1;

    public static BinaryData Encode(CacheEntry entry)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(Version);
        writer.Write(entry.Value is not null);
        writer.Write((byte)entry.Removals.Length);
        writer.Write(entry.Lifetime.ExpiresAt);
        writer.Write(entry.Lifetime.Deadline);
        writer.Write(entry.Lifetime.Window);
        writer.Write(entry.KeepUntil);
        foreach (var stamp in entry.Removals.Prepend(entry.Stamp))
        {
            writer.Write(stamp.Generation);
            writer.Write(stamp.Id);
        }

        writer.Write(entry.Value ?? []);
        return new BinaryData(stream.GetBuffer().AsMemory(0, (int)stream.Length), MediaType);
    }

    /// <exception cref="InvalidDataException">The value is not an entry that this release can read.</exception>
    public static CacheEntry Decode(BinaryData stored)
    {
        if (stored.MediaType != MediaType)
        {
            throw new InvalidDataException(
                "The key holds a value that DynamoKvCache did not write. Set KeyPrefix to a prefix that nothing else "
                + "uses, or delete the key.");
        }

        using var reader = new BinaryReader(stored.ToStream());
        try
        {
            if (reader.ReadByte() is not Version and var version)
            {
                throw new InvalidDataException(
                    $"The cache entry has format version {version}, but this release reads only version {Version}. "
                    + "Upgrade DynamoKv.Client.");
            }

            var (hasValue, removalCount) = (reader.ReadBoolean(), reader.ReadByte());
            var lifetime = new CacheLifetime(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64());
            var (keepUntil, stamp) = (reader.ReadInt64(), ReadStamp(reader));
            ImmutableArray<CacheStamp> removals = [.. Enumerable.Range(0, removalCount).Select(_ => ReadStamp(reader))];
            var value = hasValue ? stored.ToMemory()[(int)reader.BaseStream.Position..].ToArray() : null;
            return new CacheEntry(stamp, value, lifetime, removals, keepUntil);
        }
        catch (EndOfStreamException error)
        {
            throw new InvalidDataException("The cache entry is truncated. Delete its key.", error);
        }
    }

    private static CacheStamp ReadStamp(BinaryReader reader) => new(reader.ReadInt64(), reader.ReadInt64());
}
