// Tests staging, committing, clearing and rejecting joins and leaves through the API.

namespace DynamoKv.Tests.Api.Cluster;

public sealed class MembershipEndpointTests(SharedServer server)
{
    private static readonly object NodeFJoinRequest = new { node_id = "F", address = "sim:F" };

    [Fact]
    public async Task A_staged_join_previews_ring_ownership_without_changing_it()
    {
        var run = await StartRunAsync();

        var join = await server.PostAsync(run + "/cluster/join", NodeFJoinRequest);

        Assert.Equal(["message", "cluster", "plan"], join.PropertyNames);
        Assert.Equal(["cluster", "current_node", "pending", "transfers"], join["cluster"].GetPropertyNames());
        Assert.Empty(join["cluster"].GetProperty("pending").GetProperty("joining").EnumerateArray());
        var plan = (await server.PostAsync(run + "/cluster/plan", null))["plan"];
        Assert.Equal(
            ["at", "joining", "leaving", "shares", "moves", "keys_to_move", "quorum", "id", "gives_up"],
            plan.GetPropertyNames());
        var share = plan.GetProperty("shares").EnumerateArray().Single(one => one.GetProperty("node_id").GetString() == "F");
        Assert.Equal(0, share.GetProperty("before").GetDouble());
        Assert.InRange(share.GetProperty("after").GetDouble(), 0.25, 0.75);
        Assert.Equal(["from", "to", "ring_share", "keys"], plan.GetProperty("moves")[0].GetPropertyNames());
    }

    [Slow]
    [Fact]
    public async Task Committed_joins_and_leaves_update_the_ring()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/join", NodeFJoinRequest);
        var commit = await server.PostAsync(run + "/cluster/commit", null);
        Assert.Equal(200, commit.Status);
        Assert.Contains("F will join", commit["message"].GetString(), StringComparison.Ordinal);
        var session = server.GetSession(run);
        await session.WaitUntilAsync(_ => session.Ring.Members.Length == 6);
        var ring = await server.GetAsync(run + "/ring");
        Assert.Equal(6, ring["ring"].GetProperty("physical_nodes").GetInt32());
        Assert.Contains("F", ring["nodes"].EnumerateArray().Select(node => node.GetProperty("id").GetString()));
        Assert.Equal(200, (await server.PutAsync(run + "/data/k?via=F", new { value = "v" })).Status);

        var leave = await server.PostAsync(run + "/gossip/leave", new { node_id = "F" });

