using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage.Released;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests that real nodes recognize other clusters, new addresses, copies and old snapshots.</summary>
[Slow]
public sealed class ClusterIdentityTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_member_of_another_cluster_with_the_same_names_and_addresses_is_rejected()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0, 1);
        await _nodes.StartClusterAsync("b", [0, 1]);
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(1, "a/node-2", _nodes.Founders(0, 1));

        var error = await Assert.ThrowsAsync<SeedSilentException>(
            () => _nodes.Get<PeerTransport>(0).IntroduceAsync(_nodes.Url(1), CancellationToken.None));
        Assert.True(error.IsOtherCluster);
        Assert.InRange((await _nodes.SendAsync(0, "GET", "data/cart")).Status, 503, 504);
    }

    [Fact]
    public async Task A_founder_with_an_empty_disk_adopts_the_identity_and_the_ring()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0);

        await _nodes.StartAsync(0, "empty/node-1", _nodes.Founders(0, 1) + "+tokens=500");

        await _nodes.SucceedAsync(0, "GET", "data/cart?sloppy=false", "milk");
        Assert.Equal(_nodes.Get<ClusterGuard>(1).ClusterId, _nodes.Get<ClusterGuard>(0).ClusterId);
        await _nodes.WaitAsync(0, node => node.Scope.Placement!.Current.Tokens.Length == 300);
    }

    [Fact]
    public async Task Disaster_recovery_forms_one_cluster_from_a_released_backup_a_current_one_and_an_empty_disk()
    {
        await _nodes.StartClusterAsync("lost", [3, 4]);
        await _nodes.SucceedAsync(3, "PUT", "data/recent");
        string[] backups = [ReleasedFiles.Unpack("df0dd2fb", "backup", _nodes.Folder("old")), _nodes.Folder("backup")];
        using var output = new StringWriter();
        string[] backUp = ["backup", $"--out={backups[1]}", $"--url={_nodes.Url(4)}"];
        Assert.Equal(0, await CliRunner.RunAsync(backUp, output, output));
        await _nodes.StopAsync(3, 4);
        foreach (var (index, file) in backups.Index())
        {
            string[] restore = ["restore", $"--file={file}", $"--id=node-{index + 1}", $"--data={_nodes.Folder("a")}"];
            Assert.Equal(0, await CliRunner.RunAsync([.. restore, "--deleted-keys-may-return"], output, output));
        }

        await _nodes.StartClusterAsync("a", [0, 1, 2]);

        Assert.Single(Enumerable.Range(0, 3).Select(slot => _nodes.Get<ClusterGuard>(slot).ClusterId).Distinct());
        await _nodes.SucceedAsync(2, "GET", "data/key-7?r=3&sloppy=false", "value-7");
        await _nodes.SucceedAsync(0, "GET", "data/recent?r=3&sloppy=false", "milk");
    }

    [Fact]
    public async Task An_empty_member_with_dead_seeds_names_the_address_to_add()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(1, "empty/node-2", $"--seeds={_nodes.Url(2)}");

        await _nodes.WaitForWarningAsync($"add {_nodes.Url(0)} to --seeds");
        await _nodes.StopAsync(1);
        await _nodes.StartAsync(1, "empty/node-2", $"--seeds={_nodes.Url(2)},{_nodes.Url(0)}");
        await _nodes.SucceedAsync(1, "GET", "data/cart?sloppy=false", "milk");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_whole_cluster_moves_and_remembers_its_new_addresses(bool usesFounders)
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0, 1);
        var option = usesFounders ? _nodes.Founders(2, 3) : $"--seeds={_nodes.Url(3)}";

        await _nodes.StartAsync(2, "a/node-1", option);
        await _nodes.StartAsync(3, "a/node-2", option);
        await _nodes.WaitAsync(2, node => node.MembershipSnapshot().Members[1].Record.Address == _nodes.Url(3));
        await _nodes.StopAsync(2, 3);
        await _nodes.StartAsync(2, "a/node-1");
        await _nodes.StartAsync(3, "a/node-2");

        await _nodes.SucceedAsync(2, "GET", "data/cart", "milk");
    }

    [Fact]
    public async Task A_copy_at_another_address_cannot_take_the_place_of_a_stopped_member()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(1);
        _nodes.Copy("a/node-2", "copy/node-2");

        var error = await Assert.ThrowsAsync<StoreRefusedException>(
            () => _nodes.StartAsync(2, "copy/node-2", _nodes.Founders(0, 1)));

        Assert.Matches($"{_nodes.Url(1)}.*{_nodes.Url(2)}.*--moved", error.Message);
        await _nodes.StartAsync(1, "a/node-2", _nodes.Founders(0, 1));
        await _nodes.SucceedAsync(1, "GET", "data/cart?r=2", "milk");
    }

    [Fact]
    public async Task A_copy_with_its_own_founders_never_contacts_the_original_again()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0);
        _nodes.Copy("a/node-1", "copy/node-1");
        await _nodes.StartAsync(2, "copy/node-1", _nodes.Founders(2));
        await _nodes.StopAsync(2);

        await _nodes.StartAsync(2, "copy/node-1");

        await _nodes.SucceedAsync(2, "GET", "status", "The address of node-2 is unknown");
        Assert.InRange((await _nodes.SendAsync(2, "DELETE", "data/cart")).Status, 503, 504);
        Assert.Equal(200, (await _nodes.SendAsync(1, "GET", "data/cart?r=1")).Status);
    }
}
