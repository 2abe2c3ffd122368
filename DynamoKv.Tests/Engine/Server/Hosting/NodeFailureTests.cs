// Tests a node host whose store fails, runs out of space, is already in use, or is closed under load.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class NodeFailureTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly StoreFaultInjector _faults = new();
    private readonly InProcessNetwork _network = new();

    public void Dispose()
    {
        _faults.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Acknowledged_writes_survive_a_restart_after_a_failed_commit()
    {
        using var stores = new FaultInjectingStoreFactory(new SqliteStoreFactory(_folder.Path), _faults);
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        await WithTimeout(host.PutAsync("cart", "milk"));
        var incarnation = await GetIncarnationAsync(host);

        var failures = 1;
        _faults.FailFromNextRowCommit(() => failures-- > 0 ? new StoreFailedException("The disk is gone.") : null);
        var failed = await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(host.PutAsync("cart", "bread")));
        Assert.Contains("unknown. The disk is gone.", failed.Message, StringComparison.Ordinal);

        await WaitUntilAsync(() => host.Trouble is null, "the node has recovered");
        Assert.Equal(["milk"], await host.GetValuesAsync("cart"));
        Assert.True(await GetIncarnationAsync(host) > incarnation, "The incarnation did not increase after the restart.");
        Assert.Equal(2, host.Figures.Lives);
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Requests_after_a_failed_write_in_the_same_batch_are_not_executed()
    {
        using var stores = new FaultInjectingStoreFactory(new SqliteStoreFactory(_folder.Path), _faults);
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        _faults.BlockCommits();
        var first = host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        _faults.UnwritableKey = "bad";
        Task<ClientResponse>[] batch = [host.PutAsync("before", "1"), host.PutAsync("bad", "1"), host.PutAsync("after", "1")];
        _faults.UnblockCommits();

        await WithTimeout(first);
        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(batch[0]));
        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(batch[1]));
        await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(batch[2]));
        Assert.Equal(0, host.Figures.OpenRequests);
        await WaitUntilAsync(() => host.Trouble is null, "the node has recovered");
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Node_reports_a_full_disk_and_recovers_when_space_is_available()
    {
        using var stores = new FaultInjectingStoreFactory(new SqliteStoreFactory(_folder.Path), _faults);
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        await WithTimeout(host.PutAsync("cart", "milk"));

        _faults.FailFromNextRowCommit(() => new StoreFullException("The disk is full: make room."));
        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(host.PutAsync("cart", "bread")));
        await WaitUntilAsync(() => host.Figures.Lives >= 1 && host.Trouble is not null, "the node reports an error");
        Assert.Equal("The disk is full: make room.", host.Trouble);
        Assert.Contains("The disk is full", (await Assert.ThrowsAsync<NodeBusyException>(() => host.PutAsync("cart", "bread"))).Message, StringComparison.Ordinal);
        Assert.False(host.TryReceive(Node2, new Message.Ping()));
        await Assert.ThrowsAsync<NodeBusyException>(() => host.LookAsync(node => node.Snapshot(), CancellationToken.None));

        _faults.FailCommits(() => null);
        await WaitUntilAsync(() => host.Trouble is null, "the node has recovered");
        Assert.Equal(["milk"], await host.GetValuesAsync("cart"));
        Assert.IsType<ClientResponse.Written>(await WithTimeout(host.PutAsync("cart", "bread")));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Node_started_on_a_full_disk_waits_for_free_space()
    {
        using var stores = new FaultInjectingStoreFactory(new MemoryStoreFactory(), _faults);
        var recovered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var host = new NodeHost(Node1, SingleNodeOptions, WithFounders(Node1), stores) { Recovered = recovered.SetResult };
        _faults.FailCommits(() => new StoreFullException("The disk is full: make room."));
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        Assert.Equal("The disk is full: make room.", host.Trouble);

        _faults.FailCommits(() => null);
        await WithTimeout(recovered.Task);
        Assert.Null(host.Trouble);
        Assert.IsType<ClientResponse.Written>(await WithTimeout(host.PutAsync("cart", "milk")));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Node_does_not_start_with_only_16_KiB_of_free_space()
    {
        using var stores = new FaultInjectingStoreFactory(new MemoryStoreFactory(), _faults);
        using var host = CreateHost(stores);
        _faults.FreeBytes = 16 * 1024;
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        Assert.Equal("The disk is full.", host.Trouble);

        _faults.FreeBytes = int.MaxValue;
        await WaitUntilAsync(() => host.Trouble is null, "the node works");
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Node_starts_with_a_small_maximum_database_size()
    {
        using var stores = new SqliteStoreFactory(_folder.Path, new SqliteStoreOptions { MaxPages = 40 });
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));

        Assert.IsType<ClientResponse.Written>(await WithTimeout(host.PutAsync("cart", "milk")));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task Queued_requests_are_rejected_as_not_executed_when_the_node_fails()
    {
        using var stores = new FaultInjectingStoreFactory(new MemoryStoreFactory(), _faults);
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        _faults.BlockCommits();
        var inFlight = host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        var waiting = host.PutAsync("second", "1");
        _faults.FailCommits(() => new StoreFailedException("The disk is gone."));
        _faults.UnblockCommits();

        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(inFlight));
        await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(waiting));
        await WithTimeout(host.StopAsync());
        Assert.Equal(0, host.Figures.OpenRequests);
    }

    [Fact]
    public async Task Second_node_cannot_open_a_data_folder_that_is_in_use()
    {
        using var stores = new SqliteStoreFactory(_folder.Path);
        using var otherStores = new SqliteStoreFactory(_folder.Path);
        using var first = CreateHost(stores);
        using var second = CreateHost(otherStores);
        await WithTimeout(first.StartAsync(_network.Connect(first)));
        var error = await Assert.ThrowsAsync<StoreRefusedException>(() => WithTimeout(second.StartAsync(_network.Connect(second))));

        Assert.Contains("is already open", error.Message, StringComparison.Ordinal);
        await WithTimeout(second.StopAsync());
        Assert.IsType<ClientResponse.Written>(await WithTimeout(first.PutAsync("cart", "milk")));
        await WithTimeout(first.StopAsync());
    }

    [Fact]
    public async Task Shutdown_under_load_keeps_acknowledged_writes()
    {
        using var stores = new SqliteStoreFactory(_folder.Path);
        using var host = CreateHost(stores);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        var clients = Enumerable.Range(0, 8).Select(client => PutUntilRejectedAsync(host, client)).ToArray();
        await WaitUntilAsync(() => host.Figures.Inputs > 500, "the node is under load");
        await WithTimeout(host.StopAsync());
        var acknowledged = (await WithTimeout(Task.WhenAll(clients))).SelectMany(keys => keys).ToList();

        using var store = stores.Open(Node1);
        Assert.NotEmpty(acknowledged);
        Assert.All(acknowledged, key => Assert.Equal(RowState.Present, store.Read(Engine.Primitives.Key.Of(key)).State));
    }

    [Fact]
    public async Task Stored_membership_overrides_the_configured_initial_members()
    {
        using var stores = new SqliteStoreFactory(_folder.Path);
        using (var first = CreateHost(stores, FastOptions, WithFounders(Node1, Node2, Node3)))
        {
            await WithTimeout(first.StartAsync(_network.Connect(first)));
            await WithTimeout(first.StopAsync());
        }

        using var restarted = CreateHost(stores, FastOptions, WithFounders(Node1));
        await WithTimeout(restarted.StartAsync(_network.Connect(restarted)));
        var members = await WithTimeout(restarted.LookAsync(node => node.Snapshot().Membership.Members, CancellationToken.None));

        Assert.Equal(["node-1 http://node-1", "node-2 http://node-2", "node-3 http://node-3"], members.Select(member => $"{member.Record.Id} {member.Record.Address}"));
        await WithTimeout(restarted.StopAsync());
    }

    private static Task<long> GetIncarnationAsync(NodeHost host) =>
        WithTimeout(host.LookAsync(node => node.Snapshot().Incarnation, CancellationToken.None));

    private static async Task<List<string>> PutUntilRejectedAsync(NodeHost host, int client)
    {
        var acknowledged = new List<string>();
        for (var number = 0; ; number++)
        {
            try
            {
                var key = $"client-{client}-{number}";
                if (await host.PutAsync(key, "1") is ClientResponse.Written)
                {
                    acknowledged.Add(key);
                }
            }
            catch (NodeBusyException)
            {
                return acknowledged;
            }
        }
    }
}
