// Tests that N, R and W are cluster-wide settings that override a node's own configuration.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Gossiping;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

public sealed class ClusterQuorumSettingsTests : IAsyncLifetime
{
    private static readonly NodeOptions SingleReplicaOptions = FastOptions with { Quorum = new Quorum(1, 1, 1) };

    private readonly MemoryStoreFactory _stores = new();
    private readonly InProcessNetwork _network = new();
    private readonly Dictionary<NodeId, NodeHost> _hosts = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts.Values)
        {
            await StopAsync(host);
        }

        _stores.Dispose();
    }

    [Fact]
    public async Task Restarting_a_member_with_a_lower_N_does_not_change_the_cluster_quorum()
    {
        foreach (var id in new[] { Node1, Node2, Node3 })
        {
            await StartAsync(id, FastOptions, WithFounders(Node1, Node2, Node3));
        }

        for (var number = 0; number < 30; number++)
        {
            Assert.IsType<ClientResponse.Written>(await WithTimeout(_hosts[Node1].PutAsync($"key-{number}", "x")));
        }

        await WaitUntilAsync(async () => await CountKeysAsync(Node3) == 30, "every member has a copy of each key");

        await StopAsync(_hosts[Node3]);
        var restarted = await StartAsync(Node3, SingleReplicaOptions, WithFounders(Node3));
        var written = Assert.IsType<ClientResponse.Written>(await WithTimeout(restarted.PutAsync("new", "x")));

        Assert.Equal((3, 2), (written.Replicas.Asked.Length, written.Replicas.Required));
        Assert.Equal(Quorum.Default, restarted.Options.Quorum);
        Assert.Equal(["x"], await _hosts[Node2].GetValuesAsync("new"));
        Assert.Equal(31, await CountKeysAsync(Node3));
    }

    [Fact]
    public async Task Joining_node_adopts_the_quorum_settings_of_the_cluster()
    {
        var first = await StartAsync(Node1, FastOptions, WithFounders(Node1));
        var second = await StartAsync(Node2, SingleReplicaOptions, NodeHostOptions.Default);
        Assert.Equal(1, second.Options.Quorum.N);
        await WithTimeout(first.SendCommandAsync(new NodeCommand.StageJoin(default, Node2, "http://node-2", 8, null), CancellationToken.None));
        await WithTimeout(first.SendCommandAsync(new NodeCommand.CommitPlan(default), CancellationToken.None));

        await WaitUntilAsync(() => second.Options.Quorum == Quorum.Default, "the new node has the cluster's quorum settings");
        await WaitUntilAsync(
            async () =>
                (await GetMembershipAsync(
                    Node2)).Members is [{ Record.Phase: MemberPhase.Joined }, { Record.Phase: MemberPhase.Joined }],
            "both are members");
        Assert.Equal(2, Assert.IsType<ClientResponse.Written>(await WithTimeout(second.PutAsync("cart", "milk"))).Replicas.Required);
    }

    [Fact]
    public async Task Database_without_quorum_settings_adopts_the_configured_values_only_once()
    {
        using (var disk = _stores.Open(Node1))
        {
            disk.WriteMetadata("membership", MembershipFormat.Encode([MemberRecord.Founder(new Engine.Ring.RingMember(Node1, 8))]));
            disk.Commit();
        }

        var first = await StartAsync(Node1, FastOptions with { Quorum = new Quorum(2, 1, 2) }, WithFounders(Node1));
        await StopAsync(first);
        var restarted = await StartAsync(Node1, FastOptions, WithFounders(Node1));
        Assert.Equal(new Quorum(2, 1, 2), restarted.Options.Quorum);
    }

    [Slow]
    [Fact]
    public async Task Quorum_change_copies_data_before_it_completes()
    {
        foreach (var id in new[] { Node1, Node2, Node3 })
        {
            await StartAsync(id, SingleReplicaOptions, WithFounders(Node1, Node2, Node3));
        }

        for (var number = 0; number < 20; number++)
        {
            Assert.IsType<ClientResponse.Written>(await WithTimeout(_hosts[Node1].PutAsync($"key-{number}", "x")));
        }

        await WaitUntilAsync(async () => (await GetMembershipAsync(Node1)).Members.All(member => member.Heartbeat > 0), "every member has sent a heartbeat");

        var shown = Assert.IsType<CommandAnswer.PlanShown>(await SendCommandAsync(Node1, new NodeCommand.StageQuorum(default, Quorum.Default)));
        Assert.Equal(Quorum.Default, shown.Plan!.Quorum);
        Assert.NotEmpty(shown.Plan.Moves);
        Assert.Equal(1, _hosts[Node1].Options.Quorum.N);
        Assert.IsType<CommandAnswer.Done>(await SendCommandAsync(Node1, new NodeCommand.CommitPlan(default)));

        await WaitUntilAsync(() => _hosts.Values.All(host => host.Options.Quorum == Quorum.Default), "every node has the new quorum settings");
        foreach (var id in _hosts.Keys)
        {
            Assert.Equal(20, await CountKeysAsync(id));
        }
    }

    [Fact]
    public async Task Rejects_a_quorum_change_that_cannot_be_applied()
    {
        await StartAsync(Node1, FastOptions, WithFounders(Node1, Node2));
        Assert.Matches("'w'.* 3\\b.* 4\\b", GetRejectionReason(await SendCommandAsync(Node1, new NodeCommand.StageQuorum(default, new Quorum(3, 2, 4)))));
        Assert.Contains("already", GetRejectionReason(await SendCommandAsync(Node1, new NodeCommand.StageQuorum(default, Quorum.Default))), StringComparison.Ordinal);
        Assert.IsType<CommandAnswer.PlanShown>(await SendCommandAsync(Node1, new NodeCommand.StageQuorum(default, new Quorum(2, 2, 2))));
        Assert.Contains("node-2", GetRejectionReason(await SendCommandAsync(Node1, new NodeCommand.CommitPlan(default))), StringComparison.Ordinal);
        Assert.Equal(Quorum.Default, _hosts[Node1].Options.Quorum);
    }

    private static string GetRejectionReason(CommandAnswer response) => Assert.IsType<CommandAnswer.Refused>(response).Reason;

    private async Task<NodeHost> StartAsync(NodeId id, NodeOptions nodeOptions, NodeHostOptions options)
    {
        var host = CreateHost(_stores, nodeOptions, options, id);
        _hosts[id] = host;
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        return host;
    }

    private static async Task StopAsync(NodeHost host)
    {
        await WithTimeout(host.StopAsync());
        host.Dispose();
    }

    private Task<CommandAnswer> SendCommandAsync(NodeId id, NodeCommand command) =>
        WithTimeout(_hosts[id].SendCommandAsync(command, CancellationToken.None));

    private async Task<MembershipSnapshot> GetMembershipAsync(NodeId id) =>
        await WithTimeout(_hosts[id].LookAsync(node => node.Snapshot().Membership, CancellationToken.None));

    private async Task<long> CountKeysAsync(NodeId id) => await WithTimeout(_hosts[id].LookAsync(node => node.Snapshot().Store.Keys, CancellationToken.None));
}
