using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Tests.Ring;

/// <summary>Tests the table that nodes offer to clients, and that the client reads it as the ring means it.</summary>
public sealed class RoutingTableTests
{
    private static readonly NodeId A = new("A");

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens, false)]
    [InlineData(PartitionStrategy.RandomTokens, true)]
    [InlineData(PartitionStrategy.RandomTokensEqualPartitions, true)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens, false)]
    public void The_client_finds_the_replicas_of_the_current_ring(PartitionStrategy strategy, bool hasRacks)
    {
        var members = "ABCDEF".Select(id => new RingMember(new NodeId($"{id}"), 3, hasRacks ? $"r{id % 3}" : null));
        var ring = HashRing.Build(members, new RingOptions(strategy));
        string[] keys = ["größe😀", new('é', 512), .. Enumerable.Range(0, 1_000).Select(number => $"key-{number}")];

        var map = SimulatedRouting.ToMap(new Placement(ring, ring.Leave(A), Epoch: 1));

        Assert.All(keys, key => Assert.Equal(
            ring.PreferenceListOf(Key.Of(key), 3).Select(node => node.Value), map.FindReplicas(key).ToArray()));
    }

    [Fact]
    public void The_version_depends_only_on_the_ranges_and_their_replicas()
    {
        var version = Build("ABCD").GetRoutingTable(3).Version;

        Assert.Equal(version, Build("ABCDE").Leave(new NodeId("E")).GetRoutingTable(3).Version);
        Assert.Distinct(
        [
            version, Build("ABCD").GetRoutingTable(2).Version, Build("ABCE").GetRoutingTable(3).Version,
            Build("ABCD", tokens: 9).GetRoutingTable(3).Version,
        ]);
    }

    [Theory]
    [InlineData("ABCD", 3, 8, true)]
    [InlineData("ABC", 3, 8, false)]
    [InlineData("ABC", 2, 8, true)]
    [InlineData("BCDE", 3, 8, false)]
    [InlineData("AB", 1, (RoutingTable.MaxOfferedTokens / 2) + 1, false)]
    public void Only_a_member_of_a_ring_with_more_than_N_members_and_a_bounded_size_offers_a_table(
        string members, int replicas, int tokens, bool isOffered) =>
        Assert.Equal(isOffered, RoutingTable.FindOffered(A, Build(members, tokens), replicas) is not null);

    private static HashRing Build(string members, int tokens = 8) =>
        HashRing.Build(members.Select(id => new RingMember(new NodeId($"{id}"), tokens)), new RingOptions());
}
