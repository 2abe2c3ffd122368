// Tests graceful shutdown of a node that coordinates forwarded requests (three nodes, N = 2).
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Requests;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class ShutdownDrainTests : IAsyncDisposable
{
    private const string CartKey = "cart";

    private readonly MemoryStoreFactory _stores = new();
    private readonly List<NodeHost> _hosts = []; // The hosts are in the order of the key's preference list.

    private NodeHost FirstReplica => _hosts[0];

    private NodeHost SecondReplica => _hosts[1];

    private NodeHost EntryNode => _hosts[2];

    [Slow]
    [Fact]
    public async Task Forwards_requests_to_the_next_replica_after_a_shutdown_announcement()
    {
        await StartAsync(new InProcessNetwork { StoppingNodes = [] });
        Assert.Equal(FirstReplica.Id, (await WithTimeout(EntryNode.PutAsync(CartKey, "milk"))).Coordinator);

        await WithTimeout(FirstReplica.StopAsync());

        Assert.Equal(SecondReplica.Id, Assert.IsType<ClientResponse.Read>(await WithTimeout(EntryNode.GetAsync(CartKey))).Coordinator);
    }

    [Fact]
    public async Task Forwards_to_a_stopping_replica_if_no_other_replica_is_available()
    {
        await StartAsync(new InProcessNetwork { StoppingNodes = [Node1, Node2, Node3] });

        Assert.Equal(FirstReplica.Id, Assert.IsType<ClientResponse.Written>(await WithTimeout(EntryNode.PutAsync(CartKey, "milk"))).Coordinator);
    }

    [Fact]
    public async Task Node_completes_forwarded_requests_before_it_stops()
    {
        var acknowledged = new TaskCompletionSource<Message>(TaskCreationOptions.RunContinuationsAsynchronously);
        var network = new InProcessNetwork { Interceptor = message => message is Message.ReplicaPutAcknowledged && acknowledged.TrySetResult(message) };
        await StartAsync(network);
        var put = EntryNode.PutAsync(CartKey, "milk");
        var acknowledgement = await WithTimeout(acknowledged.Task);

        var stopped = FirstReplica.StopAsync();
        await WithTimeout(EntryNode.GetAsync(CartKey)); // After this round trip, the event loop has seen the stop request.
        FirstReplica.TryReceive(SecondReplica.Id, acknowledgement);

        Assert.IsType<ClientResponse.Written>(await WithTimeout(put));
        await WithTimeout(stopped);
    }

    [Theory]
    [InlineData(false, false, 0, null)]
    [InlineData(true, false, 249, 250)]
    [InlineData(true, false, 250, null)]
    [InlineData(true, true, 250, 5_000)]
    [InlineData(true, true, 5_000, null)]
    public void Shutdown_waits_for_pending_work_until_the_deadline(bool isAnnounced, bool isBusy, int milliseconds, int? nextCheckAt)
    {
        var drain = new ShutdownDrain(TimeSpan.Zero, TimeSpan.FromSeconds(5), isAnnounced);

        var isOver = drain.IsComplete(TimeSpan.FromMilliseconds(milliseconds), oldestInput: null, isBusy);

        Assert.Equal(nextCheckAt, isOver ? null : (int)drain.NextCheckAt.TotalMilliseconds);
    }

    [Theory]
    [InlineData(249, false)]
    [InlineData(250, true)]
    public void Shutdown_waits_for_requests_sent_before_peers_were_notified(int arrivedAt, bool isOver) => Assert.Equal(
        isOver,
        new ShutdownDrain(TimeSpan.Zero, TimeSpan.FromSeconds(5), isAnnounced: true).IsComplete(TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(arrivedAt), isBusy: false));

    public async ValueTask DisposeAsync()
    {
        await WithTimeout(Task.WhenAll(_hosts.Select(host => host.StopAsync())));
        _hosts.ForEach(host => host.Dispose());
        _stores.Dispose();
    }

    private async Task StartAsync(InProcessNetwork network)
    {
        var options = WithFounders(Node1, Node2, Node3) with { StopWithin = FastOptions.RequestTimeout };
        var ring = HashRing.Build(options.Founders.Select(founder => founder.Member), new RingOptions());
        var nodeOptions = FastOptions with
        {
            Quorum = new Quorum(2, 1, 2),
            Handoff = null,
            Coordinator = CoordinatorChoice.FirstReachable, // Forward gets too.
        };
        _hosts.AddRange(ring.PreferenceListOf(Key.Of(CartKey), 3).Select(id => CreateHost(_stores, nodeOptions, options, id)));
        await WithTimeout(Task.WhenAll(_hosts.Select(host => host.StartAsync(network.Connect(host)))));
    }
}
