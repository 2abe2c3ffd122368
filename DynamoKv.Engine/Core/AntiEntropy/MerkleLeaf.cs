using System.Buffers.Binary;

namespace DynamoKv.Engine.AntiEntropy;

/// <summary>Stores the keys and digests of one Merkle tree bucket.</summary>
/// <remarks>
/// Keeping the keys makes updates idempotent, lets an unreadable row be removed, and lets a bucket be listed without a
/// disk scan. Entries (digest, key length, UTF-8 key) are packed into one byte chain, so that millions of keys add no
/// objects for the garbage collector to trace.
/// </remarks>
internal struct MerkleLeaf
{
    private const int LengthOffset = sizeof(ulong);
    private const int KeyOffset = LengthOffset + sizeof(ushort);
    private const int ShortKeyLength = 40;

    private int _chainId;
    private int _byteCount;

    public int Count { get; private set; }

    public ulong Hash { get; private set; }

    /// <summary>Sets a key's digest, or removes the key if the digest is 0. Returns false if unchanged.</summary>
    public bool Set(ByteChainPool chains, Key key, ulong digest)
    {
        Span<byte> entry = stackalloc byte[KeyOffset + GetKeyBufferSize(key)];
        entry = entry[..(KeyOffset + Encoding.UTF8.GetBytes(key.Text, entry[KeyOffset..]))];
        BinaryPrimitives.WriteUInt64LittleEndian(entry, digest);
        BinaryPrimitives.WriteUInt16LittleEndian(entry[LengthOffset..], (ushort)(entry.Length - KeyOffset));
        var found = SeekToKey(chains.Read(_chainId, _byteCount), entry[KeyOffset..]);
        var before = GetDigest(found);
        if (before == digest)
        {
            return false;
        }

        var hash = MerkleHash.HashKey(entry[KeyOffset..]);
        Hash += (digest == 0 ? 0 : MerkleHash.HashEntry(hash, digest)) - (before == 0 ? 0 : MerkleHash.HashEntry(hash, before));
        chains.Write(ref _chainId, _byteCount - found.Length, digest == 0 ? found[entry.Length..] : entry);
        if (before == 0)
        {
            (_byteCount, Count) = (_byteCount + entry.Length, Count + 1);
        }
        else if (digest == 0)
        {
            (_byteCount, Count) = (_byteCount - entry.Length, Count - 1);
            chains.Truncate(ref _chainId, _byteCount);
            CoreInvariant.Assert(
                Count > 0 || (Hash == 0 && _byteCount == 0), "an empty leaf must have no hash or data", (Hash, _byteCount));
        }

        return true;
    }

    /// <summary>Returns the digest of a key, or 0 if the key is absent.</summary>
    public readonly ulong GetDigest(ByteChainPool chains, Key key)
    {
        Span<byte> text = stackalloc byte[GetKeyBufferSize(key)];
        return GetDigest(SeekToKey(chains.Read(_chainId, _byteCount), text[..Encoding.UTF8.GetBytes(key.Text, text)]));
    }

    /// <summary>Returns the sorted keys that follow <paramref name="after"/>, or all keys if it is null.</summary>
    public readonly KeyDigest[] GetKeys(ByteChainPool chains, Key? after)
    {
        var keys = new List<KeyDigest>(Count);
        for (var entries = chains.Read(_chainId, _byteCount); entries.Length > 0; entries = entries[GetEntryLength(entries)..])
        {
            var key = Key.CreateUnchecked(Encoding.UTF8.GetString(entries[KeyOffset..GetEntryLength(entries)]));
            if (after is null || key.CompareTo(after.Value) > 0)
            {
                keys.Add(new KeyDigest(key, GetDigest(entries)));
            }
        }

        keys.Sort((left, right) => left.Key.CompareTo(right.Key));
        return [.. keys];
    }

    // Short keys get a smaller buffer, because zeroing stack memory takes time.
    private static int GetKeyBufferSize(Key key) => key.Text.Length <= ShortKeyLength ? ShortKeyLength * 3 : Key.MaxBytes;

    private static int GetEntryLength(ReadOnlySpan<byte> entry) =>
        KeyOffset + BinaryPrimitives.ReadUInt16LittleEndian(entry[LengthOffset..]);

    private static ulong GetDigest(ReadOnlySpan<byte> entry) =>
        entry.IsEmpty ? 0 : BinaryPrimitives.ReadUInt64LittleEndian(entry);

    // Returns the entries starting at the given key, or an empty span if the key is absent.
    private static ReadOnlySpan<byte> SeekToKey(ReadOnlySpan<byte> entries, scoped ReadOnlySpan<byte> text)
    {
        while (entries.Length > 0 && !entries[KeyOffset..GetEntryLength(entries)].SequenceEqual(text))
        {
            entries = entries[GetEntryLength(entries)..];
        }

        return entries;
    }
}
