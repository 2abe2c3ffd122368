// Tests for Merkle leaves, which store their keys in linked chunks from a pool shared by the node's trees.
using CsCheck;

namespace DynamoKv.Tests.AntiEntropy;

public sealed class MerkleLeafTests
{
    private static readonly RingRange WholeRing = new(default, default);

    [Fact]
    public void Leaves_keep_keys_of_any_length_across_inserts_and_removals() =>
        Gen.Select(Gen.Int[0, 40], Gen.ULong[0, 2]).Array[1, 300].ForAll(
            steps =>
            {
                var chains = new ByteChainPool();
                var leaves = new MerkleLeaf[3];
                var model = new SortedDictionary<Key, ulong>();
                foreach (var (number, digest) in steps)
                {
                    var key = Key.Of($"{number:D2}".PadRight(number % 10 == 0 ? Key.MaxBytes / 2 : number * 3, 'ä'));
                    var leaf = key.Text[1] % leaves.Length;

                    Assert.Equal(model.GetValueOrDefault(key) != digest, leaves[leaf].Set(chains, key, digest));
                    model[key] = digest;
                }

                for (var leaf = 0; leaf < leaves.Length; leaf++)
                {
                    var expected = model.Where(one => one.Value != 0 && one.Key.Text[1] % leaves.Length == leaf);
                    Assert.Equal(expected.Select(one => new KeyDigest(one.Key, one.Value)), leaves[leaf].GetKeys(chains, after: null));
                    Assert.Equal(expected.Count(), leaves[leaf].Count);
                }
            },
            iter: 300);

    [Slow]
    [Fact]
    public void New_keys_reuse_the_space_of_removed_keys()
    {
        const int Count = 60_000, Bytes = 22; // Each entry has a digest, a length and a 12-character key.
        var forest = new MerkleForest([WholeRing], leaves: Count / 15);
        var keys = Enumerable.Range(0, 2 * Count).Select(number => Key.Of($"key:{number:D8}"))
            .Select(key => (RingPosition.OfKey(key), key)).ToArray();

        Assert.InRange(MeasureAllocatedBytes(forest, keys[..Count], digest: 1), Count * Bytes, Count * Bytes * 1.5);
        MeasureAllocatedBytes(forest, keys[..Count], digest: 0);
        Assert.InRange(MeasureAllocatedBytes(forest, keys[Count..], digest: 1), 0, Count * Bytes * 0.05);
        Assert.Equal(Count, forest.KeyCount);
    }

    private static double MeasureAllocatedBytes(MerkleForest forest, (RingPosition, Key)[] keys, ulong digest)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        foreach (var (position, key) in keys)
        {
            forest.Set(position, key, digest);
        }

        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
