using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Cli;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests real nodes that start from an old copy of their disk.</summary>
[Slow]
public sealed class DiskRollbackTests : IAsyncDisposable
{
    private const string Override = "--deleted-keys-may-return";
    private const string Finished = "has finished checking its data";

    private static readonly NodeId Node2 = new("node-2");

    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_reaped_value_is_set_aside_in_a_file_that_restores_only_with_the_override()
    {
        await ReapAfterSnapshotAsync([0, 1]);
        var file = _nodes.Folder("snapshot/node-2/set-aside-1.backup");
        await _nodes.StartAsync(0, "a/node-1");

        await _nodes.StartAsync(1, "snapshot/node-2");

        await _nodes.WaitForWarningAsync($"Keys: 1. File: {file}");
        await _nodes.WaitAsync(1, node => !node.IsRebuilding && !node.SetAsideRows.Read().Any());
        Assert.Equal(404, (await _nodes.SendAsync(0, "GET", "data/cart?r=2")).Status);
        await _nodes.SucceedAsync(1, "GET", "data/kept?r=2", "milk");
        Assert.Contains(_nodes.Warnings, line => line.Contains("old copy of its disk", StringComparison.Ordinal));
        Assert.DoesNotContain(_nodes.Warnings, line => line.Contains("cart", StringComparison.Ordinal));
        var metrics = (await _nodes.SendAsync(1, "GET", "../../metrics")).Body;
        Assert.Matches(@"dynamokv_rollbacks_total(\{.*\})? 1\b", metrics);
        Assert.Matches(@"dynamokv_rollback_keys_total(\{.*\})? 1\b", metrics);
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }

