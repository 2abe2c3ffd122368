// Generates random Merkle tree contents and computes reference hashes for them.
using CsCheck;

namespace DynamoKv.Tests.AntiEntropy;

internal static class MerkleTestHelpers
{
    public static readonly RingRange WholeRing = new(new RingPosition(0), new RingPosition(0));

    /// <summary>
    /// Generates updates from a small set of keys and digests to force repeats. Digest 0 removes a key.
    /// </summary>
    public static readonly Gen<(Key Key, ulong Digest)[]> UpdateGenerator =
        Gen.Select(Gen.Int[0, 60], Gen.ULong[0, 3], (number, digest) => (CreateKey(number), digest)).Array[0, 120];

    public static Key CreateKey(int number) => Key.Of($"key-{number}");

    public static MerkleTree CreateTree(int depth, IEnumerable<(Key Key, ulong Digest)> updates)
    {
        var tree = new MerkleTree(WholeRing, depth);
        foreach (var (key, digest) in updates)
        {
            tree.Set(RingPosition.OfKey(key), key, digest);
        }

        return tree;
    }

    /// <summary>Returns the keys and digests that remain after applying the updates.</summary>
    public static SortedDictionary<Key, ulong> ComputeFinalContent(IEnumerable<(Key Key, ulong Digest)> updates)
    {
        var content = new SortedDictionary<Key, ulong>();
        foreach (var (key, digest) in updates)
        {
            if (digest == 0)
            {
                content.Remove(key);
            }
            else
            {
                content[key] = digest;
            }
        }

        return content;
    }

    /// <summary>Computes the hash of a tree node directly from the contents, as a reference.</summary>
    public static ulong ComputeReferenceHash(MerkleTree tree, int node, SortedDictionary<Key, ulong> content)
    {
        if (!tree.IsLeaf(node))
        {
            return MerkleHash.HashChildren(ComputeReferenceHash(tree, 2 * node, content), ComputeReferenceHash(tree, (2 * node) + 1, content));
        }

        var range = tree.RangeOf(node);
        return content
            .Where(pair => range.Contains(RingPosition.OfKey(pair.Key)))
            .Aggregate(0UL, (sum, pair) => sum + MerkleHash.HashEntry(MerkleHash.HashKey(System.Text.Encoding.UTF8.GetBytes(pair.Key.Text)), pair.Value));
    }

    /// <summary>Creates the Merkle forest of a single-node ring with equal partitions.</summary>
    public static MerkleForest CreateForest(int partitions, int leaves, IEnumerable<(Key Key, ulong Digest)> updates)
    {
        var ring = HashRing.Build([new RingMember(new NodeId("A"))], new RingOptions(PartitionStrategy.EqualPartitionsEqualTokens, partitions));
        var forest = new MerkleForest(ring.Partitions(), leaves);
        foreach (var (key, digest) in updates)
        {
            forest.Set(RingPosition.OfKey(key), key, digest);
        }

        return forest;
    }

    public static MerkleView CreateView(MerkleForest forest) => new(forest, [.. Enumerable.Range(0, forest.Ranges.Length)]);

    /// <summary>Compares two Merkle trees from the root down until all differing leaves are found.</summary>
    public static MerkleDescent RunDescent(MerkleView local, MerkleView remote, int batch = 10)
    {
        var descent = new MerkleDescent(local);
        while (!descent.IsOver)
        {
            descent.Take(MerkleDescent.Answer(remote, descent.Next(batch)));
        }

        return descent;
    }
}
