// Tests rack-aware preference lists.

namespace DynamoKv.Tests.Ring;

public sealed class RackTests
{
    [Fact]
    public void Replicas_are_on_distinct_racks_when_there_are_enough_racks() =>
        AssertAtEveryToken(BuildRing(i => $"r{i % 3}"), list => Assert.Equal(3, list.Take(3).Select(i => i % 3).Distinct().Count()));

    [Fact]
    public void Nodes_skipped_because_of_their_rack_are_appended_in_ring_order()
    {
        var plain = BuildRing(_ => null);
        var racked = BuildRing(i => $"r{i % 2}");
        AssertAtEveryToken(plain, (position, walk) =>
        {
            var second = walk.First(i => i % 2 != walk[0] % 2);
            int[] expected = [walk[0], second, .. walk.Skip(1).Where(i => i != second)];
            Assert.Equal(expected, GetPreferenceIndexes(racked, position));
        });
    }

    [Fact]
    public void Single_rack_gives_the_same_preference_list_as_no_racks()
    {
        var shared = BuildRing(_ => "r");
        AssertAtEveryToken(BuildRing(_ => null), (position, walk) => Assert.Equal(walk, GetPreferenceIndexes(shared, position)));
    }

    [Fact]
    public void Member_without_a_rack_is_treated_as_its_own_rack() =>
        AssertAtEveryToken(BuildRing(i => i < 4 ? "r" : null), list =>
             Assert.Equal(new HashSet<int> { 4, 5 }, list.Take(3).Where(i => i >= 4).ToHashSet()));

    [Fact]
    public void Rack_name_does_not_collide_with_an_identical_node_id()
    {
        var ring = HashRing.Build(
            [new(new NodeId("n0"), 8), new(new NodeId("n1"), 8, "n0"), new(new NodeId("n2"), 8, "n0")],
            new RingOptions());
        Assert.All(ring.Tokens, token => Assert.Contains(new NodeId("n0"), ring.PreferenceList(token.Position, 2)));
    }

    private static HashRing BuildRing(Func<int, string?> rack) =>
        HashRing.Build(
            Enumerable.Range(0, 6).Select(i => new RingMember(new NodeId($"n{i}"), 8, rack(i))), new RingOptions());

    private static void AssertAtEveryToken(HashRing ring, Action<int[]> check) => AssertAtEveryToken(ring, (_, list) => check(list));

    private static void AssertAtEveryToken(HashRing ring, Action<RingPosition, int[]> check) =>
        Assert.All(ring.Tokens, token => check(token.Position, GetPreferenceIndexes(ring, token.Position)));

    private static int[] GetPreferenceIndexes(HashRing ring, RingPosition position) =>
        [.. ring.PreferenceList(position, 6).Select(node => node.Value[1] - '0')];
}
