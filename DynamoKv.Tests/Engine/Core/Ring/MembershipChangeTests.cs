// Tests which keys change owner when a member joins or leaves the ring.
using CsCheck;

namespace DynamoKv.Tests.Ring;

public sealed class MembershipChangeTests
{
    private static readonly NodeId JoiningNode = new("joiner");
    private static readonly Gen<RingMember> JoiningMemberGenerator =
        Gen.Select(Gen.Int[1, 6], Gen.Int[1, 5], (tokens, rack) => new RingMember(JoiningNode, tokens, $"r{rack}"));

    [Fact]
    public void Join_moves_key_ownership_only_to_the_new_node() =>
        Gen.Select(NaiveRing.RingAndPositionGenerator, JoiningMemberGenerator).ForAll((place, joiner) =>
        {
            var before = HashRing.Build(place.Members, place.Options);
            var old = before.PreferenceList(place.Position, 1)[0];
            Assert.Contains(before.Join(joiner).PreferenceList(place.Position, 1)[0], new[] { old, JoiningNode });
        });

    // Strategy 3 is excluded because an existing node can enter a preference list when the new node takes two adjacent
    // partitions.
    [Fact]
    public void Join_moves_no_replicas_between_existing_nodes_in_strategies_1_and_2() =>
        Gen.Select(NaiveRing.RingAndPositionGenerator, JoiningMemberGenerator, Gen.Int[1, 5])
            .Where((place, _, _) => place.Options.Strategy != PartitionStrategy.EqualPartitionsEqualTokens)
            .ForAll((place, joiner, n) =>
            {
                var before = HashRing.Build(place.Members, place.Options);
                var replicas = before.PreferenceList(place.Position, n).Add(JoiningNode);
                Assert.Subset(replicas.ToHashSet(), before.Join(joiner).PreferenceList(place.Position, n).ToHashSet());
            });

    [Fact]
    public void Leave_moves_ownership_only_for_the_keys_of_the_leaving_node() =>
        NaiveRing.RingAndPositionGenerator.Where(place => place.Members.Length > 1).ForAll(place =>
        {
            var before = HashRing.Build(place.Members, place.Options);
            var old = before.PreferenceList(place.Position, 1)[0];
            var now = before.Leave(place.Members[0].Id).PreferenceList(place.Position, 1)[0];
            Assert.Equal(old != place.Members[0].Id, now == old);
        });

    [Fact]
    public void Join_and_leave_give_the_same_ring_as_a_rebuild_in_strategies_1_and_2() =>
        Gen.Select(NaiveRing.RingAndPositionGenerator, JoiningMemberGenerator)
            .Where((place, _) => place.Options.Strategy != PartitionStrategy.EqualPartitionsEqualTokens)
            .ForAll((place, joiner) =>
            {
                var before = HashRing.Build(place.Members, place.Options);
                var after = before.Join(joiner);
                Assert.Equal(HashRing.Build([.. place.Members, joiner], place.Options).Tokens, after.Tokens);
                Assert.Equal(before.Tokens, after.Leave(JoiningNode).Tokens);
            });

    [Fact]
    public void Join_in_strategy_3_moves_only_a_fair_share_of_partitions_to_the_new_node() =>
        Strategy3SizeGenerator.ForAll((members, partitions) =>
        {
            var before = BuildStrategy3Ring(members, partitions);
            var after = before.Join(new RingMember(JoiningNode));
            var moved = before.Tokens.Zip(after.Tokens).Where(pair => pair.First != pair.Second).ToList();
            Assert.All(moved, pair => Assert.Equal(JoiningNode, pair.Second.Node));
            Assert.Equal(partitions / (members + 1), moved.Count);
        });

    [Fact]
    public void Leave_in_strategy_3_moves_only_the_partitions_of_the_leaving_node() =>
        Strategy3SizeGenerator.Where((members, _) => members > 1).ForAll((members, partitions) =>
        {
            var before = BuildStrategy3Ring(members, partitions);
            var after = before.Leave(new NodeId("n0"));
            Assert.All(before.Tokens.Zip(after.Tokens), pair => Assert.Equal(
                pair.First.Node != new NodeId("n0"), pair.First == pair.Second));
        });

    [Fact]
    public void Strategy_3_keeps_partition_counts_balanced_after_joins_and_leaves() =>
        Gen.Select(Strategy3SizeGenerator, Gen.Int[0, 99].Array[0, 20]).ForAll((start, steps) =>
        {
            var ring = BuildStrategy3Ring(start.Item1, start.Item2);
            for (var i = 0; i < steps.Length; i++)
            {
                var isLeave = ring.Members.Length == 12 || (steps[i] % 2 == 0 && ring.Members.Length > 1);
                ring = isLeave
                    ? ring.Leave(ring.Members[steps[i] % ring.Members.Length].Id)
                    : ring.Join(new RingMember(new NodeId($"x{i}")));
                var held = ring.Members.Select(member => ring.Tokens.Count(token => token.Node == member.Id)).ToArray();
                Assert.InRange(held.Max() - held.Min(), 0, 1);
            }
        });

    private static Gen<(int, int)> Strategy3SizeGenerator => Gen.Select(Gen.Int[1, 11], Gen.Int[12, 80]);

    private static HashRing BuildStrategy3Ring(int members, int partitions) =>
        HashRing.Build(
            Enumerable.Range(0, members).Select(i => new RingMember(new NodeId($"n{i}"))),
            new RingOptions(PartitionStrategy.EqualPartitionsEqualTokens, partitions));
}
