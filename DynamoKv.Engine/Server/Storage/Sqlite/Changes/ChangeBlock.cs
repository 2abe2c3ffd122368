using System.IO.Hashing;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>Describes one block of the change buffer, so that a lookup can skip the block without reading it.</summary>
internal sealed class ChangeBlock
{
    private readonly uint[] _keyHashes;
    private readonly int[] _rowOffsets; // Ends with the size of the block.

    /// <param name="id">The row ID in the <c>changes</c> table. Newer blocks have higher IDs.</param>
    /// <param name="rows">The content of the block, as a <see cref="RowPack"/>.</param>
    public ChangeBlock(long id, ReadOnlySpan<byte> rows)
    {
        (Id, Bytes) = (id, rows.Length);
        var hashes = new List<uint>(capacity: rows.Length / 128);
        var offsets = new List<int>(hashes.Capacity) { 0 };
        scoped ReadOnlySpan<byte> first = [], last = [];

        // Compare every key, because a corrupted key can be out of order.
        while (RowPack.TryReadNext(ref rows, out var row))
        {
            first = hashes.Count == 0 || row.Key.SequenceCompareTo(first) < 0 ? row.Key : first;
            last = row.Key.SequenceCompareTo(last) > 0 ? row.Key : last;
            hashes.Add(HashKey(row.Key));
            offsets.Add(Bytes - rows.Length);
        }

        (FirstKey, LastKey, _keyHashes) = (first.ToArray(), last.ToArray(), [.. hashes]);
        _rowOffsets = [.. offsets];
    }

    public long Id { get; }

    public int Bytes { get; }

    public byte[] FirstKey { get; }

    public byte[] LastKey { get; }

    public static uint HashKey(ReadOnlySpan<byte> key) => (uint)XxHash3.HashToUInt64(key);

    /// <summary>Returns false only if the block has no row for a key with this hash.</summary>
    public bool MayContain(uint keyHash) => _keyHashes.AsSpan().Contains(keyHash);

    /// <summary>Returns the last row before a position that has the hash, or -1 if there is none.</summary>
    public int FindRow(uint keyHash, int before = int.MaxValue) =>
        _keyHashes.AsSpan(0, Math.Min(before, _keyHashes.Length)).LastIndexOf(keyHash);

    public (int Offset, int Length) GetExtent(int row) => (_rowOffsets[row], _rowOffsets[row + 1] - _rowOffsets[row]);
}
