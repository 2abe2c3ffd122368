// Tests fault injection on running node processes.
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Hosting.Telemetry;

namespace DynamoKv.Tests.Processes;

[Collection(ProcessCollection.Name)]
public sealed class ProcessFaultInjectionTests(SharedClusterFixture shared) : IAsyncLifetime
{
    public ValueTask InitializeAsync() => shared.WaitUntilHealthyAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Node_passes_puts_on_while_its_disk_is_full()
    {
        var node = shared.Nodes[0];
        using var load = new ClusterWorkload(shared.Cluster, "full", clientCount: 2, seed: 7);
        await load.WaitForRequestsAsync(100);
        var fault = await shared.InjectFaultAsync(node, new { disk = new { node = node.Id, full = true } });
        Assert.Equal(200, (await shared.PutAsync(node, "full-witness", "1")).Status);
        Assert.Null(await shared.GetReadinessErrorAsync(node));
        Assert.Equal(200, (await shared.PutAsync(shared.Nodes[1], "full-witness", "2")).Status);
        await load.WaitForRequestsAsync(100);
        await shared.HealAsync(node, fault);

        Assert.Equal(200, (await shared.PutAsync(node, "full-after", "1")).Status);
        var report = await load.StopAndVerifyAsync();
        Assert.True(report.Problems.Count == 0, report.ToString());
    }

    [Fact]
    public async Task Clock_jumps_cause_no_lost_writes_or_false_siblings()
    {
        var node = shared.Nodes[2];
        using var load = new ClusterWorkload(shared.Cluster, "clock", clientCount: 2, seed: 8);
        foreach (var offset in new[] { "1h", "-1h" })
        {
            var fault = await shared.InjectFaultAsync(node, new { clock = new { node = node.Id, offset } });
            await load.WaitForRequestsAsync(150);
            await shared.HealAsync(node, fault);
            await load.WaitForRequestsAsync(150);
        }

        var report = await load.StopAndVerifyAsync();
        Assert.True(report.Problems.Count == 0, report.ToString());
        Assert.True(report.Availability > 0.9, report.ToString());
    }

    [Fact]
    public async Task Clock_skew_appears_in_health_status_and_metrics_until_it_is_corrected()
    {
        var (observer, node) = (shared.Nodes[0], shared.Nodes[2]);
        var warning = $"{node.Id} is 2 days ahead";
        using var http = new HttpClient { BaseAddress = observer.ClientAddress };
        var fault = await shared.InjectFaultAsync(
            node, new { @for = "10m", clock = new { node = node.Id, offset = "48h" } });
        try
        {
            await Eventually.AssertAsync(() => MentionsAsync("/health/ready", warning), "health reports the skew");
            await Eventually.AssertAsync(() => MentionsAsync("/status", warning), "status reports the skew");
            await Eventually.AssertAsync(
                () => MentionsAsync("/status", "\"reaping_suspended\":true"), "reaping is suspended");
            await Eventually.AssertAsync(
                async () => PrometheusMetrics.Parse(await http.GetStringAsync("/metrics", CancellationToken.None))
                    .Samples.Exists(sample =>
                        sample is { Name: "dynamokv_peer_clock_offset_seconds", Value: > 172_000 and < 173_000 }),
                "the metric reports the skew");
        }
        finally
        {
            await shared.HealAsync(node, fault);
        }

        await Eventually.AssertAsync(
            async () => !await MentionsAsync("/health/ready", "Clock skew"), "the warning ends");

        async Task<bool> MentionsAsync(string path, string text) =>
            (await shared.GetAsync(observer, path)).Text.Contains(text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Both_sides_of_a_partition_accept_writes_and_converge_after_healing()
    {
        var (isolated, other) = (shared.Nodes[0], shared.Nodes[1]);
        var (key, seen) = await shared.PutOnAllReplicasAsync(isolated, "parted", "before");
        string[][] groups = [[isolated.Id], [other.Id, shared.Nodes[2].Id]];
        var faults = await Task.WhenAll(shared.Nodes.Select(node => shared.InjectFaultAsync(node, new { id = "parted", partition = new { groups } })));

        Assert.Equal(200, (await shared.PutAsync(isolated, key, "left", seen, "?w=1")).Status);
        Assert.Equal(200, (await shared.PutAsync(other, key, "right", seen)).Status);
        Assert.Contains((await shared.PutAsync(isolated, "parted-quorum", "left")).Status, new[] { 503, 504 });
        Assert.Equal(["left"], await shared.ReadValuesAsync(isolated, key));
        Assert.Equal(["right"], await shared.ReadValuesAsync(other, key));

        foreach (var (node, fault) in shared.Nodes.Zip(faults))
        {
            await shared.HealAsync(node, fault);
        }

        foreach (var node in shared.Nodes)
        {
            await Eventually.AssertAsync(async () => await shared.ReadValuesAsync(node, key) is ["left", "right"], $"{node.Id} has the writes from both sides");
        }
    }

    [Fact]
    public async Task Guarantees_hold_when_messages_are_lost_delayed_or_duplicated()
    {
        using var load = new ClusterWorkload(shared.Cluster, "bad-link", clientCount: 2, seed: 9);
        var faults = await Task.WhenAll(shared.Nodes.Select(node => shared.InjectFaultAsync(node, new { link = new { delay = "5ms", loss = "3%", duplicate = 0.05 } })));
        await load.WaitForRequestsAsync(150);
        foreach (var (node, fault) in shared.Nodes.Zip(faults))
        {
            await shared.HealAsync(node, fault);
        }

        var report = await load.StopAndVerifyAsync();
        Assert.True(report.Problems.Count == 0, report.ToString());
    }

    [Fact]
    public async Task Fault_expires_after_its_duration()
    {
        var node = shared.Nodes[1];
        var body = System.Net.Http.Json.JsonContent.Create(new Dictionary<string, object> { ["for"] = "100ms", ["disk"] = new { node = node.Id, slow = "1ms" } });
        Assert.Equal(201, (await shared.SendAsync(node, HttpMethod.Post, "/faults", body)).Status);

        await Eventually.AssertAsync(async () => (await shared.GetAsync(node, "/faults"))["faults"].GetArrayLength() == 0, "the fault is over");
    }
}
