using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

/// <summary>A member on an empty disk fetches its keys at once, and says so until it has all of them.</summary>
public sealed class DiskFillingTests : IAsyncLifetime
{
    private const int Keys = 300;

    // No comparison comes by its usual turn.
    private static readonly NodeOptions Behaviour = Quick with { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromDays(20) } };

    private readonly MemoryStoreFactory _stores = new();
    private readonly InProcessNetwork _network = new();
    private readonly Dictionary<NodeId, NodeHost> _hosts = [];

    public async ValueTask InitializeAsync()
    {
        await StartAsync(One);
        await StartAsync(Two);
        await StartAsync(Three);
        await Task.WhenAll(FilledAsync(One), FilledAsync(Two), FilledAsync(Three));
        await Soon(Task.WhenAll(Enumerable.Range(0, Keys).Select(number => _hosts[One].PutAsync($"key-{number}", "milk"))));
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Keys.ToList().Select(StopAsync));
        _stores.Dispose();
    }

    [Fact]
    public async Task All_disks_can_be_emptied_in_turn_by_whoever_waits_until_each_is_filled()
    {
        foreach (var node in (NodeId[])[One, Two, Three])
        {
            await StopAsync(node);
            _stores.Erase(node);
            await StartAsync(node);
            await FilledAsync(node);
            Assert.Equal(Keys, (await SaidByAsync(node)).Store.Keys);
        }
    }

    [Fact]
    public async Task A_silent_peer_is_waited_for_in_later_lives_too_and_a_filled_disk_is_not_filled_again()
    {
        await Task.WhenAll(StopAsync(One), StopAsync(Three));
        _stores.Erase(Three);
        await StartAsync(Three);
        await UntilAsync(async () => (await SaidByAsync(Three)).AntiEntropy!.FilledFrom is [var only] && only == One, "only the silent one is waited for");

        await StopAsync(Three);
        await StartAsync(Three);
        Assert.Contains(One, (await SaidByAsync(Three)).AntiEntropy!.FilledFrom);

        await StartAsync(One);
        await FilledAsync(Three);
        await Task.WhenAll(StopAsync(One), StopAsync(Three));
        await StartAsync(Three);
        Assert.Empty((await SaidByAsync(Three)).AntiEntropy!.FilledFrom);
    }

    [Fact]
    public async Task A_comparison_that_changes_nothing_fills_nothing()
    {
        await StopAsync(Three);
        _stores.Erase(Three);
        await Task.WhenAll(new[] { One, Two }.Select(node => _hosts[node].SendCommandAsync(new NodeCommand.PauseAntiEntropy(default), CancellationToken.None)));
        await StartAsync(Three);

        await UntilAsync(
            async () => await _hosts[Three].SendCommandAsync(new NodeCommand.Compare(default, One), CancellationToken.None) is CommandAnswer.Compared, "the two are compared");

        Assert.Equal([One, Two], (await SaidByAsync(Three)).AntiEntropy!.FilledFrom.AsEnumerable());
    }

    private Task<NodeSnapshot> SaidByAsync(NodeId node) => Soon(_hosts[node].LookAsync(it => it.Snapshot(), CancellationToken.None));

    private Task FilledAsync(NodeId node) => UntilAsync(async () => (await SaidByAsync(node)).AntiEntropy!.FilledFrom.IsEmpty, $"{node} is filled");

    private Task StartAsync(NodeId node)
    {
        var host = _hosts[node] = Host(_stores, Behaviour, Founded(One, Two, Three), node);
        return Soon(host.StartAsync(_network.Join(host)));
    }

    private async Task StopAsync(NodeId node)
    {
        using var host = _hosts[node];
        _hosts.Remove(node);
        _network.Cut(node);
        await Soon(host.StopAsync());
    }
}
