using System.Buffers.Binary;

namespace DynamoKv.Engine.AntiEntropy;

/// <summary>
/// The keys of one bucket with their digests. They are kept so that writing a row twice counts once, a row that can't
/// be read any more can still be taken out, and the keys of a bucket are named without a walk over the disk.
/// </summary>
/// <remarks>
/// One array of bytes, an entry after the other: the key's digest, its length, its UTF-8. Millions of keys are so no
/// objects that the collector has to look at.
/// </remarks>
internal struct MerkleLeaf
{
    private const int LengthAt = sizeof(ulong);
    private const int TextAt = LengthAt + sizeof(ushort);
    private const int FirstRoom = 32;
    private const int FewChars = 40;

    private byte[]? _entries;
    private int _used;

    /// <summary>How many keys it has.</summary>
    public int Count { get; private set; }

    /// <summary>The sum of its keys' hashes; 0 when it has none.</summary>
    public ulong Hash { get; private set; }

    /// <summary>Sets the digest of a key; 0 takes the key out. False: it was so already.</summary>
    public bool Set(Key key, ulong digest)
    {
        Span<byte> room = stackalloc byte[key.Text.Length <= FewChars ? FewChars * 3 : Key.MaxBytes]; // clearing it costs time
        ReadOnlySpan<byte> text = room[..Encoding.UTF8.GetBytes(key.Text, room)];
        var hash = MerkleHash.OfKey(text);
        var entries = _entries.AsSpan(0, _used);
        while (entries.Length > 0)
        {
            var length = LengthOf(entries);
            if (entries[TextAt..length].SequenceEqual(text))
            {
                return Replace(entries, length, hash, digest);
            }

            entries = entries[length..];
        }

        if (digest != 0)
        {
            Add(text, digest);
            Hash += MerkleHash.OfEntry(hash, digest);
        }

        return digest != 0;
    }

    /// <summary>The keys after one (default: all), in their order.</summary>
    public readonly KeyDigest[] Keys(Key? after)
    {
        var keys = new List<KeyDigest>(Count);
        for (var entries = _entries.AsSpan(0, _used); entries.Length > 0; entries = entries[LengthOf(entries)..])
        {
            var key = Key.Known(Encoding.UTF8.GetString(entries[TextAt..LengthOf(entries)]));
            if (after is null || key.CompareTo(after.Value) > 0)
            {
                keys.Add(new KeyDigest(key, DigestOf(entries)));
            }
        }

        keys.Sort((left, right) => left.Key.CompareTo(right.Key));
        return [.. keys];
    }

    /// <summary>Brings its first entries into the processor's cache.</summary>
    public readonly void Prefetch() => CacheLine.Fetch(_entries.AsSpan(0, _used));

    private static int LengthOf(ReadOnlySpan<byte> entry) =>
        TextAt + BinaryPrimitives.ReadUInt16LittleEndian(entry[LengthAt..]);

    private static ulong DigestOf(ReadOnlySpan<byte> entry) => BinaryPrimitives.ReadUInt64LittleEndian(entry);

    /// <summary>Changes the first of some entries, or takes it out.</summary>
    private bool Replace(Span<byte> entries, int length, ulong hash, ulong digest)
    {
        var before = DigestOf(entries);
        if (before == digest)
        {
            return false;
        }

        Hash -= MerkleHash.OfEntry(hash, before);
        if (digest != 0)
        {
            BinaryPrimitives.WriteUInt64LittleEndian(entries, digest);
            Hash += MerkleHash.OfEntry(hash, digest);
            return true;
        }

        entries[length..].CopyTo(entries);
        (_used, Count) = (_used - length, Count - 1);
        return true;
    }

    private void Add(ReadOnlySpan<byte> text, ulong digest)
    {
        var needed = _used + TextAt + text.Length;
        if (_entries is null || needed > _entries.Length)
        {
            Array.Resize(ref _entries, Math.Max(FirstRoom, needed + (needed / 2)));
        }

        var entry = _entries.AsSpan(_used);
        BinaryPrimitives.WriteUInt64LittleEndian(entry, digest);
        BinaryPrimitives.WriteUInt16LittleEndian(entry[LengthAt..], (ushort)text.Length);
        text.CopyTo(entry[TextAt..]);
        (_used, Count) = (needed, Count + 1);
    }
}
