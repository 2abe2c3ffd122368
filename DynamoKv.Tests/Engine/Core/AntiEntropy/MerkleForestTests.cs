// Tests for the Merkle forest, which has one tree per ring range.
using CsCheck;
using static DynamoKv.Tests.AntiEntropy.MerkleTestHelpers;

namespace DynamoKv.Tests.AntiEntropy;

public sealed class MerkleForestTests
{
    private static readonly HashRing Ring = HashRing.Build(
        "ABCDE".Select(name => new RingMember(new NodeId(name.ToString()), 16)), new RingOptions());

    [Fact]
    public void IndexOf_finds_the_range_that_contains_a_position() =>
        Gen.Select(Gen.UInt, Gen.Int[1, 79]).ForAll(
            (value, count) =>
            {
                var position = new RingPosition(value);
                var forest = new MerkleForest([.. Ring.Partitions().Take(count)], 256);
                var expected = forest.Ranges.Select((range, index) => range.Contains(position) ? index : -1).Max();
                return forest.IndexOf(position) == expected;
            }, iter: 1_000);

    [Fact]
    public void The_wraparound_range_contains_positions_after_the_last_token()
    {
        var forest = new MerkleForest(Ring.Partitions(), 256);

        Assert.Equal(0, forest.IndexOf(new RingPosition(uint.MaxValue)));
        Assert.Equal(0, forest.IndexOf(new RingPosition(0)));
    }

    [Fact]
    public void Leaf_width_is_between_half_and_all_of_the_requested_width()
    {
        var forest = new MerkleForest(Ring.Partitions(), 4096);
        var widest = (double)RingPosition.Count / 4096;

        Assert.All(forest.Trees.Where(tree => tree.Depth > 0), tree =>
            Assert.InRange(tree.Range.Length / (double)tree.LeafCount, widest * 0.49, widest * 1.01));
    }

    [Fact]
    public void Ignores_a_key_outside_all_ranges()
    {
        var key = CreateKey(1);
        var elsewhere = Ring.Partitions().RemoveAll(range => range.Contains(RingPosition.OfKey(key)));
        var forest = new MerkleForest(elsewhere, 256);

        Assert.False(forest.Set(RingPosition.OfKey(key), key, 1));
        Assert.Equal((0, 0), (forest.KeyCount, forest.Version));
    }

    [Fact]
    public void Rejects_overlapping_ranges()
    {
        var ranges = Ring.Partitions();
        Assert.Throws<ArgumentException>(() => new MerkleForest([ranges[1], ranges[0]], 256));
    }
}
