// Tests that two replicas find their differing Merkle leaves with as few hash comparisons as possible.
using CsCheck;
using static DynamoKv.Tests.AntiEntropy.MerkleTestHelpers;

namespace DynamoKv.Tests.AntiEntropy;

public sealed class MerkleDescentTests
{
    [Fact]
    public void Tree_comparison_finds_exactly_the_leaves_that_differ() =>
        Gen.Select(UpdateGenerator, UpdateGenerator, Gen.Int[1, 20], Gen.Int[1, 7]).ForAll(
            (left, right, partitions, batch) =>
            {
                var (local, remote) = (CreateForest(partitions, 64, left), CreateForest(partitions, 64, right));
                var found = RunDescent(CreateView(local), CreateView(remote), batch).Leaves.Select(leaf => (leaf.Range, leaf.Node)).Order();
                return found.SequenceEqual(FindDifferingLeavesByBruteForce(local, remote));
            }, iter: 500);

    [Fact]
    public void Equal_replicas_compare_only_the_root_hash()
    {
        var content = Enumerable.Range(0, 2_000).Select(number => (CreateKey(number), (ulong)number + 1)).ToArray();

        Assert.Equal(1, RunDescent(CreateView(CreateForest(450, 4096, content)), CreateView(CreateForest(450, 4096, content.Reverse()))).HashesCompared);
    }

    [Fact]
    public void One_differing_key_costs_two_hash_comparisons_per_level()
    {
        var content = Enumerable.Range(0, 2_000).Select(number => (CreateKey(number), 1UL)).ToArray();
        var descent = RunDescent(CreateView(CreateForest(64, 4096, content)), CreateView(CreateForest(64, 4096, [.. content, (CreateKey(17), 2)])));

        Assert.Single(descent.Leaves);
        // The tree has 6 levels above the ring ranges and 6 levels within each range.
        Assert.Equal(1 + (2 * 12), descent.HashesCompared);
    }

    [Slow]
    [Fact]
    public void Comparison_skips_the_children_of_matching_tree_nodes() =>
        Gen.Select(UpdateGenerator, UpdateGenerator).ForAll(
            (left, right) =>
            {
                var (local, remote) = (CreateView(CreateForest(8, 64, left)), CreateView(CreateForest(8, 64, right)));
                var descent = new MerkleDescent(local);
                var isSound = true;
                while (!descent.IsOver)
                {
                    var requested = descent.Next(3);
                    isSound &= requested.All(one => one.Address == local.Root || AllAncestorsDiffer(local, remote, one.Address));
                    descent.Take(MerkleDescent.Answer(remote, requested));
                }

                return isSound;
            }, iter: 300);

    [Fact]
    public void The_number_of_differing_leaves_matches_the_statistical_expectation()
    {
        const int Leaves = 256, Trials = 40;
        foreach (var differing in (int[])[10, 100, 400])
        {
            var found = 0.0;
            for (var trial = 0; trial < Trials; trial++)
            {
                var keys = Enumerable.Range(trial * differing, differing).Select(number => (Key.Of($"d-{number}"), 1UL));
                found += RunDescent(CreateView(CreateForest(1, Leaves, keys)), CreateView(CreateForest(1, Leaves, []))).Leaves.Count;
            }

            // The mean of 40 trials is well within 5% of the expected value.
            var expected = Leaves * (1 - Math.Pow(1 - (1.0 / Leaves), differing));
            Assert.InRange(found / Trials, expected * 0.95, expected * 1.05);
        }
    }

    [Fact]
    public void Tree_shape_depends_on_the_ranges_and_the_depth()
    {
        Assert.Equal(CreateView(CreateForest(8, 64, [])).Shape, CreateView(CreateForest(8, 64, [(CreateKey(1), 1)])).Shape);
        Assert.NotEqual(CreateView(CreateForest(8, 64, [])).Shape, CreateView(CreateForest(8, 128, [])).Shape);
        Assert.NotEqual(CreateView(CreateForest(8, 64, [])).Shape, CreateView(CreateForest(16, 64, [])).Shape);
        Assert.NotEqual(CreateView(CreateForest(8, 64, [])).Shape, new MerkleView(CreateForest(8, 64, []), [0, 1, 2]).Shape);
    }

    [Fact]
    public void The_root_hash_reflects_every_leaf_change()
    {
        var forest = CreateForest(8, 64, [(CreateKey(1), 1)]);
        var view = CreateView(forest);
        var before = view.HashOf(view.Root);
        forest.Set(RingPosition.OfKey(CreateKey(2)), CreateKey(2), 1);
        var between = view.HashOf(view.Root);
        forest.Set(RingPosition.OfKey(CreateKey(2)), CreateKey(2), 0);

        Assert.NotEqual(before, between);
        Assert.Equal(before, view.HashOf(view.Root));
    }

    private static IEnumerable<(int Range, int Node)> FindDifferingLeavesByBruteForce(MerkleForest left, MerkleForest right) =>
        from range in Enumerable.Range(0, left.Ranges.Length)
        from node in Enumerable.Range(left.Trees[range].LeafCount, left.Trees[range].LeafCount)
        where left.Trees[range].HashOf(node) != right.Trees[range].HashOf(node)
        select (range, node);

    private static bool AllAncestorsDiffer(MerkleView local, MerkleView remote, MerkleAddress below)
    {
        var open = new Queue<MerkleAddress>([local.Root]);
        while (open.TryDequeue(out var address))
        {
            if (local.HashOf(address) == remote.HashOf(address) || local.IsLeaf(address))
            {
                continue;
            }

            var (left, right) = local.ChildrenOf(address);
            if (left == below || right == below)
            {
                return true;
            }

            open.Enqueue(left);
            open.Enqueue(right);
        }

        return false;
    }
}
