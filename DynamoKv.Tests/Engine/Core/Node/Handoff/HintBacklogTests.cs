// Tests the resource limits of hinted handoff with many, large or corrupt hints.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node.Handoff;

public sealed class HintBacklogTests
{
    private const int Mebibyte = 1 << 20;

    private static readonly NodeId HintHolder = TransferTestCluster.ToNodeId('A'), Target = TransferTestCluster.ToNodeId('B'), DepartedNode = TransferTestCluster.ToNodeId('X');
    private static readonly HandoffOptions HandoffSettings = new();
    private static readonly double FirstDeliverySeconds = HandoffSettings.DeliverEvery.TotalSeconds;

    [Fact]
    public void Hint_delivery_reads_each_hint_only_twice()
    {
        using var cluster = CreateClusterWithHints(500, Target).RunFor(FirstDeliverySeconds + 1);

        Assert.Equal((0, 500), (cluster.CountHints(HintHolder), cluster.GetStoredKeys(Target).Length));
        Assert.Equal((2 * 500) + 1, cluster.HintsRead.Count); // The oldest hint is read once more to get its age.
    }

    [Theory]
    [InlineData(100, 32)]
    [InlineData(Mebibyte, 4)]
    public void At_most_32_hints_or_4_MiB_are_in_flight(int bytes, int inFlight)
    {
        using var cluster = CreateClusterWithHints(40, Target, bytes).RunFor(FirstDeliverySeconds);
        Assert.Equal(inFlight, cluster.SentMessages.Count(sent => sent.Message is Message.HintDelivery));

        cluster.RunFor(1);

        Assert.Equal((0, 40), (cluster.CountHints(HintHolder), cluster.GetStoredKeys(Target).Length));
    }

    [Fact]
    public void Hints_for_a_removed_node_are_redirected_in_4_MiB_batches()
    {
        using var cluster = CreateClusterWithHints(10, DepartedNode, Mebibyte);

        Assert.True(cluster.RunUntil(() => cluster.GetEvents<TraceEvent.HintRedirected>().Any()));
        Assert.Equal(4, cluster.GetEvents<TraceEvent.HintRedirected>().Count());
        Assert.Equal(10, cluster.RunFor(0).GetEvents<TraceEvent.HintRedirected>().Count());
    }

    [Fact]
    public void Expired_hints_are_dropped_in_batches_of_200()
    {
        using var cluster = CreateClusterWithHints(1_000, Target);
        cluster.Kill('B');

        cluster.RunFor(HandoffSettings.MaxAge.TotalSeconds - 1);

        Assert.True(cluster.RunUntil(() => cluster.CountHints(HintHolder) < 1_000));
        Assert.Equal(800, cluster.CountHints(HintHolder));
        Assert.Equal(0, cluster.RunFor(0).CountHints(HintHolder));
    }

    [Fact]
    public void A_corrupt_hint_does_not_block_other_hints()
    {
        using var cluster = CreateClusterWithHints(50, Target);
        cluster.DamagedHintKeys.Add(TransferTestCluster.CreateKey(7));

        cluster.RunFor(FirstDeliverySeconds + 1);

        Assert.Equal((0, 49), (cluster.CountHints(HintHolder), cluster.GetStoredKeys(Target).Length));
        Assert.Equal([new(Target, TransferTestCluster.CreateKey(7), HintLoss.Damaged)], cluster.GetEvents<TraceEvent.HintDropped>());
    }

    private static TransferTestCluster CreateClusterWithHints(int hints, NodeId target, int bytes = 100)
    {
        var cluster = new TransferTestCluster("AB", new NodeOptions { Handoff = HandoffSettings }, ScanThrottle.Production);
        var versions = TransferTestCluster.CreateVersions(new string('v', bytes));
        foreach (var key in Enumerable.Range(0, hints).Select(TransferTestCluster.CreateKey))
        {
            cluster.StoreHint(HintHolder, new Hint(target, key, versions, Instant.Zero));
        }

        cluster.Restart(HintHolder);
        return cluster;
    }
}
