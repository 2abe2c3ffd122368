using System.Numerics;

namespace DynamoKv.Engine.AntiEntropy;

/// <summary>Holds one Merkle tree for each range that a node replicates (Dynamo paper, section 4.7).</summary>
internal sealed class MerkleForest
{
    private readonly PositionIndex _rangeEnds;
    private readonly MerkleTree[] _trees;

    /// <summary>
    /// Creates empty trees. The leaf count of each tree is proportional to its range's share of the ring, rounded up to
    /// a power of two.
    /// </summary>
    /// <param name="ranges">Disjoint ranges, sorted by end position.</param>
    /// <param name="leaves">The number of leaves for the whole ring, from 1 to 2^20.</param>
    public MerkleForest(ImmutableArray<RingRange> ranges, int leaves)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(leaves, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(leaves, 1 << MerkleTree.MaxDepth);
        Ranges = ranges;
        var chains = new ByteChainPool();
        _trees = [.. ranges.Select(range => new MerkleTree(range, ComputeDepth(range, leaves), chains))];
        uint[] ends = [.. ranges.Select(range => range.End.Value)];
        for (var index = 1; index < ends.Length; index++)
        {
            if (ends[index] <= ends[index - 1])
            {
                throw new ArgumentException($"Range {index} ends at {ends[index]}, which is not after the end of the previous range.", nameof(ranges));
            }
        }

        _rangeEnds = new PositionIndex(ends);
    }

    /// <summary>The replicated ranges, sorted by end position. Tree n covers range n.</summary>
    public ImmutableArray<RingRange> Ranges { get; }

    /// <summary>The trees in range order.</summary>
    public IReadOnlyList<MerkleTree> Trees => _trees;

    public long KeyCount => Trees.Sum(tree => (long)tree.KeyCount);

    /// <summary>A counter that is incremented whenever a tree changes.</summary>
    public long Version { get; private set; }

    /// <summary>
    /// Sets the digest of a key, or removes the key if the digest is 0. Returns false if the digest is unchanged or no
    /// range contains the position.
    /// </summary>
    public bool Set(RingPosition position, Key key, ulong digest)
    {
        var index = IndexOf(position);
        var isChanged = index >= 0 && _trees[index].Set(position, key, digest);
        Version += isChanged ? 1 : 0;
        return isChanged;
    }

    /// <summary>Returns the index of the range that contains a position, or -1 if no range contains it.</summary>
    public int IndexOf(RingPosition position)
    {
        if (Ranges.IsEmpty)
        {
            return -1;
        }

        // A position beyond the last range can belong only to the range that wraps around the ring.
        var index = _rangeEnds.FirstAtOrAfter(position);
        return Ranges[index].Contains(position) ? index : -1;
    }

    /// <summary>Returns the digest of a key, 0 if the key is absent, or null if no tree covers its position.</summary>
    internal ulong? GetDigest(RingPosition position, Key key) =>
        IndexOf(position) is var index and >= 0 ? _trees[index].GetDigest(position, key) : null;

    private static int ComputeDepth(RingRange range, int leaves)
    {
        var wanted = ((range.Length * leaves) + RingPosition.Count - 1) / RingPosition.Count;
        return Math.Min(BitOperations.Log2(BitOperations.RoundUpToPowerOf2((ulong)wanted)), BitOperations.Log2((ulong)range.Length));
    }
}
