namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>An undecoded, possibly corrupted row as stored on disk.</summary>
/// <param name="versions">The encoded versions, or empty if the row was removed.</param>
internal readonly ref struct RawRow(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, long checksum)
{
    public ReadOnlySpan<byte> Key { get; } = key;

    public ReadOnlySpan<byte> Versions { get; } = versions;

    public long Checksum { get; } = checksum;

    /// <summary>The row's contribution to the store's tombstone count.</summary>
    public long Tombstones { get; init; }

    /// <summary>The row's contribution to the store's byte count.</summary>
    public long Bytes { get; init; }

    public bool HasValidChecksum => RowCodec.ComputeChecksum(Key, Versions) == Checksum;

    public bool IsRemoval => Versions.IsEmpty && HasValidChecksum;

    public RowWeight Weight => Versions.IsEmpty ? default : new RowWeight(1, (int)Tombstones, Bytes);

    public static RawRow Create(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, RowWeight weight) =>
        new(key, versions, RowCodec.ComputeChecksum(key, versions)) { Tombstones = weight.Tombstones, Bytes = weight.Bytes };

    /// <summary>Returns the row under its true key if one bit of the key has flipped, or else the same row.</summary>
    /// <remarks>
    /// Under a wrong key, a newer write could supersede the row, and its true key would silently keep an older value.
    /// </remarks>
    public RawRow RestoreKey()
    {
        if (Key.Length > Primitives.Key.MaxBytes || HasValidChecksum)
        {
            return this;
        }

        var candidate = Key.ToArray();
        for (var bit = 0; bit < 8 * candidate.Length; bit++)
        {
            candidate[bit / 8] ^= (byte)(1 << (bit % 8));
            if (RowCodec.ComputeChecksum(candidate, Versions) == Checksum)
            {
                return new RawRow(candidate, Versions, Checksum) { Tombstones = Tombstones, Bytes = Bytes };
            }

            candidate[bit / 8] = Key[bit / 8];
        }

        return this;
    }
}
