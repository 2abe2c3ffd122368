using System.IO.Hashing;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Makes the bytes of keys and rows; those of a key are good until it is asked for another.
/// </summary>
internal sealed class RowCodec
{
    private readonly byte[] _key = new byte[Key.MaxBytes];

    public ReadOnlySpan<byte> KeyBytes(Key key) => _key.AsSpan(0, Encoding.UTF8.GetBytes(key.Text, _key));

    public RowKey KeyOf(Key key) => new(_key.AsMemory(0, KeyBytes(key).Length), key.GetHashCode());

    /// <summary>The canonical bytes; none for the empty set, which is no row.</summary>
    public static ReadOnlyMemory<byte> Encode(SiblingSet versions) => versions.IsEmpty ? default : versions.Bytes;

    /// <summary>The key is part of it, so that a row under a wrong key is damage too.</summary>
    public static long Checksum(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions) =>
        (long)XxHash3.HashToUInt64(versions, (long)XxHash3.HashToUInt64(key));

    /// <summary>
    /// The versions; null: the row is damaged. Whole bytes that spell no sibling set are as little use as changed ones:
    /// the other replicas mend both.
    /// </summary>
    public static SiblingSet? TryDecode(ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions, long checksum)
    {
        try
        {
            return Checksum(key, versions) == checksum ? SiblingSet.Decode(versions) : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>The key that these bytes spell; null: they spell none.</summary>
    public static Key? TryKey(ReadOnlySpan<byte> key) => Key.TryRead(key, out var known) ? known : null;
}
