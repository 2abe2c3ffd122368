using System.Buffers.Binary;
using System.IO.Hashing;
using System.Numerics;

namespace DynamoKv.Engine.AntiEntropy;

/// <summary>Combines the Merkle trees of all ranges shared with one peer under a single root.</summary>
/// <remarks>
/// Two identical replicas can therefore confirm that they match by comparing one hash, however many ranges they share.
/// </remarks>
internal sealed class MerkleView
{
    private readonly MerkleForest _forest;
    private readonly ImmutableArray<int> _rangeIndexes;
    // The summary tree, stored as a binary heap. Its leaves are the root hashes of the ranges, padded with zeros.
    private readonly ulong[] _summaryHashes;
    private readonly int _summaryLeafCount;
    private long _summaryVersion = -1;
    private long _keyCount;

    /// <summary>Creates a view of the trees at the given range indexes, which must be in ascending order.</summary>
    public MerkleView(MerkleForest forest, ImmutableArray<int> ranges)
    {
        (_forest, _rangeIndexes) = (forest, ranges);
        _summaryLeafCount = (int)BitOperations.RoundUpToPowerOf2((uint)Math.Max(1, ranges.Length));
        _summaryHashes = new ulong[2 * _summaryLeafCount];
        Shape = ComputeShape();
    }

    public int RangeCount => _rangeIndexes.Length;

    public long KeyCount
    {
        get
        {
            UpdateSummary();
            return _keyCount;
        }
    }

    /// <summary>A hash of the ranges and tree depths. Two views can be compared only if these hashes match.</summary>
    public ulong Shape { get; }

    public MerkleAddress Root => GetSummaryAddress(1);

    public bool IsLeaf(MerkleAddress address) => address.Range >= 0 && GetTree(address).IsLeaf(address.Node);

    public ulong HashOf(MerkleAddress address) =>
        address.Range >= 0 ? GetTree(address).HashOf(address.Node) : GetSummaryHash(address.Node);

    public (MerkleAddress Left, MerkleAddress Right) ChildrenOf(MerkleAddress address) => address.Range >= 0
        ? (address with { Node = 2 * address.Node }, address with { Node = (2 * address.Node) + 1 })
        : (GetSummaryAddress(2 * address.Node), GetSummaryAddress((2 * address.Node) + 1));

    /// <summary>Returns a leaf's keys in order, starting after <paramref name="after"/> if that key is given.</summary>
    public IReadOnlyList<KeyDigest> KeysOf(MerkleAddress leaf, Key? after = null) => GetTree(leaf).KeysOf(leaf.Node, after);

    /// <summary>Returns the ring range of a tree node, or null if the tree node is above the ranges.</summary>
    internal RingRange? FindRange(MerkleAddress address) => address.Range >= 0 ? GetTree(address).Range : null;

    private MerkleTree GetTree(MerkleAddress address) => _forest.Trees[_rangeIndexes[address.Range]];

    // Each summary tree leaf is the root of a range's tree, so no hash is compared twice.
    private MerkleAddress GetSummaryAddress(int node) =>
        node >= _summaryLeafCount && node - _summaryLeafCount < _rangeIndexes.Length ? new MerkleAddress(node - _summaryLeafCount, 1) : new MerkleAddress(-1, node);

    private ulong GetSummaryHash(int node)
    {
        UpdateSummary();
        return _summaryHashes[node];
    }

    private void UpdateSummary()
    {
        if (_summaryVersion == _forest.Version)
        {
            return;
        }

        _keyCount = 0;
        for (var index = 0; index < _rangeIndexes.Length; index++)
        {
            var tree = _forest.Trees[_rangeIndexes[index]];
            _summaryHashes[_summaryLeafCount + index] = tree.Root;
            _keyCount += tree.KeyCount;
        }

        for (var node = _summaryLeafCount - 1; node > 0; node--)
        {
            _summaryHashes[node] = MerkleHash.HashChildren(_summaryHashes[2 * node], _summaryHashes[(2 * node) + 1]);
        }

        _summaryVersion = _forest.Version;
    }

    private ulong ComputeShape()
    {
        var bytes = new byte[_rangeIndexes.Length * 3 * sizeof(uint)];
        for (var index = 0; index < _rangeIndexes.Length; index++)
        {
            var tree = _forest.Trees[_rangeIndexes[index]];
            var at = bytes.AsSpan(index * 3 * sizeof(uint));
            BinaryPrimitives.WriteUInt32BigEndian(at, tree.Range.Start.Value);
            BinaryPrimitives.WriteUInt32BigEndian(at[sizeof(uint)..], tree.Range.End.Value);
            BinaryPrimitives.WriteInt32BigEndian(at[(2 * sizeof(uint))..], tree.Depth);
        }

        return XxHash64.HashToUInt64(bytes);
    }
}
