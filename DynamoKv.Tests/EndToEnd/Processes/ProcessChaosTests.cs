// Tests node processes that are killed, paused and restarted under load.
using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

[Collection(ProcessCollection.Name)]
public sealed class ProcessChaosTests(SharedClusterFixture shared, ITestOutputHelper output) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => shared.WaitUntilHealthyAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Guarantees_hold_while_nodes_are_killed_paused_and_stopped_under_load()
    {
        Requires.Signals();
        using var folder = new TemporaryFolder();
        using var cluster = await RealCluster.StartAsync(3, folder.Path);
        var report = await new ProcessChaosRunner(cluster, seed: 4, maxRequestsWhileDown: 45).RunAsync(kills: 3, clientCount: 3);
        output.WriteLine(report.ToString());

        Assert.True(report.Workload.Problems.Count == 0, report.ToString());
        Assert.True(report is { Kills: 3, Pauses: > 0, Terminations: > 0 }, report.ToString());
        Assert.True(report.Workload.AcknowledgedWrites > 100, report.ToString());
    }

    [Fact]
    public async Task Guarantees_hold_with_tls_through_a_renewal_a_pause_and_a_kill()
    {
        Requires.Signals();
        using var folder = new TemporaryFolder();
        var tls = new NodeTlsFiles(Path.Combine(folder.Path, "tls"));
        using var cluster = await RealCluster.StartAsync(
            3, folder.Path, [.. tls.Settings, "--Logging:LogLevel:DynamoKv.Web.Hosting.Certificates=Information"]);
        using var load = new ClusterWorkload(cluster, "renewal", clientCount: 1, seed: 7);
        await load.WaitForRequestsAsync(50);

        tls.Renew();
        await Eventually.AssertAsync(
            () => Task.FromResult(cluster.Nodes.All(
                node => node.RecentOutput.Contains("Loaded the renewed node certificate", StringComparison.Ordinal))),
            "every node has loaded the renewed certificate");
        var renewal = await load.StopAndVerifyAsync();

        // Each restart makes the other nodes open new connections, which use the renewed certificate.
        var runner = new ProcessChaosRunner(cluster, seed: 4, maxRequestsWhileDown: 45);
        var faults = await runner.RunAsync(kills: 1, clientCount: 3);
        output.WriteLine($"{renewal}\n{faults}");

        Assert.True(renewal is { Problems.Count: 0, AcknowledgedWrites: > 0 }, renewal.ToString());
        Assert.True(faults.Workload is { Problems.Count: 0, AcknowledgedWrites: > 0 }, faults.ToString());
    }

    [Fact]
    public async Task Rolling_restart_under_load_keeps_the_cluster_available()
    {
        Requires.Signals();
        using var load = new ClusterWorkload(shared.Cluster, "rolling", clientCount: 2, seed: 5);
        foreach (var node in shared.Nodes)
        {
            await load.WaitForRequestsAsync(50);
            var watch = Stopwatch.StartNew();
            Assert.Equal(0, await node.TerminateAsync());
            Assert.InRange(watch.Elapsed, TimeSpan.Zero, TimeSpan.FromSeconds(10));
            await load.WaitForRequestsAsync(50);
            await node.StartAsync();
        }

        var report = await load.StopAndVerifyAsync();
        output.WriteLine(report.ToString());
        Assert.True(report.Problems.Count == 0, report.ToString());
        Assert.True(report.Availability > 0.8, report.ToString());
    }

    [Fact]
    public async Task Node_with_a_wiped_disk_recovers_its_data_with_a_new_incarnation()
    {
        var node = shared.Nodes[1];
        using var load = new ClusterWorkload(shared.Cluster, "wiped", clientCount: 2, seed: 6);
        await load.WaitForRequestsAsync(200);
        var (markerKey, _) = await shared.PutOnAllReplicasAsync(node, "wiped-witness", "before");
        var before = await GetIncarnationAsync(node);
        await node.KillAsync();
        Directory.Delete(Path.Combine(shared.Cluster.DataFolder, node.Id), recursive: true);
        await load.WaitForRequestsAsync(100);
        await node.StartAsync();
        await load.WaitForRequestsAsync(100);

        var report = await load.StopAndVerifyAsync();
        Assert.True(report.Problems.Count == 0, report.ToString());
        await Eventually.AssertAsync(async () => (await shared.GetAsync(node, $"/data/{markerKey}?r=1")).Status == 200, "the wiped node has recovered the key");
        Assert.True(await GetIncarnationAsync(node) > before, "The node reused its previous incarnation number.");
    }

    // Returns the node's incarnation, parsed from the dot of a new write. For example, "node-2/7:12" is write 12 of
    // incarnation 7.
    private async Task<long> GetIncarnationAsync(RealNode node)
    {
        var key = $"life-{Guid.NewGuid():N}";
        Assert.Equal(200, (await shared.PutAsync(node, key, "1")).Status);
        var dot = (await shared.GetAsync(node, $"/data/{key}"))["siblings"][0].GetProperty("dot").GetString()!;
        Assert.StartsWith(node.Id + "/", dot, StringComparison.Ordinal);
        return long.Parse(dot.Split('/', ':')[1], System.Globalization.CultureInfo.InvariantCulture);
    }
}
