// Tests that a node runs on its own thread, and that the thread wakes when it has work to do.
using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class NodeThreadTests
{
    // The request timeout expires before any other timer is due.
    private static readonly NodeOptions TwoReplicaOptions = new()
    {
        Quorum = new Quorum(2, 2, 2),
        Gossip = new GossipOptions { Every = TimeSpan.FromMinutes(1) },
        RequestTimeout = TimeSpan.FromMilliseconds(2),
    };

    private readonly InProcessNetwork _network = new();
    private readonly ManualTimeProvider _time = new(); // Time is frozen, so no timer wakes the node's thread.

    [Fact]
    public async Task Node_commits_on_its_own_thread()
    {
        using var faults = new StoreFaultInjector();
        using var stores = new FaultInjectingStoreFactory(new MemoryStoreFactory(), faults);
        using var host = CreateHost(stores, options: WithFounders(Node1), time: _time);
        var thread = await StartAndWaitUntilAsleepAsync(host);
        faults.FailCommits(() => Thread.CurrentThread == thread ? null : new StoreFailedException("Wrong thread."));

        Assert.IsType<ClientResponse.Written>(await WithTimeout(host.PutAsync("cart", "milk")));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task A_sleeping_node_wakes_when_a_request_times_out()
    {
        using var stores = new MemoryStoreFactory();
        using var host = CreateHost(stores, TwoReplicaOptions, WithFounders(Node1, Node2), time: _time);
        var (put, _) = await StartUnacknowledgedPutAsync(host);

        _time.Advance(TwoReplicaOptions.RequestTimeout);

        Assert.IsType<ClientResponse.TimedOut>(await WithTimeout(put));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public async Task A_stopping_node_stops_as_soon_as_its_last_request_completes()
    {
        using var stores = new MemoryStoreFactory();
        var options = WithFounders(Node1, Node2) with { StopWithin = TimeSpan.FromMilliseconds(1) };
        using var host = CreateHost(stores, TwoReplicaOptions, options, time: _time);
        var (put, operation) = await StartUnacknowledgedPutAsync(host);
        var stopped = host.StopAsync();
        await WaitUntilAsleepAsync(host, options.StopWithin);

        host.TryReceive(Node2, new Message.ReplicaPutAcknowledged(operation));

        Assert.IsType<ClientResponse.Written>(await WithTimeout(put));
        await WithTimeout(stopped);
    }

    private async Task<(Task<ClientResponse>, OperationId)> StartUnacknowledgedPutAsync(NodeHost host)
    {
        var sent = new TaskCompletionSource<OperationId>(TaskCreationOptions.RunContinuationsAsynchronously);
        _network.Interceptor = message => message is Message.ReplicaPut copy && sent.TrySetResult(copy.Operation);
        await StartAndWaitUntilAsleepAsync(host);
        var put = host.PutAsync("cart", "milk");
        var operation = await WithTimeout(sent.Task);
        await WaitUntilAsleepAsync(host, TwoReplicaOptions.RequestTimeout);
        return (put, operation);
    }

    private async Task<Thread> StartAndWaitUntilAsleepAsync(NodeHost host)
    {
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        var thread = await WithTimeout(host.LookAsync(_ => Thread.CurrentThread, CancellationToken.None));
        await WaitUntilAsleepAsync(host, TimeSpan.MaxValue);
        return thread;
    }

    private Task WaitUntilAsleepAsync(NodeHost host, TimeSpan maxTimerDelay) =>
        WaitUntilAsync(
            () => _time.TimeUntilNextTimer <= maxTimerDelay && host.IsAsleep,
            "the node's thread is asleep with its timer set");
}
