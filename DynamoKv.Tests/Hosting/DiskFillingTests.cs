using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Transfers;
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
        await EmptyThreeUnfilledAsync();

        await UntilAsync(async () => await OrderAsync(Three, new NodeCommand.Compare(default, One)) is CommandAnswer.Compared, "the two are compared");

        Assert.Equal([One, Two], (await SaidByAsync(Three)).AntiEntropy!.FilledFrom.AsEnumerable());
    }

    [Fact]
    public async Task A_newcomer_takes_its_share_of_a_member_only_when_that_is_filled()
    {
        var four = new NodeId("node-4");
        await EmptyThreeUnfilledAsync();
        await StartAsync(four, Founded());
        await OrderAsync(One, new NodeCommand.StageJoin(default, four, "http://node-4", 8, null));
        await OrderAsync(One, new NodeCommand.CommitPlan(default));
        await UntilAsync(
            async () => (await SaidByAsync(four)).Transfers.Transfers.Any(transfer => transfer is { State: TransferState.Paused } && transfer.Source == Three),
            "the newcomer is told to wait");

        await OrderAsync(One, new NodeCommand.ResumeAntiEntropy(default));
        await OrderAsync(Two, new NodeCommand.ResumeAntiEntropy(default));
        await UntilAsync(async () => (await SaidByAsync(four)).Placement is { Next: null }, "it has joined");

        var ring = (await SaidByAsync(four)).Placement!.Current;
        var own = Enumerable.Range(0, Keys).Count(number => ring.PreferenceListOf(Key.Of($"key-{number}"), 3).Contains(four));
        Assert.Equal(own, (await SaidByAsync(four)).Store.Keys);
    }

    [Fact]
    public async Task A_member_that_is_lost_for_good_holds_the_filling_up_only_until_it_is_forgotten()
    {
        await StopAsync(One);
        await StopAsync(Three);
        _stores.Erase(Three);
        await StartAsync(Three);

        await UntilAsync(async () => await OrderAsync(Two, new NodeCommand.ForgetMember(default, One, null)) is not CommandAnswer.Refused, "it is forgotten");

        await UntilAsync(async () => (await SaidByAsync(Three)).Placement is { Next: null, Current.Members.Length: 2 }, "the change has ended");
        await FilledAsync(Three);
        Assert.Equal(Keys, (await SaidByAsync(Three)).Store.Keys);
    }

    [Fact]
    public async Task A_member_that_was_started_as_if_alone_is_filled_when_its_cluster_finds_it()
    {
        _network.Catches = _ => true;
        await EmptyThreeUnfilledAsync(Founded(Three), Behaviour with { AntiEntropy = new AntiEntropyOptions { Every = TimeSpan.FromMilliseconds(5) } });
        await UntilAsync(() => _hosts[Three].Figures.Inputs > 20, "it has had its turns alone");

        _network.Catches = null;
        await UntilAsync(async () => (await SaidByAsync(Three)).Placement!.Current.Members.Length == 3, "the others have found it");

        Assert.Equal([One, Two], (await SaidByAsync(Three)).AntiEntropy!.FilledFrom.AsEnumerable());
    }

    // The others take part in no comparison until they are told to.
    private async Task EmptyThreeUnfilledAsync(NodeHostOptions? options = null, NodeOptions? behaviour = null)
    {
        await StopAsync(Three);
        _stores.Erase(Three);
        await OrderAsync(One, new NodeCommand.PauseAntiEntropy(default));
        await OrderAsync(Two, new NodeCommand.PauseAntiEntropy(default));
        await StartAsync(Three, options, behaviour);
    }

    private Task<CommandAnswer> OrderAsync(NodeId node, NodeCommand command) => Soon(_hosts[node].SendCommandAsync(command, CancellationToken.None));

    private Task<NodeSnapshot> SaidByAsync(NodeId node) => Soon(_hosts[node].LookAsync(it => it.Snapshot(), CancellationToken.None));

    private Task FilledAsync(NodeId node) => UntilAsync(async () => (await SaidByAsync(node)).AntiEntropy!.FilledFrom.IsEmpty, $"{node} is filled");

    private Task StartAsync(NodeId node, NodeHostOptions? options = null, NodeOptions? behaviour = null)
    {
        var host = _hosts[node] = Host(_stores, behaviour ?? Behaviour, options ?? Founded(One, Two, Three), node);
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
