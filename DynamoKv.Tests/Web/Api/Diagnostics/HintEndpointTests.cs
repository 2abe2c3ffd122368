// Tests sloppy quorum writes and their hints through the API.

namespace DynamoKv.Tests.Api.Diagnostics;

public sealed class HintEndpointTests(SharedServer server)
{
    [Fact]
    public async Task A_write_stores_a_hint_when_a_primary_replica_is_down()
    {
        var (run, down) = await CreateRunWithHintAsync();

        var hints = await server.GetAsync(run + "/hints");
        var hint = Assert.Single(hints["hints"].EnumerateArray(), kept => kept.GetProperty("keys").GetStrings().Contains("cart"));
        var holder = hint.GetProperty("holder").GetString();

        Assert.Equal(["hints", "total_hints", "overflowed", "expired", "timestamp"], hints.PropertyNames);
        Assert.Equal(
            ["holder", "intended", "count", "keys", "truncated", "oldest", "age_seconds", "bytes", "reachable", "under_way",
                "overdue"],
            hint.GetPropertyNames());
        Assert.Equal(down, hint.GetProperty("intended").GetString());
        Assert.True((await server.GetAsync($"{run}/storage?via={holder}"))["hint_count"].GetInt64() >= 1);
        var replica = (await server.GetAsync(run + "/keys/cart/replicas"))["replicas"].EnumerateArray()
            .Single(held => held.TryGetProperty("hint_for", out var target) && target.GetString() == down);
        Assert.Equal(holder, replica.GetProperty("node_id").GetString());
        Assert.Equal("milk", replica.GetProperty("siblings")[0].GetProperty("value").GetString());
    }

    [Fact]
    public async Task A_hint_is_deleted_after_delivery_to_its_target()
    {
        var (run, down) = await CreateRunWithHintAsync();
        var session = server.GetSession(run);
        session.Controls!.Apply(new RestartAction(new NodeId(down)));

        var deliver = await server.PostAsync(run + "/hints/deliver", new { target_node_id = down });

        Assert.Equal(200, deliver.Status);
        Assert.Equal(["message", "answers", "timestamp"], deliver.PropertyNames);
        Assert.True(deliver["answers"][0].GetProperty("done").GetBoolean());
        await session.WaitUntilAsync(tick => tick.Head.Nodes.Values.All(node => !node.Hints.ContainsKey(new NodeId(down))));
        Assert.Equal("milk", session.Current.Head.Nodes[new NodeId(down)].Rows[Key.Of("cart")].Siblings[0].ValueAsText());
    }

    [Fact]
    public async Task A_strict_quorum_write_creates_no_hint()
    {
        var (run, down) = await CreateRunWithHintAsync();

        var put = await server.PutAsync(run + "/data/cart?sloppy=false&w=2", new { value = "bread" });

        Assert.Empty(put["replication_result"].GetProperty("hinted").EnumerateArray());
        Assert.DoesNotContain(down, put["replication_result"].GetProperty("successful_nodes").GetStrings());
    }

    [Theory]
    [InlineData("/hints?via=Z", 400, "A, B, C, D, E")]
    [InlineData("/hints?limit=1", 400, "parameters: via")]
    public async Task Rejects_invalid_hint_queries(string path, int status, string expectedError) =>
        (await server.GetAsync("/api/v1" + path)).AssertProblem(status, expectedError);

    [Fact]
    public async Task Hint_delivery_explains_why_a_request_cannot_be_served()
    {
        var run = server.CreateIsolatedRun();
        (await server.PostAsync(run + "/hints/deliver", new { node_id = "Z" })).AssertProblem(404, "Node 'Z'");
        (await server.PostAsync(run + "/hints/deliver", new { holder = "A" })).AssertProblem(400, "'holder'", "node_id, target_node_id");
        (await server.SendAsync(HttpMethod.Post, run + "/hints/deliver", ServerFixture.CreateTextContent("x", "text/plain"))).AssertProblem(415, "application/json");
        Assert.Contains("No running node has any hints", (await server.PostAsync(run + "/hints/deliver", null))["message"].GetString(), StringComparison.Ordinal);

        server.GetSession(run).Controls!.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));
        (await server.PostAsync(run + "/hints/deliver", new { node_id = "A" })).AssertProblem(503, "A is down");
        server.GetSession(run).Controls!.Pause();
        (await server.PostAsync(run + "/hints/deliver", new { node_id = "B" })).AssertProblem(409, "paused");
    }

    [Fact]
    public async Task Hint_delivery_from_a_paused_node_returns_504()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        server.GetSession(run).Controls!.Apply(new PauseAction(new NodeId("B")));

        (await server.PostAsync(run + "/hints/deliver", new { node_id = "B" })).AssertProblem(504, "unknown");
    }

    /// <summary>Creates a run in which the key "cart" has a hint because one of its primary replicas is down.</summary>
    private async Task<(string Run, string Down)> CreateRunWithHintAsync()
    {
        var run = server.CreateIsolatedRun();
        var list = await server.GetAsync(run + "/keys/cart/preference-list");
        var down = list["nodes"][2].GetProperty("node_id").GetString()!;
        server.GetSession(run).Controls!.Apply(new CrashAction(new NodeId(down), CrashLoss.Memory));
        var put = await server.PutAsync(run + "/data/cart?w=3&sloppy=true", new { value = "milk" });
        var hinted = Assert.Single(put["replication_result"].GetProperty("hinted").EnumerateArray());
        Assert.Equal(down, hinted.GetProperty("intended").GetString());
        return (run, down);
    }
}
