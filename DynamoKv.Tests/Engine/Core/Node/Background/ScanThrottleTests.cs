// Tests the per-step and per-second limits on background disk scans.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node.Background;

public sealed class ScanThrottleTests
{
    private const int Mebibyte = 1 << 20;
    private const int LargeRowBytes = Mebibyte + 8;

    private static readonly NodeId A = TransferTestCluster.ToNodeId('A');
    private static readonly NodeOptions AntiEntropyNodeOptions = new() { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromHours(1), Leaves = 256 } };
    private static readonly NodeOptions ReapingNodeOptions =
        new() { Reaping = ReapingOptions.OfRealNode with { Grace = TimeSpan.FromSeconds(30) } };

    [Fact]
    public void Scan_for_orphaned_rows_reads_1000_rows_per_second()
    {
        using var cluster = new TransferTestCluster("ABCD", new NodeOptions(), ScanThrottle.Production).Populate(4_000);
        var orphan = Enumerable.Range(9_000, 100).Select(TransferTestCluster.CreateKey).First(key => !cluster.GetReplicas(key).Contains(A));
        cluster.WriteToStore(A, orphan, TransferTestCluster.CreateVersions("value"));

        Assert.True(cluster.RunUntil(() => cluster.GetStoredVersions(A, orphan).IsEmpty, seconds: 10));
        Assert.Equal(1_000, GetPeakPerSecond(cluster, page => page.Rows));
    }

    [Fact]
    public void Scrubbing_checks_1000_rows_per_second()
    {
        using var cluster = new TransferTestCluster("A", AntiEntropyNodeOptions, ScanThrottle.Production).Populate(3_000);
        cluster.SendCommand(A, new NodeCommand.PauseTransfers(1)); // Pausing transfers also stops the scan for orphaned rows.

        cluster.RunFor(AntiEntropyNodeOptions.AntiEntropy!.ScrubEvery.TotalSeconds + 10);

        Assert.Equal(3_000, cluster.ScannedPages.Sum(page => page.Rows));
        Assert.Equal(1_000, GetPeakPerSecond(cluster, page => page.Rows));
    }

    [Fact]
    public void Scan_of_large_rows_reads_1_MiB_per_second()
    {
        using var cluster = CreateClusterWithLargeRows("A", new NodeOptions());

        cluster.RunFor(30);

        Assert.Equal(20, cluster.ScannedPages.Sum(page => page.Rows));
        Assert.Equal(LargeRowBytes, GetPeakPerSecond(cluster, page => page.Bytes));
    }

    [Fact]
    public void Tombstone_scan_reads_1000_rows_per_second()
    {
        using var cluster = new TransferTestCluster("A", ReapingNodeOptions, ScanThrottle.Production).Populate(5_000);
        cluster.SendCommand(A, new NodeCommand.PauseTransfers(1));
        cluster.WriteToStore(A, Key.Of("last"), CreateExpiredValue("value"));

        Assert.True(cluster.RunUntil(() => cluster.GetStoredVersions(A, Key.Of("last")).IsEmpty, seconds: 60));
        Assert.Equal(5_000, cluster.GetStoredKeys(A).Length);
        Assert.Equal(1_000, GetPeakPerSecond(cluster, page => page.Rows));
    }

    [Fact]
    public void Reaping_speeds_up_with_the_backlog_and_keeps_both_votes_and_their_pause()
    {
        using var cluster = CreatePopulatedCluster("ABC", ReapingNodeOptions, 30_000, CreateExpiredValue("value"));

        cluster.RunFor(75);

        Assert.All("ABC", name => Assert.Empty(cluster.GetStoredKeys(TransferTestCluster.ToNodeId(name))));
        Assert.InRange(cluster.GetEvents<TraceEvent.ReapingProposed>().Max(round => round.Keys), 200, 1_000);
        var votes = cluster.SentMessages.Where(sent => sent.Sender == A && sent.Receiver == TransferTestCluster.ToNodeId('B'))
            .SelectMany(sent => ((sent.Message as Message.ReapProposed)?.Keys ?? []).Select(key => (key.Key, sent.At)))
            .ToLookup(vote => vote.Key, vote => vote.At);
        Assert.NotEmpty(votes);
        Assert.All(votes, times => Assert.True(times.Last() - times.First() >= ReapingOptions.OfRealNode.Settle));
    }

    [Fact]
    public void New_tombstones_speed_up_the_scan_of_live_rows()
    {
        using var cluster = new TransferTestCluster("A", ReapingNodeOptions, ScanThrottle.Production).Populate(10_000);
        cluster.SendCommand(A, new NodeCommand.PauseTransfers(1));
        foreach (var number in Enumerable.Range(0, 2_000))
        {
            cluster.Deliver(A, new Message.HintDelivery(Key.Of($"session:{number}"), CreateExpiredValue("value")));
        }

        cluster.RunFor(40);

        Assert.InRange(GetPeakPerSecond(cluster, page => page.Rows), 10_000, 20_000);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Tombstones_that_any_member_retains_do_not_speed_up_the_scan(bool isRetainedByPeer)
    {
        var reaping = ReapingNodeOptions.Reaping!;
        var options = new NodeOptions
        {
            Reaping = reaping with { Retention = isRetainedByPeer ? reaping.Grace : TimeSpan.FromHours(72) },
        };
        using var cluster = new TransferTestCluster("ABC", options, ScanThrottle.Production);
        var tombstone = SiblingSet.Of([CreateExpiredValue("value").Siblings[0].ToTombstone()]);
        var keys = Enumerable.Range(0, 9_000).Select(TransferTestCluster.CreateKey)
            .Where(key => !isRetainedByPeer || cluster.GetReplicas(key)[0] != A).ToList();
        keys.ForEach(key => cluster.WriteToStore(A, key, tombstone));
        cluster.SendCommand(A, new NodeCommand.PauseTransfers(1));

        cluster.RunFor(120);

        Assert.Equal(keys.Count, cluster.GetStoredKeys(A).Length);
        Assert.Equal(1_000, GetPeakPerSecond(cluster, page => page.Rows));
    }

    [Fact]
    public void Reaping_removes_large_expired_values_at_16_MiB_per_round()
    {
        using var cluster = CreatePopulatedCluster("A", ReapingNodeOptions, 40, CreateExpiredValue(new string('v', Mebibyte)));

        cluster.RunFor(90);

        Assert.Empty(cluster.GetStoredKeys(A));
        Assert.Equal(16, cluster.GetEvents<TraceEvent.ReapingProposed>().Max(round => round.Keys));
    }

    [Fact]
    public void Key_is_not_reaped_if_it_is_rewritten_after_the_scan()
    {
        using var cluster = CreatePopulatedCluster("A", ReapingNodeOptions, 1_000, CreateExpiredValue("value")).RunFor(44);
        var key = cluster.GetStoredKeys(A)[^1];
        cluster.WriteToStore(A, key, TransferTestCluster.CreateVersions("again", counter: 2));

        cluster.RunFor(60);

        Assert.Contains(cluster.GetEvents<TraceEvent.ReapingEnded>(), round => round.Agreed == round.Keys - 1);
        Assert.Equal(key, Assert.Single(cluster.GetStoredKeys(A)));
    }

    [Theory]
    [InlineData('A', 'B')]
    [InlineData('B', 'A')]
    public void Anti_entropy_repairs_large_rows_in_4_MiB_batches(char initiator, char responder)
    {
        using var cluster = CreateClusterWithLargeRows("AB", AntiEntropyNodeOptions);
        cluster.Restart(A, wipeDisk: true);
        cluster.Restart(TransferTestCluster.ToNodeId('B'));

        cluster.RunFor(1).SendCommand(TransferTestCluster.ToNodeId(initiator), new NodeCommand.ExchangeWith(1, TransferTestCluster.ToNodeId(responder)));
        cluster.RunFor(1);

        Assert.Equal(20, cluster.GetStoredKeys(A).Length);
        Assert.Equal([4, 4, 4, 4, 4], cluster.SentMessages.Select(sent => CountRows(sent.Message)).Where(rows => rows > 0));
    }

    [Fact]
    public void Orphaned_rows_are_handed_off_without_pausing_between_batches()
    {
        using var cluster = new TransferTestCluster("ABCD", new NodeOptions(), ScanThrottle.Production).Populate(4_000);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        cluster.CompleteRingChange().ScannedPages.Clear();

        cluster.RunFor(new TransferOptions().RetryAfter.TotalSeconds + 0.5);

        Assert.NotEmpty(cluster.GetEvents<TraceEvent.RowRemoved>(A));
        Assert.All(cluster.GetStoredKeys(A), key => Assert.Contains(A, cluster.GetReplicas(key)));
    }

    [Fact]
    public void Merkle_tree_construction_and_transfers_scan_in_4_MiB_pages()
    {
        using var cluster = CreateClusterWithLargeRows("AB", AntiEntropyNodeOptions);
        var newcomer = TransferTestCluster.ToNodeId('C');

        cluster.Restart(A);
        cluster.RunFor(5).StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('C')));

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Contains(cluster.GetEvents<TraceEvent.TreesReady>(A), ready => ready.Keys == 20);
        Assert.Equal(20, cluster.GetStoredKeys(newcomer).Length);
        Assert.Equal(4 * LargeRowBytes, cluster.ScannedPages.Max(page => page.Bytes));
    }

    private static int CountRows(Message message) =>
        (message as Message.SwapVersions)?.Offered.Length ?? (message as Message.VersionsSwapped)?.Rows.Length ?? 0;

    private static SiblingSet CreateExpiredValue(string value) => SiblingSet.Of([
        new Sibling(
            new Dot(new VersionActor(A, 1), 1), VectorClock.Empty, Encoding.UTF8.GetBytes(value),
            WriteContent.TextContentType, Instant.Zero, isTombstone: false)
        { ExpiresAt = Instant.Zero }]);

    private static TransferTestCluster CreateClusterWithLargeRows(string members, NodeOptions options) =>
        CreatePopulatedCluster(members, options, 20, TransferTestCluster.CreateVersions(new string('v', Mebibyte)));

    private static TransferTestCluster CreatePopulatedCluster(string members, NodeOptions options, int keys, SiblingSet versions) =>
        new TransferTestCluster(members, options, ScanThrottle.Production).Populate(keys, _ => versions);

    private static long GetPeakPerSecond(TransferTestCluster cluster, Func<(int Rows, long Bytes), long> measure) => cluster.ScannedPages
        .Where(page => page.Node == A)
        .GroupBy(page => (long)page.At.SinceStart.TotalSeconds, page => measure((page.Rows, page.Bytes)))
        .Max(second => second.Sum());
}
