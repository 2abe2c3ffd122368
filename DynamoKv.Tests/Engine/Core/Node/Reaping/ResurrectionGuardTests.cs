using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node.Reaping;

/// <summary>Tests a removed node's rows after the grace period has been raised.</summary>
public sealed class ResurrectionGuardTests
{
    private static readonly NodeId Member = new("A"), Removed = new("Z");
    private static readonly Instant ReapedAt = Instant.After(TimeSpan.FromSeconds(10));

    [Theory]
    [InlineData(true, 9, false)]
    [InlineData(true, 10, false)]
    [InlineData(true, 11, true)]
    [InlineData(false, 9, true)]
    public void A_value_arrives_only_if_it_is_newer_than_the_reaped_deletes(bool isProduction, int second, bool arrives)
    {
        var options = new NodeOptions
        {
            Handoff = new HandoffOptions(),
            Reaping = new ReapingOptions { Grace = TimeSpan.FromDays(7) },
        };
        using var cluster = new TransferTestCluster("A", options, ScanThrottle.Unbounded).RunFor(20);
        ReapWatermark.Advance(cluster.GetStore(Member), ReapedAt);
        cluster.GetStore(Member).Commit();
        cluster.Features = isProduction ? ProtocolFeatures.ReplicaRebuild : ProtocolFeatures.None;
        cluster.SetPlacement(cluster.Placement with { Former = [Removed] }).Restart(Member);
        cluster.DeadNodes.Add(Removed);
        var versions = TransferTestCluster.CreateVersions("value", at: Instant.After(TimeSpan.FromSeconds(second)));

        cluster.Deliver(Member, new Message.HintDelivery(Key.Of("hint"), versions), Removed);
        cluster.Deliver(Member, new Message.StrayRows(cluster.Placement.Epoch, [new(Key.Of("row"), versions)]), Removed);

        Assert.Equal(arrives ? ["hint", "row"] : [], cluster.GetStoredKeys(Member).Select(key => key.Text));
    }
}
