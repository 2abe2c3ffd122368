// Tests the tokens, preference lists and partitions of the hash ring.
using CsCheck;

namespace DynamoKv.Tests.Ring;

public sealed class HashRingTests
{
    private static readonly RingOptions DefaultOptions = new();

    [Fact]
    public void Tokens_are_the_sorted_hashes_of_the_virtual_nodes() =>
        NaiveRing.MemberGenerator.ForAll(members =>
            Assert.Equal(NaiveRing.ComputeTokens(members), HashRing.Build(members, DefaultOptions).Tokens));

    [Fact]
    public void Preference_list_matches_a_naive_clockwise_walk() =>
        Gen.Select(NaiveRing.RingAndPositionGenerator, Gen.Int[0, 14]).ForAll(
            (place, count) =>
            {
                var ring = HashRing.Build(place.Members, place.Options);
                Assert.Equal(
                    NaiveRing.GetPreferenceList(ring, place.Position, count), ring.PreferenceList(place.Position, count));
            },
            iter: 2_000);

    [Fact]
    public void Preference_list_matches_a_naive_walk_after_a_join_and_a_leave() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var ring = HashRing.Build(place.Members, place.Options).Join(new RingMember(new NodeId("x"), 3, "r1"));
            ring = ring.Leave(place.Members[0].Id);
            Assert.Equal(NaiveRing.GetPreferenceList(ring, place.Position, 9), ring.PreferenceList(place.Position, 9));
        });

    [Fact]
    public void Ring_does_not_depend_on_the_order_of_its_members() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var ring = HashRing.Build(place.Members, place.Options);
            var reversed = HashRing.Build(place.Members.Reverse(), place.Options);
            Assert.Equal(ring.Tokens, reversed.Tokens);
            Assert.Equal(ring.PreferenceList(place.Position, 5), reversed.PreferenceList(place.Position, 5));
        });

    [Fact]
    public void Range_of_a_token_ends_at_its_own_position() =>
        NaiveRing.MemberGenerator.ForAll(members =>
        {
            var ring = HashRing.Build(members, DefaultOptions);
            for (var i = 0; i < ring.Tokens.Length; i++)
            {
                var after = new RingPosition(unchecked(ring.Tokens[i].Position.Value + 1));
                Assert.Equal(ring.Tokens[i].Node, ring.PreferenceList(ring.Tokens[i].Position, 1)[0]);
                Assert.Equal(ring.Tokens[(i + 1) % ring.Tokens.Length].Node, ring.PreferenceList(after, 1)[0]);
            }
        });

    [Fact]
    public void Colliding_tokens_are_ordered_by_node_id()
    {
        // The virtual nodes n100:34 and n2073:12 hash to the same position.
        var ring = HashRing.Build([new(new NodeId("n2073"), 40), new(new NodeId("n100"), 40)], DefaultOptions);
        var there = ring.Tokens.Where(token => token.Position.Value == 0xb5712cf3).Select(token => token.Node.Value);
        Assert.Equal(["n100", "n2073"], there);
        Assert.Equal(new NodeId("n100"), ring.PreferenceList(new RingPosition(0xb5712cf3), 1)[0]);
    }

    [Fact]
    public void Partitions_are_contiguous_and_cover_the_ring() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var partitions = HashRing.Build(place.Members, place.Options).Partitions();
            Assert.Equal(RingPosition.Count, partitions.Sum(partition => partition.Length));
            for (var i = 0; i < partitions.Length; i++)
            {
                Assert.Equal(partitions[i].End, partitions[(i + 1) % partitions.Length].Start);
            }
        });

    [Fact]
    public void Each_position_is_in_exactly_one_partition() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var ring = HashRing.Build(place.Members, place.Options);
            var holders = ring.Partitions().Where(partition => partition.Contains(place.Position));
            Assert.Equal([ring.PartitionOf(place.Position)], holders);
        });

    [Fact]
    public void All_positions_in_a_partition_share_a_preference_list() =>
        NaiveRing.RingAndPositionGenerator.ForAll(place =>
        {
            var ring = HashRing.Build(place.Members, place.Options);
            var partition = ring.PartitionOf(place.Position);
            var first = new RingPosition(unchecked(partition.Start.Value + 1));
            Assert.Equal(ring.PreferenceList(first, 12), ring.PreferenceList(place.Position, 12));
            Assert.Equal(ring.PreferenceList(partition.End, 12), ring.PreferenceList(place.Position, 12));
        });

    [Fact]
    public void Equal_partitions_differ_in_length_by_at_most_one()
    {
        var ring = HashRing.Build([new(new NodeId("A"))], new(PartitionStrategy.RandomTokensEqualPartitions, 7));
        var lengths = ring.Partitions().Select(partition => partition.Length).ToArray();
        Assert.Equal(7, lengths.Length);
        Assert.InRange(lengths.Max() - lengths.Min(), 0, 1);
    }

    [Fact]
    public void Single_token_owns_the_whole_ring()
    {
        var ring = HashRing.Build([new(new NodeId("A"), 1)], DefaultOptions);
        Assert.Equal(RingPosition.Count, ring.PartitionOf(new RingPosition(5)).Length);
        Assert.Equal([(new NodeId("A"), 1.0)], ring.Shares());
        Assert.Equal([new NodeId("A")], ring.PreferenceList(new RingPosition(uint.MaxValue), 3));
    }

    [Fact]
    public void Preference_list_of_1000_members_contains_each_member_once()
    {
        var members = Enumerable.Range(0, 1_000).Select(i => new RingMember(new NodeId($"n{i}"), 2));
        var ring = HashRing.Build(members, DefaultOptions);
        Assert.Equal(1_000, ring.PreferenceList(default, 5_000).Distinct().Count());
        Assert.Equal(ring.PreferenceList(default, 3), ring.PreferenceList(default, 1_000).Take(3));
    }
}
