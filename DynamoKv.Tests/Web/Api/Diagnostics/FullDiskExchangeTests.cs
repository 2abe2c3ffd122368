using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;
using DynamoKv.Web.Api.Diagnostics;

namespace DynamoKv.Tests.Api.Diagnostics;

/// <summary>Tests exchanges in which one node has no space for the rows that it lacks.</summary>
public sealed class FullDiskExchangeTests
{
    private static readonly NodeId A = new("A"), B = new("B");

    [Theory]
    [InlineData(true, 5, 0)]
    [InlineData(false, 0, 5)]
    public void The_result_counts_the_rows_that_a_full_disk_rejected(bool isSourceFull, long pulls, long pushes)
    {
        var options = new NodeOptions { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromHours(1) } };
        using var cluster = new TransferTestCluster("ABC", options, ScanThrottle.Unbounded);
        foreach (var key in Enumerable.Range(0, 5).Select(TransferTestCluster.CreateKey))
        {
            cluster.WriteToStore(A, key, TransferTestCluster.CreateVersions("milk"));
        }

        cluster.Restart(A);
        cluster.RunFor(1).SetDiskFull(B, isFull: true);

        cluster.SendCommand(isSourceFull ? B : A, new NodeCommand.ExchangeWith(1, isSourceFull ? A : B));

        var result = Assert.IsType<CommandAnswer.Compared>(Assert.Single(cluster.RunFor(5).CommandResponses)).Comparison;
        Assert.Equal((pulls, pushes), (result.RejectedPulls, result.RejectedPushes));
        Assert.Contains("Node B rejected 5 rows", MerkleDtoMapper.FormatSummary(result), StringComparison.Ordinal);
    }
}