        Assert.Equal(200, leave.Status);
        await session.WaitUntilAsync(_ => session.Ring.Members.Length == 5);
        Assert.Equal("v", (await server.GetAsync(run + "/data/k"))["value"].GetString());
    }

    [Fact]
    public async Task Two_staged_leaves_form_one_plan()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/leave", new { node_id = "A" });
        await server.PostAsync(run + "/cluster/leave", new { node_id = "B" });

        var plan = (await server.PostAsync(run + "/cluster/plan", null))["plan"];
        Assert.Equal(["A", "B"], plan.GetProperty("leaving").GetStrings());
        await server.PostAsync(run + "/cluster/clear", null);
        (await server.PostAsync(run + "/cluster/commit", null)).AssertProblem(409, "No changes are staged");
    }

    [Fact]
    public async Task A_commit_by_id_applies_only_that_plan()
    {
        var run = await StartRunAsync();
        var reviewed = await server.PostAsync(run + "/cluster/leave", new { node_id = "A" });
        var changed = await server.PostAsync(run + "/cluster/leave", new { node_id = "B" });
        Task<BufferedResponse> CommitAsync(BufferedResponse staged) =>
            server.PostAsync($"{run}/cluster/commit?plan={staged["plan"].GetProperty("id")}", null);

        (await CommitAsync(reviewed)).AssertProblem(409, "has changed");
        (await server.PostAsync(run + "/cluster/commit?plan=", null)).AssertProblem(400, "not a plan ID");
        (await server.PostAsync(run + "/cluster/commit?give_up=A,", null)).AssertProblem(400, "list of node names");
        Assert.DoesNotContain(
            server.GetSession(run).Controls!.ScenarioLines, line => line.Contains("commit", StringComparison.Ordinal));

        Assert.Equal(200, (await CommitAsync(changed)).Status);
        (await CommitAsync(changed)).AssertProblem(409, "committed or cleared");
    }

    [Fact]
    public async Task Conflicting_plans_on_two_members_block_the_commit()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/leave?via=C", new { node_id = "A" });
        await server.PostAsync(run + "/cluster/leave?via=D", new { node_id = "B" });

        (await server.PostAsync(run + "/cluster/commit", null)).AssertProblem(409, "C, D", "?via=");
        Assert.Contains("node D was cleared", (await server.PostAsync(run + "/cluster/clear", null))["message"].GetString(), StringComparison.Ordinal);
        (await server.PostAsync(run + "/cluster/commit?via=C", null)).AssertProblem(409, "No changes are staged");
    }

    [Fact]
    public async Task Join_rejects_an_address_in_use_or_an_overlong_rack_name()
    {
        var run = await StartRunAsync();

        (await server.PostAsync(run + "/cluster/join", new { node_id = "G", address = "sim:A" })).AssertProblem(409, "sim:A", "belongs to node A");
        (await server.PostAsync(run + "/cluster/join", new { node_id = "G", address = "sim:G", rack = new string('r', 64) })).AssertProblem(400, "rack", "limit is 63");
    }

    [Fact]
    public async Task A_join_that_would_not_reach_the_requested_state_is_rejected()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/leave", new { node_id = "E" });
        await server.PostAsync(run + "/cluster/join", NodeFJoinRequest);
        var join = run + "/cluster/join";

        (await server.PostAsync(join, new { node_id = "E", address = "sim:E" })).AssertProblem(409, "planned to leave");
        (await server.PostAsync(join, new { node_id = "G", address = "sim:F" })).AssertProblem(409, "to node F");
        (await server.PostAsync(join, new { node_id = "B", address = "sim:B", tokens = 999 }))
            .AssertProblem(409, "decommission it");
        (await server.PostAsync(join, new { node_id = "B", address = "sim:B", rack = "west" }))
            .AssertProblem(409, "decommission it");
    }

    [Fact]
    public async Task A_replacement_that_would_add_no_node_is_rejected()
    {
        var run = await StartRunAsync();
        var (forget, session) = (run + "/cluster/forget", server.GetSession(run));

        // While a heartbeat of E is still spreading, the request is refused for that reason instead.
        session.Controls!.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        session.Controls.AdvanceTo(session.Now + TimeSpan.FromSeconds(12), TestContext.Current.CancellationToken);

        (await server.PostAsync(forget, new { node_id = "E", confirm = "E", by = "B", address = "http://b:1" }))
            .AssertProblem(409, "B is already a member");
        (await server.PostAsync(forget, new { node_id = "E", confirm = "E", address = "http://f:1" }))
            .AssertProblem(400, "'by'");
        (await server.PostAsync(forget, new { node_id = "E", confirm = "E", tokens = 8 })).AssertProblem(400, "'by'");
    }

    [Fact]
    public async Task A_node_whose_join_was_discarded_is_not_a_member()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/join", NodeFJoinRequest);
        await server.PostAsync(run + "/cluster/clear", null);
        await server.GetSession(run).WaitUntilAsync(tick => tick.Head.Nodes.ContainsKey(new NodeId("F")));

        Assert.Equal(5, (await server.GetAsync(run + "/status"))["replication"].GetProperty("total_nodes").GetInt32());
        Assert.Equal(409, (await server.PostAsync(run + "/cluster/leave?via=F", new { node_id = "A" })).Status);
    }

    [Fact]
    public async Task A_cleared_plan_cannot_be_committed()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/leave", new { node_id = "E" });

        var clear = await server.PostAsync(run + "/cluster/clear", null);

        Assert.Equal(System.Text.Json.JsonValueKind.Null, clear["plan"].ValueKind);
        (await server.PostAsync(run + "/cluster/commit", null)).AssertProblem(409, "No changes are staged");
    }

    [Fact]
    public async Task A_plan_and_a_clear_take_a_change_in_progress_into_account()
    {
        var run = await StartRunAsync();
        var idle = await server.PostAsync(run + "/cluster/clear", null);
        server.GetSession(run).Controls!.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        await server.PostAsync(run + "/cluster/join", NodeFJoinRequest);
        await server.PostAsync(run + "/cluster/commit", null);

        var staged = await server.PostAsync(run + "/cluster/leave", new { node_id = "E" });
        var clear = await server.PostAsync(run + "/cluster/clear", null);

        Assert.True(staged["plan"].GetProperty("is_upper_bound").GetBoolean());
        Assert.Contains("still in progress", clear["message"].GetString(), StringComparison.Ordinal);
        Assert.DoesNotContain("still in progress", idle["message"].GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_impossible_plan_is_rejected_with_the_reason()
    {
        var run = await StartRunAsync();
        await server.PostAsync(run + "/cluster/leave", new { node_id = "E" });
        await server.PostAsync(run + "/cluster/leave", new { node_id = "D" });

        (await server.PostAsync(run + "/cluster/leave", new { node_id = "C" })).AssertProblem(409, "at least 3");
        (await server.PostAsync(run + "/cluster/join", new { node_id = "B", address = "elsewhere:1" })).AssertProblem(409, "B is already a member");
        Assert.Contains(
            "Nothing was changed",
            (await server.PostAsync(
                run + "/cluster/join", new { node_id = "B", address = "sim:B" }))["message"].GetString(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("join", "{\"node_id\":\"F\"}", 400, "'address'")]
    [InlineData("join", "{\"address\":\"x\"}", 400, "'node_id'")]
    [InlineData("join", "{\"node_id\":\"no good\",\"address\":\"x\"}", 400, "node name 'no good'")]
    [InlineData("join", "{\"node_id\":\"F\",\"address\":\"x\",\"tokens\":0}", 400, "1 to 65536")]
    [InlineData("join", "{\"node_id\":\"F\",\"address\":\"x\",\"weight\":1}", 400, "node_id, address")]
    [InlineData("leave", "{\"node_id\":\"Z\"}", 404, "Node 'Z'")]
    [InlineData("leave", "{}", 400, "'node_id'")]
    [InlineData("leave?via=Q", "{\"node_id\":\"A\"}", 400, "A, B, C, D, E")]
    public async Task An_invalid_join_or_leave_request_returns_an_explanation(string path, string body, int status, string expectedError) =>
        (await server.SendAsync(
                HttpMethod.Post, await StartRunAsync() + "/cluster/" + path,
                ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(
            status, expectedError);

    [Fact]
    public async Task Requesting_the_plan_via_a_crashed_node_returns_503()
    {
        var run = await StartRunAsync();
        server.GetSession(run).Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));

        (await server.PostAsync(run + "/cluster/plan?via=B", null)).AssertProblem(503, "B is down");
    }

    [Slow]
    [Fact]
    public async Task A_plan_and_a_removal_say_what_the_stopped_members_mean()
    {
        var run = await StartRunAsync();
        var session = server.GetSession(run);
        foreach (var node in (string[])["D", "E"])
        {
            session.Controls!.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        session.Controls!.AdvanceTo(session.Now + TimeSpan.FromSeconds(12), TestContext.Current.CancellationToken);
        await server.PostAsync(run + "/cluster/leave", new { node_id = "E" });
        var plan = await server.PostAsync(run + "/cluster/plan", null);
        await server.PostAsync(run + "/cluster/clear", null);
        var removal = await server.PostAsync(run + "/cluster/forget", new { node_id = "E", confirm = "E" });

        Assert.Equal(["E"], plan["plan"].GetProperty("gives_up").GetStrings());
        Assert.All([plan, removal], response => Assert.Matches(
            "Nodes D, E are down.*at least 1 replica.*\nRemoving E gives up.*hints(.*\n)+.*will wait for D(.*\n)+Start D",
            response["message"].GetString()));
    }

    /// <summary>Creates a run whose nodes have started.</summary>
    private async Task<string> StartRunAsync()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        return run;
    }
}
