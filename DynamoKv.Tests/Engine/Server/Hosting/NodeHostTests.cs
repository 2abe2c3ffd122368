// Tests the responses, commits and limits of a single node host.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Background;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class NodeHostTests : IAsyncLifetime
{
    private static readonly NodeOptions TwoReplicaOptions = ShortTimeoutOptions with { Quorum = new(2, 2, 2), Handoff = null };

    private readonly MemoryStoreFactory _stores = new();
    private readonly StoreFaultInjector _faults = new();
    private readonly InProcessNetwork _network = new();
    private NodeHost _host = null!;

    public async ValueTask InitializeAsync() => await StartAsync(WithFounders(Node1));

    public async ValueTask DisposeAsync()
    {
        _faults.UnblockCommits();
        _faults.FailCommits(() => null);
        await WithTimeout(_host.StopAsync());
        _host.Dispose();
        _faults.Dispose();
        _stores.Dispose();
    }

    [Fact]
    public async Task First_node_creates_a_single_node_cluster_and_serves_requests()
    {
        Assert.Null(_host.Trouble);
        Assert.IsType<ClientResponse.Written>(await WithTimeout(_host.PutAsync("cart", "milk")));
        Assert.Equal(["milk"], await _host.GetValuesAsync("cart"));
        Assert.True(await WithTimeout(_host.LookAsync(node => node.Snapshot().IsMember, CancellationToken.None)));
    }

    [Fact]
    public async Task Hosted_node_has_exactly_the_settings_of_the_production_profile()
    {
        var scope = await WithTimeout(_host.LookAsync(node => node.Scope, CancellationToken.None));

        Assert.Equal(ProtocolProfile.Production, scope.Environment.Profile);
        Assert.Equal(ScanThrottle.Production, scope.ScanThrottle);
    }

    [Fact]
    public async Task Node_acknowledges_a_write_only_after_the_commit()
    {
        // The other nodes never respond.
        await StartAsync(WithFounders(Node1, Node2, Node3), FastOptions with { Quorum = new Quorum(3, 1, 1) });
        _faults.BlockCommits();
        var put = _host.PutAsync("cart", "milk");
        await _faults.WaitForBlockedCommitAsync();
        Assert.False(put.IsCompleted);
        _faults.UnblockCommits();
        var written = Assert.IsType<ClientResponse.Written>(await WithTimeout(put));

        var acknowledged = 0;
        _network.Interceptor = message => message is Message.ReplicaPutAcknowledged && Interlocked.Increment(ref acknowledged) > 0;
        var epoch = await WithTimeout(_host.LookAsync(node => node.Scope.RingEpoch, CancellationToken.None));
        _faults.BlockCommits();
        _host.TryReceive(Node2, new Message.ReplicaPut(new OperationId(Node2, 1), Key.Of("shelf"), written.Versions, epoch));
        await _faults.WaitForBlockedCommitAsync();
        Assert.Equal(0, acknowledged);
        _faults.UnblockCommits();
        await WaitUntilAsync(() => acknowledged == 1, "the replica write is acknowledged");
    }

    [Fact]
    public async Task Completed_request_succeeds_even_if_a_later_write_in_the_batch_fails()
    {
        await StartAsync(WithFounders(Node1, Node2, Node3), FastOptions with { RequestTimeout = TimeSpan.FromSeconds(30) });
        _faults.BlockCommits();
        var operation = default(OperationId);
        var first = _host.SubmitAsync(
            id => new ClientRequest.Put(operation = id, Key.Of("a"), RequestOptions.None, WriteContent.None, null, false),
            CancellationToken.None);
        await _faults.WaitForBlockedCommitAsync();
        _faults.UnwritableKey = "b";
        _host.TryReceive(Node2, new Message.ReplicaPutAcknowledged(operation));
        var later = _host.PutAsync("b", "1");
        _faults.UnblockCommits();

        Assert.IsType<ClientResponse.Written>(await WithTimeout(first));
        await Assert.ThrowsAsync<NodeStoppedException>(() => WithTimeout(later));
    }

    [Fact]
    public async Task Requests_queued_during_a_commit_share_the_next_commit()
    {
        await StartAsync(WithFounders(Node1), time: new ManualTimeProvider()); // Each timer would add a batch.
        _faults.BlockCommits();
        var first = _host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        var others = Enumerable.Range(0, 200).Select(number => _host.PutAsync($"key-{number}", "1")).ToArray();
        var batches = _host.Figures.Batches;
        _faults.UnblockCommits();
        await WithTimeout(Task.WhenAll([first, .. others]));

        Assert.All(others, put => Assert.IsType<ClientResponse.Written>(put.Result));
        Assert.Equal(2, _host.Figures.Batches - batches);
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxWaitingRequests")]
    [Limit("DynamoKv:Limits:MaxWaitingMessages")]
    public async Task Full_queue_rejects_requests_immediately_and_drops_messages()
    {
        await StartAsync(WithFounders(Node1) with { MaxWaitingRequests = 3, MaxWaitingMessages = 2 });
        _faults.BlockCommits();
        var first = _host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        Task<ClientResponse>[] waiting = [_host.PutAsync("a", "1"), _host.PutAsync("b", "1"), _host.PutAsync("c", "1")];
        var error = await Assert.ThrowsAsync<NodeBusyException>(() => _host.PutAsync("d", "1"));

        Assert.Matches(" 3 queued requests.*Try again", error.Message);
        Assert.Equal([true, true, false], Enumerable.Range(0, 3).Select(_ => _host.TryReceive(Node2, new Message.Ping())));
        Assert.Equal((1L, 1L), (_host.Figures.RefusedRequests, _host.Figures.DroppedMessages));

        _faults.UnblockCommits();
        await WithTimeout(Task.WhenAll([first, .. waiting]));
        Assert.IsType<ClientResponse.Written>(await WithTimeout(_host.PutAsync("d", "1")));
    }

    [Fact]
    public async Task Messages_in_one_frame_are_accepted_or_dropped_together()
    {
        await StartAsync(WithFounders(Node1) with { MaxWaitingMessages = 5 });
        _faults.BlockCommits();
        var first = _host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        FakeMessageFrame three = new(3), tooMany = new(3), two = new(2);

        Assert.Equal([0, 3, 0], new[] { three, tooMany, two }.Select(messages => _host.Receive(Node2, messages)));
        Assert.Equal((5, 3L), (_host.Figures.WaitingInputs, _host.Figures.DroppedMessages));

        _faults.UnblockCommits();
        await WithTimeout(first);
        await WithTimeout(_host.PutAsync("second", "1")); // This put is queued behind the messages.
        Assert.Equal([true, false, true], new[] { three, tooMany, two }.Select(messages => messages.IsRead));
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxOpenRequests")]
    public async Task Rejects_requests_above_the_in_flight_limit()
    {
        var time = new ManualTimeProvider();
        await StartAsync(WithFounders(Node1, Node2) with { MaxOpenRequests = 2 }, TwoReplicaOptions, time);
        // The other node never responds.
        Task<ClientResponse>[] open = [_host.PutAsync("a", "1"), _host.PutAsync("b", "1")];
        await Assert.ThrowsAsync<NodeBusyException>(() => _host.PutAsync("c", "1"));

        var responses = await time.AdvanceUntilCompletedAsync(Task.WhenAll(open));
        Assert.All(responses, response => Assert.IsNotType<ClientResponse.Written>(response));
        Assert.Equal(0, _host.Figures.OpenRequests);
    }

    [Fact]
    public async Task Timers_fire_when_the_maximum_batch_size_is_one()
    {
        var time = new ManualTimeProvider();
        await StartAsync(WithFounders(Node1, Node2) with { MaxBatch = 1 }, TwoReplicaOptions, time);
        var put = _host.PutAsync("a", "1"); // The other node never responds.
        await WithTimeout(_host.LookAsync(node => node.Snapshot().Self, CancellationToken.None)); // The put has started.

        Assert.IsType<ClientResponse.TimedOut>(await time.AdvanceUntilCompletedAsync(put));
    }

    [Fact]
    public async Task Canceled_request_fails_immediately()
    {
        using var cancellation = new CancellationTokenSource();
        _faults.BlockCommits();
        var first = _host.PutAsync("first", "1");
        await _faults.WaitForBlockedCommitAsync();
        var second = _host.SubmitAsync(new ClientRequest.Get(default, Key.Of("cart"), RequestOptions.None), cancellation.Token);
        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
        _faults.UnblockCommits();
        await WithTimeout(first);
        await WaitUntilAsync(() => _host.Figures.OpenRequests == 0, "both request slots are released");
    }

    [Fact]
    public async Task Request_factory_receives_the_operation_ID_used_in_the_response()
    {
        var assignedId = default(OperationId);
        var response =
            await WithTimeout(
                _host.SubmitAsync(
                    operation => new ClientRequest.Get(assignedId = operation, Key.Of("cart"), RequestOptions.None),
                    CancellationToken.None));

        Assert.Equal(Node1, assignedId.Entry);
        Assert.Equal(assignedId, response.Operation);
    }

    [Fact]
    public async Task Exception_in_a_caller_callback_fails_the_call_but_not_the_node()
    {
        await Assert.ThrowsAsync<FormatException>(() => WithTimeout(_host.SubmitAsync(_ => throw new FormatException("no"), CancellationToken.None)));
        await Assert.ThrowsAsync<FormatException>(() => WithTimeout(_host.LookAsync<int>(_ => throw new FormatException("no"), CancellationToken.None)));

        Assert.IsType<ClientResponse.Written>(await WithTimeout(_host.PutAsync("cart", "milk")));
        Assert.Equal(1, _host.Figures.Lives);
    }

    [Fact]
    public async Task Host_responds_to_an_administrative_command()
    {
        var response = await WithTimeout(_host.SendCommandAsync(new NodeCommand.ShowPlan(default), CancellationToken.None));
        Assert.Matches($"^No changes.*{Node1}", Assert.IsType<CommandAnswer.PlanShown>(response).Message);
    }

    [Fact]
    public async Task A_failing_event_listener_does_not_affect_the_node()
    {
        var received = new List<TraceEvent>();
        using var failing = _host.Listen(_ => throw new FormatException("no"));
        using (_host.Listen(step => received.Add(step.What)))
        {
            await WithTimeout(_host.PutAsync("cart", "milk"));
        }

        await WithTimeout(_host.PutAsync("cart", "bread"));
        Assert.Single(received.OfType<TraceEvent.ClientAnswered>());
        Assert.Null(_host.Trouble);
    }

    [Fact]
    public async Task Stopping_the_host_persists_its_writes()
    {
        await WithTimeout(_host.PutAsync("cart", "milk"));
        await WithTimeout(_host.StopAsync());

        Assert.Contains("shutting down", (await Assert.ThrowsAsync<NodeBusyException>(() => _host.PutAsync("cart", "bread"))).Message, StringComparison.Ordinal);
        Assert.StartsWith($"{Node1} has stopped", _host.Trouble, StringComparison.Ordinal);
        using var store = _stores.Open(Node1);
        Assert.Equal(1, store.Statistics.Keys);
    }

    // Replaces the current host with a new host that has an empty store.
    private async Task StartAsync(NodeHostOptions options, NodeOptions? nodeOptions = null, TimeProvider? time = null)
    {
        if (_host is not null)
        {
            await WithTimeout(_host.StopAsync());
            _host.Dispose();
            _stores.Erase(Node1);
        }

        _host = CreateHost(new FaultInjectingStoreFactory(_stores, _faults), nodeOptions ?? SingleNodeOptions, options, time: time);
        await WithTimeout(_host.StartAsync(_network.Connect(_host)));
    }
}
