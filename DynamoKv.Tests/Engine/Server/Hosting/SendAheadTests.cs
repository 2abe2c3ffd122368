// Tests that a coordinator sends writes to replicas while its own commit is blocked or about to fail.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class SendAheadTests : IAsyncLifetime
{
    private readonly MemoryStoreFactory _stores = new();
    private readonly StoreFaultInjector _faults = new();
    private readonly InProcessNetwork _network = new();
    private readonly NodeHost[] _hosts;

    public SendAheadTests()
    {
        NodeId[] ids = [Node1, Node2, Node3];
        // Without anti-entropy, only a put can copy a row to the other nodes.
        var nodeOptions = FastOptions with { AntiEntropy = null };
        _hosts = [.. ids.Select(id => CreateHost(id == Node1 ? new FaultInjectingStoreFactory(_stores, _faults) : _stores, nodeOptions, WithFounders(ids), id))];
    }

    private NodeHost Coordinator => _hosts[0];

    public async ValueTask InitializeAsync()
    {
        foreach (var host in _hosts)
        {
            await WithTimeout(host.StartAsync(_network.Connect(host)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _faults.UnblockCommits();
        foreach (var host in _hosts)
        {
            await WithTimeout(host.StopAsync());
            host.Dispose();
        }

        _faults.Dispose();
        _stores.Dispose();
    }

    [Fact]
    public async Task Replicas_write_in_parallel_with_the_coordinator_commit()
    {
        var put = await StartBlockedPutAsync();
        Assert.Equal(2, _network.CountSentBy(Node1));
        await WaitForReplicaResponsesAsync();
        Assert.False(put.IsCompleted);

        _faults.UnblockCommits();

        Assert.IsType<ClientResponse.Written>(await WithTimeout(put));
        Assert.Equal(2, _network.CountSentBy(Node1));
    }

    [Fact]
    public async Task A_write_that_only_the_coordinator_lost_survives_the_next_write()
    {
        var put = await StartBlockedPutAsync();
        await WaitForReplicaResponsesAsync();
        _faults.FailCommits(() => new StoreFailedException("The disk failed."));
        _faults.UnblockCommits();
        var failure = await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(put));
        _faults.FailCommits(() => null);
        await WaitUntilAsync(() => Coordinator.Trouble is null, "the coordinator has recovered");

        var next = Assert.IsType<ClientResponse.Written>(await WithTimeout(Coordinator.PutAsync("cart", "bread")));
        await WithTimeout(Coordinator.PutAsync("cart", "butter", next.Context));

        Assert.Contains("outcome is unknown", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["butter", "milk"], (await Coordinator.GetValuesAsync("cart")).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_write_is_not_replicated_until_the_new_incarnation_is_committed()
    {
        _faults.CorruptKey = "cart"; // Reading a corrupt row starts a new incarnation.
        var put = await StartBlockedPutAsync();
        Assert.Equal(0, _network.CountSentBy(Node1));

        _faults.UnblockCommits();

        Assert.IsType<ClientResponse.Written>(await WithTimeout(put));
    }

    private async Task<Task<ClientResponse>> StartBlockedPutAsync()
    {
        _faults.BlockCommits();
        var put = Coordinator.PutAsync("cart", "milk");
        await _faults.WaitForBlockedCommitAsync();
        return put;
    }

    private Task WaitForReplicaResponsesAsync() =>
        WaitUntilAsync(() => _network.CountSentBy(Node2) > 0 && _network.CountSentBy(Node3) > 0, "both replicas have answered");
}
