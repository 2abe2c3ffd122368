// Tests the resource limits of hinted handoff with many, large or corrupt hints.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Background;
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

    [Theory]
    [InlineData(1_100, 100, null, 1_024)]
    [InlineData(60, 100_000, null, 42)]
    [InlineData(10, Mebibyte, null, 4)]
    [InlineData(100, 100, 32, 32)]
    public void A_real_node_has_1024_hints_or_4_MiB_in_flight(int hints, int bytes, int? window, int inFlight)
    {
        var options = new HandoffOptions { ExplicitWindow = window };
        using var cluster = CreateClusterWithHints(hints, Target, bytes, options).RunFor(FirstDeliverySeconds);
        Assert.Equal(inFlight, CountDeliveries(cluster));

        cluster.RunFor(1);

        Assert.Equal((0, hints), (cluster.CountHints(HintHolder), cluster.GetStoredKeys(Target).Length));
        Assert.Equal(hints, CountDeliveries(cluster));
    }

    [Fact]
    public void A_real_node_lists_each_hint_about_twice()
    {
        using var cluster = CreateClusterWithHints(3_000, Target, production: new()).RunFor(FirstDeliverySeconds + 1);

        Assert.Equal(0, cluster.CountHints(HintHolder));
        Assert.InRange(cluster.GetStore(HintHolder).ListedHintCount, 3_000, 7_000);
    }

    [Theory]
    [InlineData(0.1, 0)]
    [InlineData(1.5, 1)]
    [InlineData(10, 3)]
    public void One_hint_is_sent_again_with_backoff_until_the_target_responds(double lostSeconds, int lostProbes)
    {
        using var cluster = CreatePipelinedCluster(hints: 5);
        cluster.DeliveryDelays = _ => [];

        ReportRecovery(cluster);
        cluster.RunFor(lostSeconds).DeliveryDelays = null;
        cluster.RunFor(60);

        Assert.Equal((0, 5 + lostProbes + 5), (cluster.CountHints(HintHolder), CountDeliveries(cluster)));
    }

    [Fact]
    public void Hints_are_not_sent_again_while_the_link_still_holds_them()
    {
        using var cluster = CreatePipelinedCluster(hints: 5);
        var (sentAt, transit) = (cluster.Now, TimeSpan.FromSeconds(30));
        cluster.DeliveryDelays = message => [message is Message.HintDelivery ? transit : TimeSpan.Zero];
        cluster.GetLinkDelay = (_, _) => cluster.Now - sentAt < transit ? cluster.Now - sentAt : TimeSpan.Zero;

        ReportRecovery(cluster);
        ReportRecovery(cluster.RunFor(12));
        cluster.RunFor(60);

        Assert.Equal((0, 5), (cluster.CountHints(HintHolder), CountDeliveries(cluster)));
    }

    [Theory]
    [InlineData(WireVersion.Current, true)]
    [InlineData(WireVersion.Oldest, false)]
    public void Only_hints_for_a_target_of_this_release_state_the_backlog(int wireVersion, bool isStated)
    {
        using var cluster = CreatePipelinedCluster(hints: 1_000);
        cluster.CommonWireVersion = wireVersion;

        ReportRecovery(cluster);
        var firstWindow = CountDeliveries(cluster);
        var backlogs = cluster.RunFor(1).GetSent<Message.HintDelivery>().Select(hint => hint.Backlog).ToList();

        Assert.Equal((isStated ? 1_000 - firstWindow : 0, 0), (backlogs[0], backlogs[^1]));
    }

    [Fact]
    public void A_refusal_among_acknowledgements_does_not_send_the_window_again()
    {
        using var cluster = CreateClusterWithHints(100, Target, production: new());
        cluster.RunFor(FirstDeliverySeconds);

        cluster.InjectMessage(Target, HintHolder, new Message.HintRefused(TransferTestCluster.CreateKey(0)));
        cluster.RunFor(1);

        Assert.Equal((0, 100), (cluster.CountHints(HintHolder), CountDeliveries(cluster)));
    }

    [Theory]
    [InlineData("A", null, 35)]
    [InlineData("B", 20, 20)]
    [InlineData(null, null, 35)]
    public void Delivery_slows_down_but_finishes_if_either_node_has_clients(string? busy, int? window, int first)
    {
        var options = new HandoffOptions { ExplicitWindow = window };
        using var cluster = CreateClusterWithHints(600, Target, production: options);
        cluster.Features |= ProtocolFeatures.PipelinedRecovery;
        if (busy is not null)
        {
            cluster.AddLoad(new NodeId(busy), share: 0.5);
        }

        cluster.Restart(HintHolder);
        cluster.Restart(Target);

        Assert.Equal(first, CountDeliveries(cluster.RunFor(FirstDeliverySeconds)));
        Assert.Equal(busy is null, cluster.RunFor(0.5).CountHints(HintHolder) == 0);
        Assert.Equal((0, 600), (cluster.RunFor(8).CountHints(HintHolder), CountDeliveries(cluster)));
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

    private static int CountDeliveries(TransferTestCluster cluster) =>
        cluster.SentMessages.Count(sent => sent.Message is Message.HintDelivery);

    private static void ReportRecovery(TransferTestCluster cluster)
    {
        cluster.GetScope(HintHolder).PeerReachability.Missed(Target, cluster.Now);
        cluster.InjectMessage(Target, HintHolder, new Message.Pong());
    }

    private static TransferTestCluster CreatePipelinedCluster(int hints)
    {
        var cluster = CreateClusterWithHints(hints, Target, production: new() { DeliverEvery = TimeSpan.FromHours(1) });
        cluster.Features |= ProtocolFeatures.PipelinedRecovery;
        cluster.Restart(HintHolder);
        return cluster;
    }

    // With production options, the holder has the hint policy of real nodes.
    private static TransferTestCluster CreateClusterWithHints(
        int hints, NodeId target, int bytes = 100, HandoffOptions? production = null)
    {
        var options = new NodeOptions { Handoff = production ?? HandoffSettings };
        var cluster = new TransferTestCluster("AB", options, ScanThrottle.Production)
        {
            Features = production is null ? ProtocolFeatures.None : ProtocolFeatures.SafeHints,
        };
        var versions = TransferTestCluster.CreateVersions(new string('v', bytes));
        foreach (var key in Enumerable.Range(0, hints).Select(TransferTestCluster.CreateKey))
        {
            cluster.StoreHint(HintHolder, new Hint(target, key, versions, Instant.Zero));
        }

        cluster.Restart(HintHolder);
        return cluster;
    }
}
