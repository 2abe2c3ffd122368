// Tests transfers whose source sends several batches ahead, and whose ends yield to clients.
using DynamoKv.Engine.Node.Background;
using static DynamoKv.Tests.Node.Background.RecoveryTestCluster;
using static DynamoKv.Tests.Node.Transfers.TransferTestCluster;

namespace DynamoKv.Tests.Node.Transfers;

public sealed class PipelinedTransferTests
{
    private const int KeyCount = 400;

    private static readonly TransferOptions SmallBatches = new() { BatchKeys = 5 };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Source_sends_ahead_to_a_target_of_any_release(bool isTargetUpgraded)
    {
        using var plain = CreateCluster(SmallBatches, isSourceUpgraded: false, isTargetUpgraded: false);
        using var pipelined = CreateCluster(SmallBatches, isSourceUpgraded: true, isTargetUpgraded);
        plain.DeliveryDelays = pipelined.DeliveryDelays = _ => [TimeSpan.FromMilliseconds(10)];

        Assert.InRange(Join(pipelined) / Join(plain), 0, 0.2);
        Assert.Equal(KeyCount, pipelined.GetSent<Message.TransferBatch>().Sum(batch => batch.Rows.Length));
    }

    [Fact]
    public void Older_source_sends_its_own_batch_size()
    {
        using var cluster = CreateCluster(new TransferOptions(), isSourceUpgraded: false);
        Join(cluster);

        Assert.Equal(100, cluster.GetSent<Message.TransferBatch>().Max(batch => batch.Rows.Length));
    }

    [Fact]
    public void Reordered_batches_need_no_retry()
    {
        using var cluster = CreateCluster(SmallBatches);
        var random = new DeterministicRandom(1);
        cluster.DeliveryDelays = _ => [TimeSpan.FromMilliseconds(1 + random.NextInt32(20))];

        Assert.InRange(Join(cluster), TimeSpan.Zero, SmallBatches.RetryAfter / 2);
        Assert.Equal(KeyCount, Assert.Single(cluster.GetEvents<TraceEvent.TransferCompleted>()).KeysDone);
    }

    [Theory]
    [InlineData("A")]
    [InlineData("B")]
    public void Checkpoint_does_not_pass_a_lost_batch_before_a_restart(string restarted)
    {
        using var cluster = CreateCluster(SmallBatches);
        var batches = 0;
        cluster.DeliveryDelays = message =>
            message is Message.TransferBatch && ++batches == 2 ? [] : [TimeSpan.FromMilliseconds(1)];
        cluster.StartRingChange(ring => ring.Join(CreateMember('B'))).RunFor(0.5);
        Assert.InRange(cluster.GetStoredKeys(B).Length, 10, 50);

        cluster.Restart(new NodeId(restarted));

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(KeyCount, cluster.GetStoredKeys(B).Length);
    }

    [Theory]
    [InlineData(true, true, 1UL)]
    [InlineData(true, true, 2UL)]
    [InlineData(true, false, 3UL)]
    [InlineData(false, true, 4UL)]
    public void Network_faults_lose_no_row(bool isSourceUpgraded, bool isTargetUpgraded, ulong seed)
    {
        using var cluster = CreateCluster(SmallBatches, isSourceUpgraded, isTargetUpgraded);
        cluster.AddNetworkFaults(seed);

        Join(cluster);
    }

    [Theory]
    [InlineData(50)]
    [InlineData(4_000)]
    public void Rate_limit_still_applies(int keysPerSecond)
    {
        using var cluster = CreateCluster(SmallBatches with { KeysPerSecond = keysPerSecond });

        Assert.InRange(KeyCount / Join(cluster).TotalSeconds, keysPerSecond / 2.0, keysPerSecond * 1.02);
    }

    [Fact]
    public void Source_starts_with_one_large_row_and_backs_off_while_it_is_lost()
    {
        var large = CreateVersions(new string('x', 1 << 20));
        using var cluster = new TransferTestCluster("A", new NodeOptions(), ScanThrottle.Production);
        cluster.Populate(20, _ => large).Upgrade("A");
        cluster.DeliveryDelays = message => message is Message.TransferBatch ? [] : [TimeSpan.FromMilliseconds(1)];

        cluster.StartRingChange(ring => ring.Join(CreateMember('B'))).RunFor(40);

        var batches = cluster.SentMessages.Where(sent => sent.Message is Message.TransferBatch).ToList();
        Assert.All(batches, sent => Assert.Single(((Message.TransferBatch)sent.Message).Rows));
        Assert.InRange(batches.Count, 4, 7);
        Assert.InRange((batches[^1].At - batches[^2].At).TotalSeconds, 8, 20);
    }

    [Theory]
    [InlineData("A")]
    [InlineData("B")]
    public void Saturated_node_gives_a_transfer_about_a_tenth_of_its_time(string busy)
    {
        using var cluster = CreateCluster(new TransferOptions { BatchKeys = 1 });
        cluster.StartNonMember(B);
        cluster.AddLoad(new NodeId(busy), share: 1);

        var elapsed = Join(cluster);

        Assert.InRange(cluster.GetWorkTimes(new NodeId(busy)).Recovery / elapsed, 0.05, 0.15);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(200, true)]
    public void Building_new_trees_yields_only_to_a_transfer_without_a_rate_limit(int? keysPerSecond, bool isBuiltFirst)
    {
        var options = new NodeOptions
        {
            Transfers = SmallBatches with { BatchKeys = 1, KeysPerSecond = keysPerSecond },
            AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromDays(100), BuildRows = 20 },
        };
        using var cluster = new TransferTestCluster("A", options, ScanThrottle.Unbounded);
        cluster.Populate(KeyCount).Upgrade("A").RunFor(1);
        cluster.DeliveryDelays = _ => [TimeSpan.FromMilliseconds(10)];
        cluster.TraceEvents.Clear();

        Join(cluster);

        Assert.Equal(isBuiltFirst, cluster.GetEvents<TraceEvent.TreesReady>(A).Any());
        Assert.Single(cluster.RunFor(1).GetEvents<TraceEvent.TreesReady>(A));
    }

    private static TransferTestCluster CreateCluster(
        TransferOptions options, bool isSourceUpgraded = true, bool isTargetUpgraded = true)
    {
        var cluster = new TransferTestCluster("A", options).Populate(KeyCount).Upgrade(isSourceUpgraded ? "A" : "");
        cluster.Features = isTargetUpgraded ? ProtocolFeatures.PipelinedRecovery : ProtocolFeatures.None;
        return cluster;
    }

    private static TimeSpan Join(TransferTestCluster cluster)
    {
        var start = cluster.Now;
        cluster.StartRingChange(ring => ring.Join(CreateMember('B')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 600));
        Assert.Equal(KeyCount, cluster.GetStoredKeys(B).Length);
        return cluster.Now - start;
    }
}
