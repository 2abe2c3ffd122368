using System.Numerics;

namespace DynamoKv.Engine.AntiEntropy;

/// <summary>A binary hash tree over the keys of one ring range (Dynamo paper, section 4.7).</summary>
/// <remarks>
/// <para>
/// The range is divided into equal buckets by ring position, and each bucket is a leaf. A leaf's hash is the sum of the
/// hashes of its keys and their versions, and an inner node's hash combines the hashes of its children. If two replicas
/// have the same hash for a tree node, they can skip all the keys below it.
/// </para>
/// <para>
/// Nodes are numbered in heap order: the root is 1, and the children of n are 2n and 2n + 1. A write updates one leaf
/// and marks its ancestors stale. Inner hashes are recomputed on demand, so writes between comparisons stay cheap. The
/// stale flags are in a separate, compact array that stays in the CPU cache. A non-empty tree uses about 41 bytes per
/// leaf, and 10 bytes per key plus the UTF-8 key, allocated in 128-byte chunks.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MerkleTree
{
    /// <summary>The maximum tree depth, which gives about one million leaves.</summary>
    public const int MaxDepth = 20;

    private readonly ByteChainPool _chainPool;
    private MerkleLeaf[] _leaves = [];
    private (ulong Hash, int KeyCount)[] _innerNodes = [];
    private bool[] _isStale = [];

    /// <summary>Creates an empty tree with 2^depth leaves. The range needs at least that many positions.</summary>
    public MerkleTree(RingRange range, int depth)
        : this(range, depth, new ByteChainPool())
    {
    }

    /// <summary>Creates an empty tree that shares its key storage with other trees.</summary>
    internal MerkleTree(RingRange range, int depth, ByteChainPool chains)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(depth);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(depth, MaxDepth);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(1L << depth, range.Length, nameof(depth));
        (Range, Depth, _chainPool) = (range, depth, chains);
    }

    public RingRange Range { get; }

    /// <summary>The number of levels below the root.</summary>
    public int Depth { get; }

    public int LeafCount => 1 << Depth;

    /// <summary>The root hash, which covers all keys and their versions, or 0 if the tree is empty.</summary>
    public ulong Root => HashOf(1);

    public int KeyCount => KeyCountOf(1);

    /// <summary>Returns the hash of a tree node, or 0 if its subtree has no keys.</summary>
    public ulong HashOf(int node) => _leaves.Length == 0 ? 0 : GetOrComputeNode(node).Hash;

    public int KeyCountOf(int node) => _leaves.Length == 0 ? 0 : GetOrComputeNode(node).KeyCount;

    public bool IsLeaf(int node) => node >= LeafCount;

    /// <summary>Sets a key's digest, or removes the key if the digest is 0. Returns false if unchanged.</summary>
    /// <param name="position">The key's ring position, which must be within <see cref="Range"/>.</param>
    public bool Set(RingPosition position, Key key, ulong digest)
    {
        if (_leaves.Length == 0)
        {
            if (digest == 0)
            {
                return false;
            }

            AllocateNodes();
        }

        var bucket = GetBucketIndex(position);
        CoreInvariant.Assert(
            (uint)bucket < (uint)LeafCount, "a key must map to one of the tree's leaves", (bucket, LeafCount));
        var hasChanged = _leaves[bucket].Set(_chainPool, key, digest);
        if (!hasChanged)
        {
            return false;
        }

        for (var node = (LeafCount + bucket) >> 1; node > 0 && !_isStale[node]; node >>= 1)
        {
            _isStale[node] = true; // Every ancestor of a stale tree node is also stale.
        }

        return true;
    }

    /// <summary>Returns a leaf's keys in ordinal order, starting after <paramref name="after"/> if given.</summary>
    public IReadOnlyList<KeyDigest> KeysOf(int leaf, Key? after = null) =>
        _leaves.Length == 0 ? [] : _leaves[leaf - LeafCount].GetKeys(_chainPool, after);

    public RingRange RangeOf(int node)
    {
        var level = GetLevel(node);
        var first = node - (1 << level);
        return new RingRange(GetSubrangeStart(first, level), GetSubrangeStart(first + 1, level));
    }

    /// <summary>Returns a snapshot of the root and the given number of levels below it.</summary>
    public MerkleNode Walk(int levels)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(levels);
        return Walk(1, levels);
    }

    /// <summary>Returns the digest of a key within <see cref="Range"/>, or 0 if the key is absent.</summary>
    internal ulong GetDigest(RingPosition position, Key key) =>
        _leaves.Length > 0 ? _leaves[GetBucketIndex(position)].GetDigest(_chainPool, key) : 0;

    private MerkleNode Walk(int node, int levels)
    {
        var level = GetLevel(node);
        return new MerkleNode(
            MerkleHash.ToHex(HashOf(node)), IsLeaf(node), level, node - (1 << level), RangeOf(node), KeyCountOf(node),
            levels == 0 || IsLeaf(node) ? [] : [Walk(2 * node, levels - 1), Walk((2 * node) + 1, levels - 1)]);
    }

    private (ulong Hash, int KeyCount) GetOrComputeNode(int node)
    {
        if (IsLeaf(node))
        {
            ref readonly var leaf = ref _leaves[node - LeafCount];
            return (leaf.Hash, leaf.Count);
        }

        if (_isStale[node])
        {
            var (left, right) = (GetOrComputeNode(2 * node), GetOrComputeNode((2 * node) + 1));
            _innerNodes[node] = (MerkleHash.HashChildren(left.Hash, right.Hash), left.KeyCount + right.KeyCount);
            _isStale[node] = false;
        }

        return _innerNodes[node];
    }

    private void AllocateNodes()
    {
        _leaves = new MerkleLeaf[LeafCount];
        _innerNodes = new (ulong, int)[LeafCount];
        _isStale = new bool[LeafCount];
    }

    // The shift cannot overflow, because the offset in the range is below 2^32 and the depth is at most 20.
    private int GetBucketIndex(RingPosition position) =>
        (int)(((ulong)unchecked(position.Value - Range.Start.Value - 1) << Depth) / (ulong)Range.Length);

    private RingPosition GetSubrangeStart(int part, int level)
    {
        var parts = 1L << level;
        var offset = ((part * Range.Length) + parts - 1) / parts;
        return new RingPosition(unchecked(Range.Start.Value + (uint)offset));
    }

    private static int GetLevel(int node) => BitOperations.Log2((uint)node);
}
