using DynamoKv.Tests.Cli;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests that founders lists, lost disks and backups do not hide keys from strict reads.</summary>
[Slow]
public sealed class EstablishedRingTests : IAsyncDisposable
{
    private static readonly string[] Keys = [.. Enumerable.Range(0, 30).Select(number => $"data/key-{number}")];

    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_node_that_is_added_to_the_founders_list_joins_normally()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await WriteKeysAsync();

        await _nodes.StartAsync(2, "a/node-3", _nodes.Founders(0, 1, 2));

        await _nodes.WaitAsync(0, node => node.Scope.Placement!.Current.Members.Length == 3);
        Assert.False(await _nodes.InspectAsync(0, node => node.MembershipSnapshot().Members[2].Record.IsFounder));
        Assert.Equal(Keys.Length, await _nodes.InspectAsync(2, node => node.Disk.Statistics.Keys));
    }

    [Fact]
    public async Task An_empty_founder_with_a_longer_list_takes_the_ring_of_the_cluster_and_rebuilds()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await WriteKeysAsync();
        await _nodes.StopAsync(0);

        await _nodes.StartAsync(0, "empty/node-1", _nodes.Founders(0, 1, 2, 3));

        await _nodes.WaitAsync(0, node => node.Disk.Statistics.Keys == Keys.Length && !node.Snapshot().IsRebuilding);
        Assert.Equal(2, await _nodes.InspectAsync(0, node => node.MembershipSnapshot().Members.Length));
        Assert.Equal(2, await _nodes.InspectAsync(1, node => node.MembershipSnapshot().Members.Length));
    }

    [Fact]
    public async Task The_first_founder_refuses_strict_reads_after_losing_its_disk_until_it_finds_its_peers()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0, 1);

        await _nodes.StartAsync(0, "empty/node-1", _nodes.Founders(0, 1));

        Assert.InRange((await _nodes.SendAsync(0, "GET", "data/cart?r=1&sloppy=false")).Status, 503, 504);
        await _nodes.StartAsync(1, "a/node-2", _nodes.Founders(0, 1));
        await _nodes.SucceedAsync(0, "GET", "data/cart?sloppy=false", "milk");
    }

    [Fact]
    public async Task Restore_merges_a_backup_of_another_cluster_only_on_request()
    {
        await _nodes.StartClusterAsync("staging", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/trial");
        await BackUpAsync(0);
        await _nodes.StopAsync(0, 1);
        await _nodes.StartClusterAsync("production", [0, 1]);
        await _nodes.StopAsync(0, 1);

        var refused = await RestoreAsync(0, "production");

        Assert.NotEqual(0, refused.Code);
        Assert.Contains("--accept-other-cluster", refused.Output, StringComparison.Ordinal);
        Assert.Equal(0, (await RestoreAsync(0, "staging")).Code);
        Assert.Equal(0, (await RestoreAsync(0, "production", "--accept-other-cluster")).Code);
        Assert.Contains(
            "\"ring\":\"node-1+tokens=150,node-2+tokens=150\"", File.ReadLines(_nodes.Folder("0.backup")).First(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_recovery_onto_another_ring_strict_reads_fail_until_the_keys_are_in_place()
    {
        string[] singleCopy = ["--DynamoKv:Quorum:N=1"];
        await _nodes.StartClusterAsync("lost", [0, 1], singleCopy);
        await WriteKeysAsync();
        await Task.WhenAll(BackUpAsync(0), BackUpAsync(1));
        await _nodes.StopAsync(0, 1);
        Assert.Equal((0, 0), ((await RestoreAsync(0, "a")).Code, (await RestoreAsync(1, "a")).Code));
        string[] options = [_nodes.Founders(0, 1, 2) + "+tokens=500", .. singleCopy];

        // Node-3 has no backup and now owns most keys. Node-1 cannot hand off the keys of node-2, which is down.
        await _nodes.StartAsync(0, "a/node-1", options);
        await _nodes.StartAsync(2, "a/node-3", options);
        await _nodes.WaitAsync(2, node => node.Disk.Statistics.Keys > 0);

        Assert.NotNull(await _nodes.InspectAsync(2, node => NodeHealthSummary.FormatRebuildWarning(node.Snapshot())));
        Assert.All(await ReadKeysAsync(), status => Assert.InRange(status, 503, 504));
        await _nodes.StartAsync(1, "a/node-2", options);
        Assert.DoesNotContain(404, await ReadKeysAsync());
        foreach (var slot in Enumerable.Range(0, 3))
        {
            await _nodes.WaitAsync(slot, node => !node.Snapshot().IsRebuilding);
        }

        foreach (var key in Keys)
        {
            await _nodes.SucceedAsync(2, "GET", $"{key}?sloppy=false", "milk");
        }
    }

    private static async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        return (await CliRunner.RunAsync(arguments, output, output), output.ToString());
    }

    private async Task WriteKeysAsync()
    {
        foreach (var key in Keys)
        {
            await _nodes.SucceedAsync(0, "PUT", $"{key}?sloppy=false");
        }
    }

    private Task<int[]> ReadKeysAsync() =>
        Task.WhenAll(Keys.Select(async key => (await _nodes.SendAsync(2, "GET", $"{key}?sloppy=false")).Status));

    private async Task BackUpAsync(int slot) => Assert.Equal(
        0, (await RunAsync("backup", "--one-member", $"--out={_nodes.Folder($"{slot}.backup")}", $"--url={_nodes.Url(slot)}")).Code);

    private Task<(int Code, string Output)> RestoreAsync(int slot, string folder, params string[] options) => RunAsync(
    [
        "restore", $"--file={_nodes.Folder($"{slot}.backup")}", $"--id=node-{slot + 1}",
        $"--data={_nodes.Folder(folder)}", .. options,
    ]);
}
