// Three hosts with two copies of each key; the one to which requests are forwarded is told to stop.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

public sealed class NodeDrainTests : IAsyncDisposable
{
    private const string Cart = "cart";

    private readonly MemoryStoreFactory _disks = new();
    private readonly List<NodeHost> _hosts = []; // in the key's order of preference

    private NodeHost First => _hosts[0];

    private NodeHost Second => _hosts[1];

    private NodeHost Entry => _hosts[2];

    [Fact]
    public async Task Requests_go_to_the_next_replica_without_one_that_fails_first()
    {
        await StartAsync(new InProcessNetwork { Stopping = [] });
        Assert.Equal(First.Id, (await Soon(Entry.PutAsync(Cart, "milk"))).Coordinator);

        await Soon(First.StopAsync());

        Assert.Equal(Second.Id, Assert.IsType<ClientResponse.Read>(await Soon(Entry.GetAsync(Cart))).Coordinator);
    }

    [Fact]
    public async Task A_replica_that_seems_away_is_tried_where_there_is_no_other()
    {
        await StartAsync(new InProcessNetwork { Stopping = [One, Two, Three] });

        Assert.Equal(First.Id, Assert.IsType<ClientResponse.Written>(await Soon(Entry.PutAsync(Cart, "milk"))).Coordinator);
    }

    [Fact]
    public async Task What_was_forwarded_to_a_node_is_answered_before_it_stops()
    {
        var acknowledged = new TaskCompletionSource<Message>(TaskCreationOptions.RunContinuationsAsynchronously);
        var network = new InProcessNetwork { Catches = message => message is Message.ReplicaPutAcknowledged && acknowledged.TrySetResult(message) };
        await StartAsync(network);
        var put = Entry.PutAsync(Cart, "milk");
        var acknowledgement = await Soon(acknowledged.Task);

        var stopped = First.StopAsync();
        await Soon(Entry.GetAsync(Cart)); // its loop has seen the stop since
        First.TryReceive(Second.Id, acknowledgement);

        Assert.IsType<ClientResponse.Written>(await Soon(put));
        await Soon(stopped);
    }

    [Theory]
    [InlineData(false, false, 0, null)]
    [InlineData(true, false, 249, 250)]
    [InlineData(true, false, 250, null)]
    [InlineData(true, true, 250, 5_000)]
    [InlineData(true, true, 5_000, null)]
    public void A_node_waits_until_its_peers_know_and_its_work_is_done_but_not_for_ever(bool isAnnounced, bool isBusy, int milliseconds, int? looksAgainAt)
    {
        var drain = new NodeDrain(TimeSpan.Zero, TimeSpan.FromSeconds(5), isAnnounced);

        var isOver = drain.IsOver(TimeSpan.FromMilliseconds(milliseconds), oldestInput: null, isBusy);

        Assert.Equal(looksAgainAt, isOver ? null : (int)drain.NextLook.TotalMilliseconds);
    }

    [Theory]
    [InlineData(249, false)]
    [InlineData(250, true)]
    public void A_node_that_lags_takes_in_what_came_before_its_peers_knew(int cameAt, bool isOver) => Assert.Equal(
        isOver,
        new NodeDrain(TimeSpan.Zero, TimeSpan.FromSeconds(5), isAnnounced: true).IsOver(TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(cameAt), isBusy: false));

    public async ValueTask DisposeAsync()
    {
        await Soon(Task.WhenAll(_hosts.Select(host => host.StopAsync())));
        _hosts.ForEach(host => host.Dispose());
        _disks.Dispose();
    }

    private async Task StartAsync(InProcessNetwork network)
    {
        var options = Founded(One, Two, Three) with { StopWithin = Quick.RequestTimeout };
        var ring = HashRing.Build(options.Founders.Select(founder => founder.Member), new RingOptions());
        var behaviour = Quick with { Quorum = new Quorum(2, 1, 2), Handoff = null };
        _hosts.AddRange(ring.PreferenceListOf(Key.Of(Cart), 3).Select(id => Host(_disks, behaviour, options, id)));
        await Soon(Task.WhenAll(_hosts.Select(host => host.StartAsync(network.Join(host)))));
    }
}
