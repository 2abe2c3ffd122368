using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Tests.Simulation;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Simulation.AntiEntropyTestCluster;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests how the progress of a rebuild or a catch-up is described.</summary>
public sealed class RecoveryReportTests
{
    [Theory]
    [InlineData(1_000, 2_000L, 50, 1,
        "is 33% done (1,000 of about 3,000 keys), at 50 keys/s (400 kB/s), with about 40 s left.")]
    [InlineData(99_999, 1L, 2_500, 0,
        "is 99% done (99,999 of about 100,000 keys), at 2,500 keys/s (20 MB/s), with about 1 s left.")]
    [InlineData(1, 9_000_000_000L, 0.02, 0, "is 0% done (1 of about 9,000,000,001 keys), at 0.02 keys/s (160 B/s).")]
    [InlineData(0, 500L, 0, 3, "is 0% done (0 of about 500 keys).")]
    [InlineData(10, 30L, 4, 300, "is 25% done (10 of about 40 keys). It has made no progress for 5 min.")]
    [InlineData(70, null, 2.5, 0, "has copied 70 keys of an unknown total, at 2.5 keys/s (20 kB/s).")]
    [InlineData(70, 0L, 1e-300, 0, "has copied the 70 keys that it has found so far.")]
    [InlineData(0, null, 0, 0, "has found no keys to copy yet.")]
    [InlineData(0, 0L, 0, 45, "has found no keys to copy yet. It has made no progress for 45 s.")]
    public void States_only_what_is_known(long copied, long? remaining, double rate, int idleSeconds, string expected)
    {
        var progress = new RecoveryProgress(copied, remaining, rate, rate * 8_000, TimeSpan.FromSeconds(idleSeconds));

        Assert.Equal($"The rebuild of C {expected}", new RecoveryReport(C, IsRebuild: true, progress).Describe());
    }

    [Theory]
    [InlineData(true, "rebuilding", "The rebuild of C is 25% done")]
    [InlineData(false, "catching_up", "The catch-up of C is 25% done")]
    public void Progress_reaches_the_status_of_another_member(bool isRebuild, string kind, string start)
    {
        var status = Receive(new RecoveryProgress(100, 300, 20, 4_000, TimeSpan.FromSeconds(2)), isRebuild);

        var info = Assert.Single(RecoveryInfo.List([null, status])!);

        Assert.Equal(new RecoveryInfo("C", kind, 100, 300, 0.25, 20, 4_000, 15, 2, info.Message), info);
        Assert.StartsWith(start, info.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_of_transfers_has_the_total_of_a_rebuild()
    {
        var status = Receive(new RecoveryProgress(100, 300, 20, 4_000, TimeSpan.Zero), isRebuild: true);

        var transfer = Assert.Single(MembershipDtoMapper.BuildTransferInfos([status]));

        Assert.Equal((100L, 400L, 4_000L), (transfer.KeysDone, transfer.KeysTotal, transfer.BytesPerSecond));
    }

    [Fact]
    public void A_member_that_reports_no_progress_is_still_called_rebuilding()
    {
        var status = Receive(progress: null, isRebuild: true);

        Assert.Null(RecoveryInfo.List([status]));
        Assert.NotNull(NodeHealthSummary.FormatRebuildWarning(status));
        Assert.Null(Assert.Single(MembershipDtoMapper.BuildTransferInfos([status])).KeysTotal);
    }

    private static NodeSnapshot Receive(RecoveryProgress? progress, bool isRebuild)
    {
        using var run = SimulationTestHelpers.StartRun(ManualExchangeScenario);
        run.RunFor(100);
        var status = run.Inspect(C)!;
        var state = status.AntiEntropy! with
        {
            Recovery = progress,
            FilledFrom = isRebuild ? [A] : [],
            ExchangingWith = A,
        };
        var report = MemberReport.FromSnapshot(status with { AntiEntropy = state }, Instant.Zero, error: null);
        return LiveJson.Deserialize<MemberReport>(LiveJson.Serialize(report)).ToSnapshot(new RingCache());
    }
}
