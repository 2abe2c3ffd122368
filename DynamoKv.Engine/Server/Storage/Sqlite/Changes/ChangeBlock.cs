using System.IO.Hashing;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Describes one block of the change buffer, so that a lookup can skip the block without reading it.</summary>
internal sealed class ChangeBlock
{
    private readonly uint[] _keyHashes;

    /// <param name="id">The row ID in the <c>changes</c> table. Newer blocks have higher IDs.</param>
    /// <param name="rows">The content of the block, as a <see cref="RowPack"/>.</param>
    public ChangeBlock(long id, ReadOnlySpan<byte> rows)
    {
        (Id, Bytes) = (id, rows.Length);
        var hashes = new List<uint>(capacity: rows.Length / 128);
        scoped ReadOnlySpan<byte> first = [], last = [];

        // Compare every key, because a corrupted key can be out of order.
        while (RowPack.TryReadNext(ref rows, out var row))
        {
            first = hashes.Count == 0 || row.Key.SequenceCompareTo(first) < 0 ? row.Key : first;
            last = row.Key.SequenceCompareTo(last) > 0 ? row.Key : last;
            hashes.Add(HashKey(row.Key));
        }

        (FirstKey, LastKey, _keyHashes) = (first.ToArray(), last.ToArray(), [.. hashes]);
    }

    public long Id { get; }

    public int Bytes { get; }

    public byte[] FirstKey { get; }

    public byte[] LastKey { get; }

    public static uint HashKey(ReadOnlySpan<byte> key) => (uint)XxHash3.HashToUInt64(key);

    /// <summary>Returns false only if the block has no row for a key with this hash.</summary>
    public bool MayContain(uint keyHash) => _keyHashes.AsSpan().Contains(keyHash);
}
