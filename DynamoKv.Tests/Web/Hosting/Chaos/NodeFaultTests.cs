// Tests authorization, logging and expiry of injected faults on a real node.
using System.Security.Cryptography;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Faults;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Chaos;

public sealed class NodeFaultTests
{
    private const string DiskFullFault = """{"id": "full", "disk": {"node": "node-1", "full": true}}""";

    [Slow]
    [Fact]
    public async Task Fault_endpoints_return_404_unless_chaos_is_enabled()
    {
        await using var node = await ChaosTestNode.StartAsync();

        (await node.InjectFaultAsync(DiskFullFault)).AssertProblem(404, "--enable-chaos");
        (await node.SendAsync(HttpMethod.Get, "/api/v1/faults")).AssertProblem(404, "--enable-chaos");
        (await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/full")).AssertProblem(404, "--enable-chaos");
    }

    [Slow]
    [Fact]
    public async Task Injecting_and_healing_a_fault_are_both_logged()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        var earliest = DateTimeOffset.UtcNow.AddMinutes(5).ToUnixTimeSeconds();
        var created = await node.InjectFaultAsync("""{"id": "slow", "for": "5m", "disk": {"node": "node-1", "slow": {"dist": "constant", "value": "1ms"}}}""");
        var latest = DateTimeOffset.UtcNow.AddMinutes(5).ToUnixTimeSeconds();

        Assert.Equal(201, created.Status);
        Assert.Equal("slow", created["id"].GetString());
        Assert.InRange(created["expires_at"].GetDouble(), earliest - 10, latest + 1);
        Assert.Equal("/api/v1/faults/slow", created.Headers["Location"]);
        Assert.Equal("slow", Assert.Single((await node.SendAsync(HttpMethod.Get, "/api/v1/faults"))["faults"].EnumerateArray()).GetProperty("id").GetString());
        (await node.InjectFaultAsync("""{"id": "slow", "disk": {"node": "node-1", "full": true}}""")).AssertProblem(409, "already active");
        Assert.Equal(200, (await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/slow")).Status);
        (await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/slow")).AssertProblem(404, "'slow'");

        Assert.Contains(node.SecurityLog, line => line.Contains("node-1 (--enable-chaos)", StringComparison.Ordinal));
        var injected = Assert.Single(node.SecurityLog, line => line.StartsWith("Fault slow was injected", StringComparison.Ordinal));
        Assert.Matches(@"anonymous client from 127\.0\.0\.1 .*00:05:00", injected);
        Assert.Single(node.SecurityLog, line => line.StartsWith("Fault slow was healed by an anonymous client", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Fault_expires_automatically()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        await node.InjectFaultAsync("""{"id": "short", "for": "20ms", "partition": {"groups": [["node-1"], ["node-2"]]}}""");

        await WaitUntilAsync(async () => (await node.SendAsync(HttpMethod.Get, "/api/v1/faults"))["faults"].GetArrayLength() == 0, "the fault has expired");
        await WaitUntilAsync(() => node.SecurityLog.Contains("Fault short expired"), "the expiration is logged");
        Assert.Empty(node.Services.GetRequiredService<PeerTransport>().Faults.Active);
    }

    [Slow]
    [Fact]
    public async Task Fault_duration_defaults_to_one_minute()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        var earliest = DateTimeOffset.UtcNow.AddMinutes(1).ToUnixTimeSeconds();
        var created = await node.InjectFaultAsync("""{"clock": {"node": "node-1", "offset": "-5s", "drift_ppm": 200}}""");

        var latest = DateTimeOffset.UtcNow.AddMinutes(1).ToUnixTimeSeconds();
        Assert.InRange(created["expires_at"].GetDouble(), earliest - 10, latest + 1);
    }

    [Slow]
    [Theory]
    [InlineData("""{"for": "11m", "disk": {"node": "node-1", "full": true}}""", "at most 10m")]
    [InlineData("""{"for": "-1s", "disk": {"node": "node-1", "full": true}}""", "greater than 0s")]
    [InlineData("""{"disk": {"node": "node-2", "full": true}}""", "directly to node-2")]
    [InlineData("""{"clock": {"node": "node-2", "offset": "1s"}}""", "directly to node-2")]
    [InlineData("""{"partition": {"groups": [["node-2"], ["node-3"]]}}""", "node-1 is not involved")]
    [InlineData("""{"link": {"from": "node-2", "to": "node-3", "loss": 1}}""", "node-1 is not involved")]
    [InlineData("""{"disk": {"node": "node1", "full": true}}""", "Unknown node 'node1'")]
    [InlineData("""{"cut": {"from": "node1", "to": "node2"}}""", "Unknown nodes 'node1', 'node2'")]
    public async Task Rejects_a_fault_with_an_invalid_duration_or_for_another_node(string fault, string reason)
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");

        (await node.InjectFaultAsync(fault)).AssertProblem(409, reason);
        Assert.Empty((await node.SendAsync(HttpMethod.Get, "/api/v1/faults"))["faults"].EnumerateArray());
    }

    [Slow]
    [Fact]
    public async Task A_fault_that_names_an_unknown_node_is_injected_with_a_warning()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");

        var misspelled = await node.InjectFaultAsync("""{"partition": {"groups": [["node-1"], ["node2"]]}}""");
        var correct = await node.InjectFaultAsync(DiskFullFault);

        Assert.Equal((201, 201), (misspelled.Status, correct.Status));
        Assert.StartsWith("Unknown node 'node2'.", misspelled["warning"].GetString(), StringComparison.Ordinal);
        Assert.NotEmpty(node.Services.GetRequiredService<PeerTransport>().Faults.Active);
        Assert.DoesNotContain("warning", correct.PropertyNames);
    }

    [Slow]
    [Fact]
    public async Task Fault_endpoints_require_the_chaos_scope()
    {
        await using var node = await ChaosTestNode.StartAsync(
            ["--enable-chaos", .. BuildTokenArguments(0, "ruler", "read,write,admin"), .. BuildTokenArguments(1, "troublemaker", "chaos")]);

        (await node.InjectFaultAsync(DiskFullFault)).AssertProblem(401, "chaos");
        (await node.InjectFaultAsync(DiskFullFault, "ruler")).AssertProblem(403, "scope 'chaos'");
        (await node.SendAsync(HttpMethod.Get, "/api/v1/faults", null, "ruler")).AssertProblem(403, "scope 'chaos'");
        (await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/full", null, "ruler")).AssertProblem(403, "scope 'chaos'");
        Assert.Equal(201, (await node.InjectFaultAsync(DiskFullFault, "troublemaker")).Status);
        Assert.Equal(200, (await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/full", null, "troublemaker")).Status);
        Assert.Contains(node.SecurityLog, line => line.Contains("by the-troublemaker from", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task A_full_disk_refuses_puts_but_not_reads_or_deletes_until_the_fault_is_healed()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        Assert.Equal(200, (await node.PutAsync("before")).Status);
        await node.InjectFaultAsync(DiskFullFault);

        var refused = (await node.PutAsync("during")).AssertProblem(503, "disk is full");
        Assert.Equal("no", refused["applied"].GetString());
        Assert.Equal(200, (await node.SendAsync(HttpMethod.Get, "/health/ready")).Status);
        Assert.Equal(200, (await node.SendAsync(HttpMethod.Get, "/api/v1/data/before")).Status);
        Assert.Equal(200, (await node.SendAsync(HttpMethod.Delete, "/api/v1/data/before")).Status);

        await node.SendAsync(HttpMethod.Delete, "/api/v1/faults/full");
        Assert.Equal(404, (await node.SendAsync(HttpMethod.Get, "/api/v1/data/during")).Status);
        Assert.Equal(200, (await node.PutAsync("after")).Status);
    }

    [Theory]
    [InlineData("""{"partition": {"groups": [["node-2", "node-1"], ["node-3"], ["node-4"]]}}""", "Block node-3 Both, Block node-4 Both")]
    [SlowData("""{"cut": {"from": "node-1", "to": ["node-2", "node-3"]}}""", "Drop node-2 Outgoing, Drop node-3 Outgoing")]
    [SlowData("""{"cut": {"from": "node-2", "to": "node-1"}}""", "Drop node-2 Incoming")]
    [SlowData("""{"link": {"loss": "50%", "delay": "20ms"}}""", "Delay all Both, Drop all Both")]
    [SlowData("""{"link": {"from": "node-1", "duplicate": 1}}""", "Duplicate all Outgoing")]
    [SlowData("""{"link": {"from": "node-2", "to": "node-1", "delay": "1s"}}""", "Delay node-2 Incoming")]
    public async Task Network_fault_affects_only_the_links_of_the_local_node(string fault, string links)
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        Assert.Equal(201, (await node.InjectFaultAsync(fault)).Status);

        var active = node.Services.GetRequiredService<PeerTransport>().Faults.Active.Select(one => one.Fault);
        Assert.Equal(links, string.Join(", ", active.Select(FormatLinkFault)));
    }

    private static string FormatLinkFault(LinkFault fault) => $"{fault.Kind} {fault.Peer?.Value ?? "all"} {fault.Directions}";

    private static string[] BuildTokenArguments(int index, string token, string scopes) =>
    [
        $"--DynamoKv:Security:Tokens:{index}:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(token)))}",
        $"--DynamoKv:Security:Tokens:{index}:Scopes={scopes}",
        $"--DynamoKv:Security:Tokens:{index}:Name=the-{token}",
    ];
}
