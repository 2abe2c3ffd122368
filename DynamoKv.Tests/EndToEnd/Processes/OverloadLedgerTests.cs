using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

/// <summary>Tests that the responses of overloaded node processes agree with what the nodes store.</summary>
[Collection(ProcessCollection.Name)]
public sealed class OverloadLedgerTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Under_overload_every_acknowledged_write_is_stored_and_no_refused_write_is()
    {
        using var folder = new TemporaryFolder();

        // The low limit ensures that the load exceeds it, however fast the machine is.
        using var cluster = await RealCluster.StartAsync(3, folder.Path, "--DynamoKv:Limits:MaxOpenRequests=256");
        var ledger = new OverloadLedger(cluster, "ledger")
        {
            PutConnections = 900,
            BatchConnections = 6,
            TimeoutMilliseconds = 50,
        };

        var report = await ledger.RunAsync(TimeSpan.FromSeconds(3));

        output.WriteLine(report.ToString());
        Assert.True(report.IsConsistent, report.ToString());
        Assert.True(report is { Acknowledged: > 0, Refused: > 0 }, report.ToString());
    }
}
