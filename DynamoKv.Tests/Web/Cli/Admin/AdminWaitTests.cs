// Tests 'admin wait' and the reports of a catch-up on complete node servers.
using DynamoKv.Tests.Hosting.Chaos;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Admin;

[Slow]
public sealed class AdminWaitTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Wait_outlasts_a_restart_and_returns_once_the_node_has_the_missed_write()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2], "--anti-entropy-interval=1h");
        await _nodes.StopAsync(2);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");

        var wait = WaitAsync(2, seconds: 60);
        await _nodes.StartAsync(2, "a/node-3", "--anti-entropy-interval=1h");

        Assert.Equal(0, (await wait).Code);
        Assert.DoesNotContain("Warning", (await wait).Errors, StringComparison.Ordinal);
        Assert.Equal(1, await _nodes.InspectAsync(2, node => node.Disk.Statistics.Keys));
    }

    [Fact]
    public async Task Every_member_reports_a_catch_up_that_waits_for_a_stopped_peer()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.StopAsync(1, 2);
        await _nodes.StartAsync(2, "a/node-3");

        const string Warning = "node-3 is catching up with node-2 and";
        await _nodes.SucceedAsync(2, "GET", "../../health/ready", Warning);
        await _nodes.SucceedAsync(0, "GET", "status", Warning);
        var status = await AdminCommandFixture.RunAsync(null, "admin", "status", "--url", _nodes.Url(0));
        Assert.Equal(0, status.Code);
        Assert.Matches("Catch-up of node-3 +node-2", status.Output);

        var wait = await WaitAsync(0, seconds: 6);
        Assert.Equal(1, wait.Code);
        Assert.Matches($"Timed out.*node-2 is not responding.*{Warning}", wait.Errors);
    }

    [Fact]
    public async Task Wait_succeeds_with_a_warning_if_the_quorums_tolerate_no_stop()
    {
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.SucceedAsync(0, "PUT", "data/cart");

        var wait = await WaitAsync(0, seconds: 60);

        Assert.Equal(0, wait.Code);
        Assert.Contains("Warning: Stopping a node would make keys unavailable", wait.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Wait_exits_with_4_if_a_disk_is_full()
    {
        await using var node = await ChaosTestNode.StartAsync("--enable-chaos");
        string[] command = ["admin", "wait", "--url", node.Address, "--timeout=60"];
        Assert.Equal(0, (await AdminCommandFixture.RunAsync(null, command)).Code);
        await node.InjectFaultAsync("""{"disk": {"node": "node-1", "full": true}}""");

        var wait = await AdminCommandFixture.RunAsync(null, command);

        Assert.Equal((4, ""), (wait.Code, wait.Output));
        Assert.Contains("node-1 cannot store writes", wait.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Stop_ignores_the_named_node_and_fails_at_once_if_the_quorums_never_allow_it()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        Assert.Equal(0, (await WaitAsync(0, seconds: 60)).Code);
        await _nodes.StopAsync(2);

        var stopped = await WaitAsync(0, seconds: 60, "--stop=node-3");
        var two = await WaitAsync(0, seconds: 3600, "--stop=node-2,node-3");
        var unknown = await WaitAsync(0, seconds: 3600, "--stop=node3");

        Assert.Equal((0, 1, 1), (stopped.Code, two.Code, unknown.Code));
        Assert.Equal(two, await WaitAsync(0, seconds: 3600, "--stop=node-2", "--stop", "node-3"));
        Assert.Equal(0, (await WaitAsync(0, seconds: 60, "--stop=node-3", "--stop=node-3")).Code);
        Assert.StartsWith("It is safe to stop node-3.", stopped.Output, StringComparison.Ordinal);
        Assert.Contains("Waiting cannot change that", two.Errors, StringComparison.Ordinal);
        Assert.Contains("'node3' was not found", unknown.Errors, StringComparison.Ordinal);
        await _nodes.SucceedAsync(0, "GET", "status?fresh=true&stop=node-2", "not_yet");
    }

    [Theory]
    [InlineData("")]
    [InlineData("a,")]
    [InlineData("a&fresh=false")]
    public async Task Malformed_list_of_nodes_is_a_usage_error(string nodes) =>
        await Assert.ThrowsAsync<SettingException>(() => WaitAsync(0, seconds: 60, "--stop", nodes));

    [Fact]
    public async Task Server_that_stays_unreachable_exits_with_3() =>
        Assert.Equal(3, (await WaitAsync(0, seconds: 1)).Code);

    private Task<(int Code, string Output, string Errors)> WaitAsync(int slot, int seconds, params string[] options) =>
        AdminCommandFixture.RunAsync(null, ["admin", "wait", "--url", _nodes.Url(slot), $"--timeout={seconds}", .. options]);
}