        await _nodes.StopAsync(1);
        using var output = new StringWriter();
        string[] restore = ["restore", $"--file={file}", "--id=node-2", $"--data={_nodes.Folder("snapshot")}"];
        Assert.NotEqual(0, await CliRunner.RunAsync(restore, output, output));
        Assert.Matches($"set aside after a disk rollback.*{Override}", output.ToString());
        Assert.Equal(0, await CliRunner.RunAsync([.. restore, Override], output, output));
        await _nodes.StartAsync(1, "snapshot/node-2");
        await _nodes.SucceedAsync(0, "GET", "data/cart?r=2", "milk");
    }

    [Fact]
    public async Task The_override_keeps_a_reaped_value()
    {
        await ReapAfterSnapshotAsync([0, 1]);
        await _nodes.StartAsync(0, "a/node-1");

        await _nodes.StartAsync(1, "snapshot/node-2", Override);

        await _nodes.WaitForWarningAsync("skipped the check");
        await _nodes.SucceedAsync(0, "GET", "data/cart?r=2", "milk");
        Assert.Empty(GetExports("snapshot/node-2"));
    }

    [Fact]
    public async Task Two_old_disks_that_gossip_and_restart_are_audited_when_a_later_member_returns()
    {
        await ReapAfterSnapshotAsync([0, 1, 2]);
        await _nodes.StartAsync(1, "snapshot/node-2");
        await _nodes.StartAsync(2, "snapshot/node-3");
        await _nodes.WaitAsync(1, node => node.DiskRegistry.HasHeardFrom(new NodeId("node-3")));
        await _nodes.StopAsync(1, 2);

        await _nodes.StartAsync(0, "a/node-1");
        foreach (var slot in new[] { 1, 2 })
        {
            await _nodes.StartAsync(slot, $"snapshot/node-{slot + 1}");
            await _nodes.WaitForWarningAsync($"node-{slot + 1} set aside");
        }

        await _nodes.SucceedAsync(0, "GET", "data/kept?r=3&sloppy=false", "milk");
        await Eventually.AssertAsync(
            async () => (await _nodes.SendAsync(0, "GET", "data/cart?r=3&sloppy=false")).Status == 404,
            "no replica has the deleted key");
    }

    [Fact]
    public async Task A_rolled_back_disk_without_reaped_keys_is_rebuilt_and_logged()
    {
        await _nodes.StartClusterAsync("a", [0, 1], "--anti-entropy-interval=100h");
        await _nodes.StopAsync(1);
        _nodes.Copy("a/node-2", "snapshot/node-2");
        await _nodes.StartAsync(1, "a/node-2");
        await _nodes.SucceedAsync(0, "PUT", "data/cart?w=2");
        await WaitUntilRememberedAsync(1);
        await _nodes.StopAsync(1);

        await _nodes.StartAsync(
            1, "snapshot/node-2", "--anti-entropy-interval=100h", "--Logging:LogLevel:DynamoKv=Information");

        await _nodes.WaitForWarningAsync(Finished);
        await _nodes.WaitForWarningAsync("Replica rebuild of node node-2 has started");
        await _nodes.WaitForWarningAsync("Replica rebuild of node node-2 is complete");
        await _nodes.SucceedAsync(1, "GET", "storage", "cart");
        Assert.Empty(GetExports("snapshot/node-2"));
    }

    [Fact]
    public async Task An_audit_that_waits_for_a_stopped_member_is_reported()
    {
        await ReapAfterSnapshotAsync([0, 1]);
        await _nodes.StartAsync(0, "a/node-1");
        var later = await _nodes.InspectAsync(0, node => new Message.Gossip(MembershipView.Empty)
        {
            DiskRegistry = node.DiskRegistry.Current,
            Horizon = node.DiskRegistry.Horizon.Current,
        });
        await _nodes.StopAsync(0);
        await _nodes.StartAsync(1, "snapshot/node-2");

        Assert.True(_nodes.Get<NodeHost>(1).TryReceive(new NodeId("node-1"), later));

        const string Warning = "node-2 is checking its data after a disk rollback";
        await _nodes.SucceedAsync(1, "GET", "../../health/ready", Warning);
        await _nodes.SucceedAsync(1, "GET", "status", Warning);
        using var output = new StringWriter();
        await CliRunner.RunAsync(["admin", "status", $"--url={_nodes.Url(1)}"], output, output);
        Assert.Contains(Warning, output.ToString(), StringComparison.Ordinal);
        Assert.Contains("Rollback audit of node-2", output.ToString(), StringComparison.Ordinal);
        var metrics = (await _nodes.SendAsync(1, "GET", "../../metrics")).Body;
        Assert.Matches(@"dynamokv_rollback_checking(\{.*\})? 1\b", metrics);
        await _nodes.StartAsync(0, "a/node-1");
        await _nodes.WaitForWarningAsync(Finished);
    }

    [Fact]
    public async Task Leftover_rows_survive_a_failed_export_and_never_overwrite_an_earlier_file()
    {
        await _nodes.StartAsync(0, "a/node-2");
        await _nodes.SucceedAsync(0, "PUT", "data/cart?w=1");
        await _nodes.StopAsync(0);
        using (var stores = new SqliteStoreFactory(_nodes.Folder("a")))
        using (var store = stores.Open(Node2))
        {
            var versions = store.Read(Key.Of("cart")).Versions;
            new SetAsideRows(store).Append("bcc".Select(name => new KeyVersions(Key.Of($"{name}"), versions)));
            store.Commit();
        }

        var earlier = _nodes.Folder("a/node-2/set-aside-1.backup");
        await File.WriteAllTextAsync(earlier, "earlier", TestContext.Current.CancellationToken);
        var obstacle = Directory.CreateDirectory(_nodes.Folder("a/node-2/set-aside-2.backup.half"));
        await _nodes.StartAsync(0, "a/node-2");
        await _nodes.WaitForWarningAsync("could not export");
        await _nodes.SucceedAsync(0, "GET", "data/cart?r=1", "milk");
        await _nodes.StopAsync(0);
        obstacle.Delete();

        await _nodes.StartAsync(0, "a/node-2");
        await _nodes.StopAsync(0);
        await _nodes.StartAsync(0, "a/node-2");

        Assert.Equal("earlier", await File.ReadAllTextAsync(earlier, TestContext.Current.CancellationToken));
        Assert.Equal([2L, 1L], GetExports("a/node-2")[1..].Select(file => NodeBackup.Verify(File.ReadLines(file))));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_counts_as_possibly_reaped_if_an_earlier_release_has_run_since(bool hasRun)
    {
        await _nodes.StartAsync(0, "a/node-2");
        await _nodes.SucceedAsync(0, "PUT", "data/cart?w=1");
        await _nodes.StopAsync(0);
        Dot dot;
        using (var stores = new SqliteStoreFactory(_nodes.Folder("a")))
        using (var store = stores.Open(Node2))
        {
            dot = store.Read(Key.Of("cart")).Versions.Siblings[0].Dot;
            if (hasRun)
            {
                store.BeginIncarnation(atLeast: 0); // An earlier release does this, and ignores the horizon.
                store.Commit();
            }
        }

        await _nodes.StartAsync(0, "a/node-2");

        Assert.Equal(hasRun, await _nodes.InspectAsync(0, node => node.DiskRegistry.Horizon.Current!.MayHaveReaped(dot)));
    }

    private string[] GetExports(string disk) =>
        [.. Directory.GetFiles(_nodes.Folder(disk), "set-aside-*").Order(StringComparer.Ordinal)];

    // Copies every disk but the first, then deletes and reaps "cart". All nodes are stopped afterward.
    private async Task ReapAfterSnapshotAsync(int[] slots)
    {
        await _nodes.StartClusterAsync("a", slots);
        await _nodes.SucceedAsync(0, "PUT", $"data/kept?w={slots.Length}");
        await _nodes.SucceedAsync(0, "PUT", $"data/cart?w={slots.Length}");
        await _nodes.StopAsync(slots);
        foreach (var slot in slots[1..])
        {
            _nodes.Copy($"a/node-{slot + 1}", $"snapshot/node-{slot + 1}");
        }

        await _nodes.StartClusterAsync("a", slots, "--tombstone-grace=5s");
        await _nodes.SucceedAsync(0, "DELETE", $"data/cart?w={slots.Length}");
        await Eventually.AssertAsync(() => RequestReapingAsync(slots), "the first node has reaped the tombstone");
        foreach (var slot in slots)
        {
            await _nodes.WaitAsync(slot, node => node.Snapshot().Store.Keys == 1);
            await WaitUntilRememberedAsync(slot);
        }

        await _nodes.StopAsync(slots);
    }

    // A node's own search for tombstones would take most of a minute. Returns true once the tombstone is gone.
    private async Task<bool> RequestReapingAsync(int[] slots)
    {
        foreach (var slot in slots)
        {
            await _nodes.Get<INodeHost>(slot).SendCommandAsync(new NodeCommand.ReapNow(0), CancellationToken.None);
        }

        return await _nodes.InspectAsync(0, node => node.Snapshot().Store.Keys == 1);
    }

    // Waits until the first node remembers the revision that a node has after gossiping with all members.
    private async Task WaitUntilRememberedAsync(int slot)
    {
        await _nodes.WaitAsync(slot, node => node.Scope.Placement!.Current.Members.All(
            member => member.Id == node.Scope.Self || node.DiskRegistry.HasHeardFrom(member.Id)));
        var own = await _nodes.InspectAsync(slot, node => node.DiskRegistry.Current!.Find(node.Scope.Self));
        await _nodes.WaitAsync(0, node => node.DiskRegistry.Current!.Find(own.Node).Revision >= own.Revision);
    }
}
