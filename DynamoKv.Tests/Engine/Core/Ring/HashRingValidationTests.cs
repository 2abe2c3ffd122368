// Tests that HashRing rejects invalid members and options with a descriptive error.

namespace DynamoKv.Tests.Ring;

public sealed class HashRingValidationTests
{
    private static readonly RingMember A = new(new NodeId("A"));
    private static readonly RingMember B = new(new NodeId("B"));

    [Fact]
    public void Rejects_a_ring_with_no_members() =>
        AssertRejected("at least one member", () => HashRing.Build([], new()));

    [Fact]
    public void Rejects_a_duplicate_member() =>
        AssertRejected("Member A .*more than once", () => HashRing.Build([A, B, A], new()));

    [Fact]
    public void Rejects_a_member_without_a_node_id() =>
        AssertRejected("must have a node ID", () => HashRing.Build([A, new(default)], new()));

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(65_537)]
    public void Rejects_a_token_count_that_is_out_of_range(int tokens) =>
        AssertRejected(
            $"Member A .*1 to 65536 tokens.* {tokens}[.]",
            () => HashRing.Build([A with { Tokens = tokens }], new()));

    [Theory]
    [InlineData(2, 0)]
    [InlineData(3, -4)]
    [InlineData(2, 65_537)]
    public void Rejects_a_partition_count_that_is_out_of_range(int strategy, int partitions) =>
        AssertRejected(
            $"1 to 65536 partitions.* {partitions}[.]",
            () => HashRing.Build([A], new((PartitionStrategy)strategy, partitions)));

    [Fact]
    public void Fixed_partition_strategy_rejects_fewer_partitions_than_members() =>
        AssertRejected(
            "strategy 3 .* 1 for 2 members",
            () => HashRing.Build([A, B], new(PartitionStrategy.EqualPartitionsEqualTokens, 1)));

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Rejects_an_unknown_partition_strategy(int strategy) =>
        AssertRejected(
            $"strategy {strategy}[.].*1, 2 or 3",
            () => HashRing.Build([A], new((PartitionStrategy)strategy)));

    [Fact]
    public void Join_rejects_an_existing_member() =>
        AssertRejected("Member A .*more than once", () => HashRing.Build([A], new()).Join(A));

    [Fact]
    public void Leave_rejects_a_node_that_is_not_a_member() =>
        AssertRejected(
            "B is not a member",
            () => HashRing.Build([A], new()).Leave(new NodeId("B")));

    [Fact]
    public void Leave_rejects_the_last_member() =>
        AssertRejected("at least one member", () => HashRing.Build([A], new()).Leave(new NodeId("A")));

    [Fact]
    public void Join_is_rejected_if_members_would_outnumber_partitions() =>
        AssertRejected(
            "strategy 3 .* 1 for 2 members",
            () => HashRing.Build([A], new(PartitionStrategy.EqualPartitionsEqualTokens, 1)).Join(B));

    [Fact]
    public void PreferenceList_rejects_a_negative_replica_count() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => HashRing.Build([A], new()).PreferenceList(default, -1));

    private static void AssertRejected(string pattern, Func<HashRing> build) =>
        Assert.Matches(pattern, Assert.Throws<ArgumentException>(build).Message);
}
