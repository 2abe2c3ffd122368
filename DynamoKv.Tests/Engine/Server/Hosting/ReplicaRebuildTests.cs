using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Transfers;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>
/// Tests that a member with an empty disk rebuilds its replicas immediately and reports its progress.
/// </summary>
public sealed class ReplicaRebuildTests : IAsyncLifetime
{
    private const int KeyCount = 300;

    // The long interval prevents scheduled anti-entropy from running during a test.
    private static readonly NodeOptions RebuildOptions = FastOptions with { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromDays(20) } };

    private readonly MemoryStoreFactory _stores = new();
    private readonly InProcessNetwork _network = new();
    private readonly Dictionary<NodeId, NodeHost> _hosts = [];

    public async ValueTask InitializeAsync()
    {
        await StartAsync(Node1);
        await StartAsync(Node2);
        await StartAsync(Node3);
        await Task.WhenAll(WaitForRebuildAsync(Node1), WaitForRebuildAsync(Node2), WaitForRebuildAsync(Node3));
        await WithTimeout(Task.WhenAll(Enumerable.Range(0, KeyCount).Select(number => _hosts[Node1].PutAsync($"key-{number}", "milk"))));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Keys.ToList().Select(StopAsync));
        _stores.Dispose();
    }

    [Slow]
    [Fact]
    public async Task Wiping_and_rebuilding_each_disk_in_turn_loses_no_keys()
    {
        foreach (var node in (NodeId[])[Node1, Node2, Node3])
        {
            await StopAsync(node);
            _stores.Erase(node);
            await StartAsync(node);
            await WaitForRebuildAsync(node);
            Assert.Equal(KeyCount, (await GetSnapshotAsync(node)).Store.Keys);
        }
    }

    [Slow]
    [Fact]
    public async Task An_unfinished_rebuild_resumes_after_a_restart()
    {
        await Task.WhenAll(StopAsync(Node1), StopAsync(Node3));
        _stores.Erase(Node3);
        await StartAsync(Node3);
        await WaitUntilAsync(async () => (await GetSnapshotAsync(Node3)).AntiEntropy!.FilledFrom is [var only] && only == Node1, "the rebuild waits only for the stopped node");

        await StopAsync(Node3);
        await StartAsync(Node3);
        Assert.Contains(Node1, (await GetSnapshotAsync(Node3)).AntiEntropy!.FilledFrom);

        await StartAsync(Node1);
        await WaitForRebuildAsync(Node3);
        await Task.WhenAll(StopAsync(Node1), StopAsync(Node3));
        await StartAsync(Node3);
        Assert.Empty((await GetSnapshotAsync(Node3)).AntiEntropy!.FilledFrom);
    }

    [Fact]
    public async Task A_dry_run_comparison_does_not_advance_the_rebuild()
    {
        await WipeNode3AndBlockRebuildAsync();

        await WaitUntilAsync(async () => await SendCommandAsync(Node3, new NodeCommand.Compare(default, Node1)) is CommandAnswer.Compared, "the comparison has completed");

        Assert.Equal([Node1, Node2], (await GetSnapshotAsync(Node3)).AntiEntropy!.FilledFrom.AsEnumerable());
    }

    [Slow]
    [Fact]
    public async Task Transfer_to_a_joining_node_waits_until_the_source_is_rebuilt()
    {
        var four = new NodeId("node-4");
        await WipeNode3AndBlockRebuildAsync();
        await StartAsync(four, WithFounders());
        await SendCommandAsync(Node1, new NodeCommand.StageJoin(default, four, "http://node-4", 8, null));
        await SendCommandAsync(Node1, new NodeCommand.CommitPlan(default));
        await WaitUntilAsync(
            async () => (await GetSnapshotAsync(four)).Transfers.Transfers.Any(transfer => transfer is { State: TransferState.Paused } && transfer.Source == Node3),
            "the transfer to the new node is paused");

        await SendCommandAsync(Node1, new NodeCommand.ResumeAntiEntropy(default));
        await SendCommandAsync(Node2, new NodeCommand.ResumeAntiEntropy(default));
        await WaitUntilAsync(async () => (await GetSnapshotAsync(four)).Placement is { Next: null }, "the new node has joined");

        var ring = (await GetSnapshotAsync(four)).Placement!.Current;
        var expectedKeys = Enumerable.Range(0, KeyCount).Count(number => ring.PreferenceListOf(Key.Of($"key-{number}"), 3).Contains(four));
        Assert.Equal(expectedKeys, (await GetSnapshotAsync(four)).Store.Keys);
    }

    [Slow]
    [Fact]
    public async Task Rebuild_completes_after_a_failed_member_is_removed()
    {
        await StopAsync(Node1);
        await StopAsync(Node3);
        _stores.Erase(Node3);
        await StartAsync(Node3);

        await WaitUntilAsync(
            async () =>
                await SendCommandAsync(
                    Node2, new NodeCommand.ForgetMember(default, Node1, null)) is not CommandAnswer.Refused,
            "the failed member is removed");

        await WaitUntilAsync(async () => (await GetSnapshotAsync(Node3)).Placement is { Next: null, Current.Members.Length: 2 }, "the change has ended");
        await WaitForRebuildAsync(Node3);
        Assert.Equal(KeyCount, (await GetSnapshotAsync(Node3)).Store.Keys);
    }

    [Slow]
    [Fact]
    public async Task A_wiped_member_rebuilds_once_its_cluster_contacts_it()
    {
        _network.Interceptor = _ => true;
        await WipeNode3AndBlockRebuildAsync(WithFounders(Node3), RebuildOptions with { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromMilliseconds(5) } });
        await WaitUntilAsync(() => _hosts[Node3].Figures.Inputs > 20, "the standalone node has processed some timers");

        _network.Interceptor = null;
        await WaitUntilAsync(async () => (await GetSnapshotAsync(Node3)).Placement!.Current.Members.Length == 3, "the node has rejoined its cluster");

        Assert.Equal([Node1, Node2], (await GetSnapshotAsync(Node3)).AntiEntropy!.FilledFrom.AsEnumerable());
    }

    // Anti-entropy stays paused on the other two nodes, so the rebuild cannot complete until the test resumes it.
    private async Task WipeNode3AndBlockRebuildAsync(NodeHostOptions? options = null, NodeOptions? nodeOptions = null)
    {
        await StopAsync(Node3);
        _stores.Erase(Node3);
        await SendCommandAsync(Node1, new NodeCommand.PauseAntiEntropy(default));
        await SendCommandAsync(Node2, new NodeCommand.PauseAntiEntropy(default));
        await StartAsync(Node3, options, nodeOptions);
    }

    private Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command) => WithTimeout(_hosts[node].SendCommandAsync(command, CancellationToken.None));

    private Task<NodeSnapshot> GetSnapshotAsync(NodeId node) => WithTimeout(_hosts[node].LookAsync(it => it.Snapshot(), CancellationToken.None));

    private Task WaitForRebuildAsync(NodeId node) => WaitUntilAsync(async () => (await GetSnapshotAsync(node)).AntiEntropy!.FilledFrom.IsEmpty, $"{node} is rebuilt");

    private Task StartAsync(NodeId node, NodeHostOptions? options = null, NodeOptions? nodeOptions = null)
    {
        var host = _hosts[node] = CreateHost(_stores, nodeOptions ?? RebuildOptions, options ?? WithFounders(Node1, Node2, Node3), node);
        return WithTimeout(host.StartAsync(_network.Connect(host)));
    }

    private async Task StopAsync(NodeId node)
    {
        using var host = _hosts[node];
        _hosts.Remove(node);
        _network.Disconnect(node);
        await WithTimeout(host.StopAsync());
    }
}
