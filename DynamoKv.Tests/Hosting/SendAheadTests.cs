// Three hosts, and the disk of the first is held or fails: what the others get meanwhile.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

public sealed class SendAheadTests : IAsyncLifetime
{
    private readonly MemoryStoreFactory _disks = new();
    private readonly DiskLever _lever = new();
    private readonly InProcessNetwork _network = new();
    private readonly NodeHost[] _hosts;

    public SendAheadTests()
    {
        NodeId[] ids = [One, Two, Three];
        var behaviour = Quick with { AntiEntropy = null }; // nothing but a put brings a row to the others
        _hosts = [.. ids.Select(id => Host(id == One ? new WatchedStores(_disks, _lever) : _disks, behaviour, Founded(ids), id))];
    }

    private NodeHost Coordinator => _hosts[0];

    public async ValueTask InitializeAsync()
    {
        foreach (var host in _hosts)
        {
            await Soon(host.StartAsync(_network.Join(host)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _lever.Release();
        foreach (var host in _hosts)
        {
            await Soon(host.StopAsync());
            host.Dispose();
        }

        _lever.Dispose();
        _disks.Dispose();
    }

    [Fact]
    public async Task Replicas_store_while_the_coordinator_syncs_and_the_client_waits_for_both()
    {
        var put = await HeldPutAsync();
        Assert.Equal(2, _network.SentBy(One));
        await UntilReplicasAnswerAsync();
        Assert.False(put.IsCompleted);

        _lever.Release();

        Assert.IsType<ClientResponse.Written>(await Soon(put));
        Assert.Equal(2, _network.SentBy(One));
    }

    [Fact]
    public async Task A_write_that_only_its_coordinator_lost_is_not_swallowed_by_the_next()
    {
        var put = await HeldPutAsync();
        await UntilReplicasAnswerAsync();
        _lever.FailWith(() => new StoreFailedException("The disk failed."));
        _lever.Release();
        var failure = await Assert.ThrowsAsync<NodeStoppedException>(() => Soon(put));
        _lever.FailWith(() => null);
        await UntilAsync(() => Coordinator.Trouble is null, "it lives again");

        var next = Assert.IsType<ClientResponse.Written>(await Soon(Coordinator.PutAsync("cart", "bread")));
        await Soon(Coordinator.PutAsync("cart", "butter", next.Context));

        Assert.Contains("outcome is unknown", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["butter", "milk"], (await Coordinator.ValuesAsync("cart")).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_write_of_an_incarnation_that_is_not_on_disk_yet_waits_for_the_commit()
    {
        _lever.DamagedKey = "cart"; // whoever meets a damaged row takes a new one
        var put = await HeldPutAsync();
        Assert.Equal(0, _network.SentBy(One));

        _lever.Release();

        Assert.IsType<ClientResponse.Written>(await Soon(put));
    }

    private async Task<Task<ClientResponse>> HeldPutAsync()
    {
        _lever.Hold();
        var put = Coordinator.PutAsync("cart", "milk");
        await _lever.ArrivedAsync();
        return put;
    }

    private Task UntilReplicasAnswerAsync() =>
        UntilAsync(() => _network.SentBy(Two) > 0 && _network.SentBy(Three) > 0, "both replicas have answered");
}
