// Tests how a new node joins a cluster.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class JoinTests : IAsyncLifetime
{
    private readonly MemoryStoreFactory _stores = new();
    private readonly InProcessNetwork _network = new();
    private readonly List<NodeHost> _hosts = [];
    private readonly Dictionary<string, IPeerRequestHandler> _joinHandlers = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts)
        {
            await WithTimeout(host.StopAsync());
            host.Dispose();
        }

        _stores.Dispose();
    }

    [Fact]
    public async Task New_node_joins_through_a_seed_and_receives_its_keys()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1));
        for (var number = 0; number < 50; number++)
        {
            Assert.IsType<ClientResponse.Written>(await WithTimeout(seed.PutAsync($"key-{number}", "1")));
        }

        var second = await StartAsync(Node2, NodeHostOptions.Default);
        Assert.IsType<ClientResponse.Refused>(await WithTimeout(second.GetAsync("key-1")));
        var joiner = new Joiner(second, CreateSeedClient(Node2), ["http://nobody", "http://node-1"], CreateJoinRequest(Node2), TimeProvider.System);
        await WithTimeout(joiner.RunAsync(CancellationToken.None));

        Assert.StartsWith("node-2 is a member", joiner.State, StringComparison.Ordinal);
        await WaitUntilAsync(async () => await GetMembersAsync(second) is ["node-1 Joined", "node-2 Joined"], "both are members");
        Assert.Equal(50, (await WithTimeout(second.LookAsync(node => node.Snapshot().Store.Keys, CancellationToken.None))));
    }

    [Fact]
    public async Task Repeated_join_request_is_idempotent()
    {
        await StartAsync(Node1, WithFounders(Node1));
        await StartAsync(Node2, NodeHostOptions.Default);
        Assert.Equal(JoinOutcome.Accepted, (await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2))).Outcome);
        var again = await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2));

        Assert.Equal(JoinOutcome.Accepted, again.Outcome);
        Assert.Contains("already a member", again.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Join_waits_while_another_membership_change_is_in_progress()
    {
        await StartAsync(Node1, WithFounders(Node1));
        await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2)); // This node never starts, so its join never completes.
        var third = await SendJoinRequestAsync(Node3, CreateJoinRequest(Node3));

        Assert.Equal((JoinOutcome.Wait, true), (third.Outcome, third.Sentence.Contains("waiting for node-2", StringComparison.Ordinal)));
    }

    [Slow]
    [Fact]
    public async Task Join_of_an_unreachable_node_can_be_canceled_without_data_loss()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1, Node3));
        var other = await StartAsync(Node3, WithFounders(Node1, Node3));
        for (var number = 0; number < 20; number++)
        {
            Assert.IsType<ClientResponse.Written>(await WithTimeout(seed.PutAsync($"key-{number}", "1")));
        }

        // A founder that is still rebuilding would wait for node-2 until an operator forgets it.
        await WaitUntilAsync(async () => !await IsRebuildingAsync(seed) && !await IsRebuildingAsync(other), "the founders are rebuilt");
        await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2));
        await WaitUntilAsync(async () => await GetAwaitedNodesAsync(seed) is ["node-2"], "the change waits only for node-2");

        await WithTimeout(seed.SendCommandAsync(new NodeCommand.StageLeave(default, Node2), CancellationToken.None));
        Assert.IsType<CommandAnswer.Done>(await WithTimeout(seed.SendCommandAsync(new NodeCommand.CommitPlan(default), CancellationToken.None)));

        await WaitUntilAsync(async () => await GetMembersAsync(other) is ["node-1 Joined", "node-3 Joined"], "node-2 is not a member");
        for (var number = 0; number < 20; number++)
        {
            Assert.Equal(["1"], await other.GetValuesAsync($"key-{number}"));
        }
    }

    [Fact]
    public async Task Rejects_removing_another_member_while_a_join_is_in_progress()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1, Node3));
        await StartAsync(Node3, WithFounders(Node1, Node3));
        await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2));
        await WithTimeout(seed.SendCommandAsync(new NodeCommand.StageLeave(default, Node3), CancellationToken.None));
        var response = await WithTimeout(seed.SendCommandAsync(new NodeCommand.CommitPlan(default), CancellationToken.None));

        Assert.IsType<CommandAnswer.Refused>(response);
    }

    [Fact]
    public async Task Join_request_does_not_commit_a_plan_staged_by_an_administrator()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1));
        await WithTimeout(seed.SendCommandAsync(new NodeCommand.StageJoin(default, Node3, "http://node-3", 8, null), CancellationToken.None));
        var response = await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2));

        Assert.Equal(JoinOutcome.Wait, response.Outcome);
        Assert.Equal(["node-1 Joined"], await GetMembersAsync(seed));
    }

    [Fact]
    public async Task Join_request_does_not_commit_a_change_staged_during_its_callback()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1));
        async Task<NodeId> StageDuringCallAsync(NodeId node, string address, CancellationToken cancellation)
        {
            await seed.SendCommandAsync(new NodeCommand.StageQuorum(default, new Quorum(1, 1, 1)), cancellation);
            return node;
        }

        using var desk = new JoinHandler(seed) { CallBack = StageDuringCallAsync };
        _joinHandlers["http://node-1"] = desk;

        Assert.Equal(JoinOutcome.Wait, (await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2))).Outcome);
        Assert.Equal(["node-1 Joined"], await GetMembersAsync(seed));
    }

    [Fact]
    public async Task Rejects_invalid_join_requests()
    {
        await StartAsync(Node1, WithFounders(Node1, Node2));
        var elsewhere = await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2) with { Address = "http://elsewhere" });
        Assert.Equal((JoinOutcome.Refused, true), (elsewhere.Outcome, elsewhere.Sentence.Contains("different node ID", StringComparison.Ordinal)));
        Assert.Equal(JoinOutcome.Refused, (await SendJoinRequestAsync(Node3, CreateJoinRequest(Node2))).Outcome);
        Assert.Equal(JoinOutcome.Refused, (await SendJoinRequestAsync(Node3, CreateJoinRequest(Node3) with { Tokens = 0 })).Outcome);
        var malformed = await _joinHandlers["http://node-1"].AnswerAsync(Node3, JoinRequest.Subject, "nonsense"u8.ToArray(), CancellationToken.None);
        Assert.Equal(JoinOutcome.Refused, JoinResponse.Decode(malformed.Span)!.Outcome);
    }

    [Fact]
    public async Task A_seed_that_is_not_yet_a_member_defers_join_requests()
    {
        await StartAsync(Node1, NodeHostOptions.Default);
        var response = await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2));
        Assert.Equal(JoinOutcome.Wait, response.Outcome);
        Assert.Contains("node-1 is not a member", response.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rejects_a_joining_node_that_cannot_be_reached_at_its_advertised_address()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1));
        Task<NodeId> CallAsync(NodeId node, string address, CancellationToken cancellation) =>
            address == "http://node-2" ? Task.FromResult(Node3) : Task.FromException<NodeId>(new SeedSilentException(address, "Connection refused."));
        using var desk = new JoinHandler(seed) { CallBack = CallAsync };
        _joinHandlers["http://node-1"] = desk;

        var unreachable = await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2) with { Address = "http://behind-a-firewall" });
        Assert.Equal(JoinOutcome.Refused, unreachable.Outcome);
        Assert.Matches("http://behind-a-firewall.*Connection refused.*node-to-node port", unreachable.Sentence);
        Assert.Contains("is node-3, not node-2", (await SendJoinRequestAsync(Node2, CreateJoinRequest(Node2))).Sentence, StringComparison.Ordinal);
        Assert.Equal(["node-1 Joined"], await GetMembersAsync(seed));
    }

    [Slow]
    [Fact]
    public async Task Removed_node_can_rejoin_with_an_empty_disk()
    {
        var seed = await StartAsync(Node1, WithFounders(Node1, Node2, Node3));
        var second = await StartAsync(Node2, WithFounders(Node1, Node2, Node3));
        await StartAsync(Node3, WithFounders(Node1, Node2, Node3));
        await WithTimeout(seed.SendCommandAsync(new NodeCommand.StageLeave(default, Node2), CancellationToken.None));
        await WithTimeout(seed.SendCommandAsync(new NodeCommand.CommitPlan(default), CancellationToken.None));
        await WaitUntilAsync(async () => await GetMembersAsync(seed) is ["node-1 Joined", "node-3 Joined"], "node-2 has left");
        await WithTimeout(second.StopAsync());

        using var empty = new MemoryStoreFactory();
        var again = CreateHost(empty, FastOptions with { Quorum = new Quorum(2, 1, 1) }, NodeHostOptions.Default, Node2);
        _hosts.Add(again);
        await WithTimeout(again.StartAsync(_network.Connect(again)));
        await WaitUntilAsync(async () => (await GetMembersAsync(again)).Length == 2, "node-2 has received the membership of its former cluster");
        await WithTimeout(new Joiner(again, CreateSeedClient(Node2), ["http://node-1"], CreateJoinRequest(Node2), TimeProvider.System).RunAsync(CancellationToken.None));
        await WaitUntilAsync(async () => await GetMembersAsync(seed) is ["node-1 Joined", "node-2 Joined", "node-3 Joined"], "node-2 is a member again");
    }

    private static JoinRequest CreateJoinRequest(NodeId node) => new(node.Value, $"http://{node}", 8);

    private async Task<NodeHost> StartAsync(NodeId id, NodeHostOptions options)
    {
        var host = CreateHost(_stores, FastOptions with { Quorum = new Quorum(2, 1, 1) }, options, id);
        _hosts.Add(host);
        _joinHandlers.Add($"http://{id}", new JoinHandler(host));
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        return host;
    }

    private InProcessSeedClient CreateSeedClient(NodeId caller) => new(caller, _joinHandlers);

    private async Task<JoinResponse> SendJoinRequestAsync(NodeId caller, JoinRequest request)
    {
        var response = await WithTimeout(CreateSeedClient(caller).AskAsync("http://node-1", JoinRequest.Subject, request.Encode(), CancellationToken.None));
        return JoinResponse.Decode(response.Span)!;
    }

    private static Task<bool> IsRebuildingAsync(NodeHost host) =>
        WithTimeout(host.LookAsync(node => node.Snapshot().IsRebuilding, CancellationToken.None));

    private static async Task<string[]> GetAwaitedNodesAsync(NodeHost host) =>
        [.. (await WithTimeout(host.LookAsync(node => node.Snapshot().Membership.WaitingFor, CancellationToken.None))).Select(node => node.Value)];

    private static async Task<string[]> GetMembersAsync(NodeHost host) =>
        [.. (await WithTimeout(host.LookAsync(node => node.Snapshot().Membership.Members, CancellationToken.None)))
            .Where(member => member.Record.Phase != MemberPhase.Removed)
            .Select(member => $"{member.Record.Id} {member.Record.Phase}")];
}
