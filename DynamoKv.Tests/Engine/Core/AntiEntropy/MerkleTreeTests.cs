// Compares the Merkle tree with a naive recomputation of its hashes.
using CsCheck;
using static DynamoKv.Tests.AntiEntropy.MerkleTestHelpers;

namespace DynamoKv.Tests.AntiEntropy;

public sealed class MerkleTreeTests
{
    [Slow]
    [Fact]
    public void Every_hash_matches_a_full_recomputation_after_random_updates() =>
        Gen.Select(Gen.Int[0, 6], UpdateGenerator).ForAll(
            (depth, updates) =>
            {
                var tree = CreateTree(depth, updates);
                var content = ComputeFinalContent(updates);
                return Enumerable.Range(1, (2 * tree.LeafCount) - 1).All(node => tree.HashOf(node) == ComputeReferenceHash(tree, node, content))
                    && tree.KeyCount == content.Count;
            }, iter: 300);

    [Slow]
    [Fact]
    public void Root_hashes_are_equal_if_and_only_if_the_contents_are_equal() =>
        Gen.Select(UpdateGenerator, UpdateGenerator, Gen.Bool).ForAll(
            (left, right, isShuffled) =>
            {
                right = isShuffled ? [.. ComputeFinalContent(left).Reverse().Select(pair => (pair.Key, pair.Value))] : right;
                var isSame = ComputeFinalContent(left).SequenceEqual(ComputeFinalContent(right));
                return isSame == (CreateTree(4, left).Root == CreateTree(4, right).Root) && (!isShuffled || isSame);
            }, iter: 1_000);

    [Fact]
    public void Setting_the_same_digest_twice_does_not_change_the_tree()
    {
        var tree = CreateTree(3, [(CreateKey(1), 5)]);
        var root = tree.Root;

        Assert.False(tree.Set(RingPosition.OfKey(CreateKey(1)), CreateKey(1), 5));
        Assert.Equal(root, tree.Root);
        Assert.Equal(1, tree.KeyCount);
    }

    [Fact]
    public void An_update_changes_only_the_path_to_the_root()
    {
        var tree = CreateTree(5, Enumerable.Range(0, 200).Select(number => (CreateKey(number), 1UL)));
        var before = Enumerable.Range(0, 64).Select(node => node == 0 ? 0 : tree.HashOf(node)).ToArray();
        tree.Set(RingPosition.OfKey(CreateKey(7)), CreateKey(7), 2);

        var path = new List<int>();
        for (var node = FindLeaf(tree, CreateKey(7)); node > 0; node /= 2)
        {
            path.Insert(0, node);
        }

        Assert.Equal(path, Enumerable.Range(1, 63).Where(node => tree.HashOf(node) != before[node]));
    }

    [Fact]
    public void Leaves_divide_the_range_evenly_without_gaps() =>
        Gen.Select(Gen.UInt, Gen.UInt, Gen.Int[0, 7]).Where((start, end, depth) => new RingRange(new(start), new(end)).Length >= 1 << depth).ForAll(
            (start, end, depth) =>
            {
                var tree = new MerkleTree(new RingRange(new RingPosition(start), new RingPosition(end)), depth);
                var leaves = Enumerable.Range(tree.LeafCount, tree.LeafCount).Select(tree.RangeOf).ToArray();
                var isGapless = leaves[0].Start.Value == start && leaves[^1].End.Value == end
                    && leaves.Zip(leaves.Skip(1)).All(pair => pair.First.End == pair.Second.Start);
                return isGapless && leaves.Sum(leaf => leaf.Length) == tree.Range.Length
                    && leaves.Max(leaf => leaf.Length) - leaves.Min(leaf => leaf.Length) <= 1;
            }, iter: 500);

    [Fact]
    public void Each_ring_position_maps_to_the_leaf_that_covers_it() =>
        Gen.Select(Gen.UInt, Gen.UInt, Gen.Int[0, 7], Gen.UInt).Where((start, end, depth, _) => new RingRange(new(start), new(end)).Length >= 1 << depth).ForAll(
            (start, end, depth, offset) =>
            {
                var tree = new MerkleTree(new RingRange(new RingPosition(start), new RingPosition(end)), depth);
                var position = new RingPosition(unchecked(start + 1 + (uint)(offset % tree.Range.Length)));
                tree.Set(position, CreateKey(1), 1);
                return tree.RangeOf(FindLeaf(tree, CreateKey(1))).Contains(position);
            }, iter: 1_000);

    [Fact]
    public void Walk_returns_only_the_requested_levels()
    {
        var root = CreateTree(4, Enumerable.Range(0, 50).Select(number => (CreateKey(number), 1UL))).Walk(2);

        Assert.Equal((0, 0, 50, false), (root.Level, root.Position, root.KeyCount, root.IsLeaf));
        Assert.Equal([0, 1], root.Children.Select(child => child.Position));
        Assert.Equal(50, root.Children.SelectMany(child => child.Children).Sum(node => node.KeyCount));
        Assert.All(root.Children.SelectMany(child => child.Children), node => Assert.Empty(node.Children));
        Assert.Matches("^[0-9a-f]{16}$", root.Hash);
    }

    [Fact]
    public void Lists_leaf_keys_in_order_starting_after_a_given_key()
    {
        var tree = CreateTree(0, Enumerable.Range(0, 9).Reverse().Select(number => (CreateKey(number), 1UL)));

        Assert.Equal(Enumerable.Range(0, 9).Select(CreateKey), tree.KeysOf(1).Select(one => one.Key));
        Assert.Equal(Enumerable.Range(5, 4).Select(CreateKey), tree.KeysOf(1, CreateKey(4)).Select(one => one.Key));
    }

    [Fact]
    public void Rejects_a_depth_with_more_leaves_than_ring_positions() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new MerkleTree(new RingRange(new RingPosition(1), new RingPosition(3)), depth: 2));

    private static int FindLeaf(MerkleTree tree, Key key) => Enumerable.Range(tree.LeafCount, tree.LeafCount)
        .Single(leaf => tree.KeysOf(leaf).Any(entry => entry.Key == key));
}
