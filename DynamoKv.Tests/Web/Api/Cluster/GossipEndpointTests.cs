// Tests for the endpoints that expose the gossip state of a node.

namespace DynamoKv.Tests.Api.Cluster;

public sealed class GossipEndpointTests(SharedServer server)
{
    [Fact]
    public async Task Lists_members_from_the_viewpoint_of_one_node()
    {
        var run = await StartRunAsync();

        var members = await server.GetAsync(run + "/gossip/members?via=B");

        Assert.Equal(["cluster_members", "total_members", "alive_members", "current_node", "timestamp"], members.PropertyNames);
        Assert.Equal(["A", "B", "C", "D", "E"], members["cluster_members"].GetPropertyNames());
        Assert.Equal(
            ["node_id", "address", "status", "last_seen", "heartbeat_seq", "incarnation", "phi", "phase", "version", "commit", "rack"],
            members["cluster_members"].GetProperty("A").GetPropertyNames());
        Assert.Equal("alive", members["cluster_members"].GetProperty("B").GetProperty("status").GetString());
        Assert.Equal("B", members["current_node"].GetString());
        Assert.Equal(200, (await server.GetAsync("/gossip/members")).Status);
    }

    [Fact]
    public async Task Gossip_eventually_reports_a_crashed_node_as_dead()
    {
        var run = await StartRunAsync();
        var session = server.GetSession(run);
        session.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        await session.WaitUntilAsync(_ => session.GetNodeStatus(new NodeId("A"))!.Membership.Members
            .Any(member => member.Record.Id == new NodeId("C") && member.Status == DynamoKv.Engine.Membership.PeerStatus.Down));

        var status = await server.GetAsync(run + "/gossip/status?via=A");

        Assert.Equal(["gossip_status", "config", "timestamp"], status.PropertyNames);
        Assert.Equal(
            ["current_node", "cluster_size", "alive_nodes", "suspected_nodes", "dead_nodes", "active_rumors"], status["gossip_status"].GetPropertyNames());
        Assert.Equal(1, status["gossip_status"].GetProperty("dead_nodes").GetInt32());
        Assert.Equal(["gossip_interval", "probe_interval", "suspicion_timeout", "phi_threshold"], status["config"].GetPropertyNames());
        Assert.Equal(1, status["config"].GetProperty("gossip_interval").GetDouble());
        (await server.GetAsync(run + "/gossip/members?via=C")).AssertProblem(503, "C is down");
    }

    [Fact]
    public async Task A_membership_change_is_listed_as_a_rumor_until_it_reaches_all_nodes()
    {
        var run = await StartRunAsync();
        var session = server.GetSession(run);
        var others = new[] { "B", "C", "D", "E" }.Select(name => new NodeId(name));
        session.Controls!.Apply(new PartitionAction("p", [[new NodeId("A")], [.. others]]));
        await server.PostAsync(run + "/gossip/leave?via=A", new { node_id = "E" });

        var rumors = await server.GetAsync(run + "/gossip/rumors");

        Assert.Equal(["rumors", "total_rumors", "timestamp"], rumors.PropertyNames);
        var rumor = Assert.Single(rumors["rumors"].EnumerateObject()).Value;
        Assert.Equal(["type", "data", "origin", "timestamp", "spread_count"], rumor.GetPropertyNames());
        Assert.Equal(("leaving", "A"), (rumor.GetProperty("type").GetString(), rumor.GetProperty("origin").GetString()));
        session.Controls.Apply(new HealAction("p"));
        await session.WaitUntilAsync(_ => session.Ring.Members.Length == 4);
    }

    [Theory]
    [InlineData("/gossip/members?via=Z", 400, "A, B, C, D, E")]
    [InlineData("/gossip/rumors?via=A", 400, "does not accept query parameters")]
    [InlineData("/gossip/nothing", 404, "No route matches /gossip/nothing")]
    public async Task Rejects_invalid_gossip_requests(string path, int status, string expectedError) =>
        (await server.GetAsync(path)).AssertProblem(status, expectedError);

    [Fact]
    public async Task Leave_returns_404_for_an_unknown_node() =>
        (await server.PostAsync("/gossip/leave", new { node_id = "Z" })).AssertProblem(404, "Node 'Z'");

    /// <summary>Creates a run and waits until its nodes have started and exchanged gossip.</summary>
    private async Task<string> StartRunAsync()
    {
        var run = server.CreateIsolatedRun();
        var session = server.GetSession(run);
        await session.WaitUntilAsync(tick => tick.Playback.Now.SinceStart > TimeSpan.FromSeconds(20));
        return run;
    }
}
