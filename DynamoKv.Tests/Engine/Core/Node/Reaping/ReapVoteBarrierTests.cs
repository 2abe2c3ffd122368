// Tests that no member confirms a reap while a message that it sent earlier may still arrive.
using DynamoKv.Tests.Node.Transfers;
using static DynamoKv.Tests.Node.Transfers.TransferTestCluster;

namespace DynamoKv.Tests.Node.Reaping;

public sealed class ReapVoteBarrierTests
{
    private static readonly Key DeletedKey = CreateKey(0);

    // The first member to propose is any of the three, so the cases cover the proposer's own vote too.
    [Theory]
    [InlineData('A', 'B')]
    [InlineData('B', 'C')]
    [InlineData('C', 'A')]
    [InlineData('A', 'C')]
    public void A_link_that_holds_an_old_message_keeps_the_tombstone_until_it_is_clear(char sender, char receiver)
    {
        using var cluster = CreateClusterWithTombstone();
        var slow = (ToNodeId(sender), ToNodeId(receiver));
        cluster.GetLinkDelay = (from, to) => (from, to) == slow ? cluster.Now.SinceStart : TimeSpan.Zero;

        Assert.Equal(3, CountTombstones(cluster.RunFor(60)));

        cluster.GetLinkDelay = (_, _) => TimeSpan.Zero;
        Assert.Equal(0, CountTombstones(cluster.RunFor(60)));
    }

    [Fact]
    public void Links_that_are_always_busy_with_newer_messages_do_not_stop_reaping()
    {
        using var cluster = CreateClusterWithTombstone();
        cluster.GetLinkDelay = (_, _) => TimeSpan.FromMilliseconds(200);

        Assert.Equal(0, CountTombstones(cluster.RunFor(60)));
    }

    private static TransferTestCluster CreateClusterWithTombstone()
    {
        var second = TimeSpan.FromSeconds(1);
        var reaping = new ReapingOptions { Grace = second, Every = 5 * second, Settle = second };
        var value = CreateVersions("").Siblings[0];
        var tombstone = SiblingSet.Of([new Sibling(value.Dot, VectorClock.Empty, default, "", Instant.Zero, true)]);
        var cluster = new TransferTestCluster("ABC", reaping: reaping).Populate(1, _ => tombstone);
        foreach (var node in "ABC")
        {
            cluster.Restart(ToNodeId(node));
        }

        return cluster;
    }

    private static int CountTombstones(TransferTestCluster cluster) =>
        "ABC".Count(node => !cluster.GetStoredVersions(ToNodeId(node), DeletedKey).IsEmpty);
}
