// Tests every API endpoint on a node of a real cluster.
using System.Net.WebSockets;
using System.Text.Json;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.Api;

public sealed class LiveEndpointTests(LiveServerFixture server) : IClassFixture<LiveServerFixture>
{
    [Fact]
    public async Task Status_reports_the_address_and_uptime_of_a_real_node()
    {
        await server.PutAsync("/api/v1/data/status-key", new { value = "x" });
        var status = await server.GetAsync("/api/v1/status");

        Assert.Equal(("node", "n2"), (status["mode"].GetString(), status["node"].GetProperty("id").GetString()));
        Assert.Equal("http://n2", status["node"].GetProperty("address").GetString());
        Assert.Equal("alive", status["node"].GetProperty("status").GetString());
        Assert.True(status["node"].GetProperty("uptime_seconds").GetDouble() >= 0);
        Assert.True(status["node"].GetProperty("start_time").GetDouble() > 1_600_000_000);
        Assert.Contains("uptime", status["message"].GetString(), StringComparison.Ordinal);
        Assert.Contains("3 of 3 members", status["message"].GetString(), StringComparison.Ordinal);
        Assert.Equal(3, status["replication"].GetProperty("alive_nodes").GetInt32());
        var health = status["replication"].GetProperty("node_health");
        Assert.True(health.GetProperty("n1").GetProperty("response_time_ms").GetDouble() > 0);
        Assert.Equal(JsonValueKind.Null, health.GetProperty("n2").GetProperty("response_time_ms").ValueKind);
        var root = await server.GetAsync("/", ("Accept", "application/json"));
        Assert.Equal("DynamoKv: a Dynamo-style key-value cluster.", root["message"].GetString());
    }

    [Slow]
    [Fact]
    public async Task Stats_endpoint_lists_connected_nodes_on_the_first_request()
    {
        await using var quiet = new LiveServerFixture();

        var stats = await quiet.GetAsync("/stats");

        Assert.Equal(["n1", "n2", "n3"], stats["connected_nodes"].GetStrings().Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Endpoints_describe_the_local_node_unless_the_via_parameter_is_set()
    {
        var (own, other) = (await server.GetAsync("/api/v1/storage"), await server.GetAsync("/api/v1/storage?via=n3"));
        var (cluster, gossip) = (await server.GetAsync("/api/v1/cluster"), await server.GetAsync("/gossip/members"));

        Assert.Equal(("n2", "n3"), (own["node_id"].GetString(), other["node_id"].GetString()));
        Assert.Equal(("n2", "n2"), (cluster["current_node"].GetString(), gossip["current_node"].GetString()));
    }

    [Fact]
    public async Task A_value_written_via_one_node_is_readable_via_another()
    {
        var put = await server.PutAsync("/api/v1/data/shelf?via=n2", new { value = "books" });
        var get = await server.GetAsync("/api/v1/data/shelf?via=n3");
        var replicas = await server.GetAsync("/api/v1/keys/shelf/replicas");
        var list = await server.GetAsync("/api/v1/keys/shelf/preference-list");

        Assert.Equal(200, put.Status);
        Assert.Equal("books", get["value"].GetString());
        Assert.Equal(
            put["replication_nodes"].GetStrings(),
            replicas["replicas"].EnumerateArray().Where(one => one.GetProperty("siblings").GetArrayLength() == 1).Select(one => one.GetProperty("node_id").GetString()!));
        Assert.Equal(["primary", "primary", "fallback"], list["nodes"].EnumerateArray().Select(node => node.GetProperty("role").GetString()));
        Assert.All(list["nodes"].EnumerateArray(), node => Assert.Equal("alive", node.GetProperty("status").GetString()));
    }

    [Fact]
    public async Task A_delete_removes_siblings_on_all_nodes()
    {
        var nothing = new DynamoKv.Engine.Versioning.CausalContext(DynamoKv.Engine.Versioning.VectorClock.Empty, null).Encode();
        await server.PutAsync("/api/v1/data/pair?via=n1", new { value = "left", context = nothing });
        await server.PutAsync("/api/v1/data/pair?via=n3", new { value = "right", context = nothing });

        Assert.Equal(300, (await server.GetAsync("/api/v1/data/pair")).Status);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, "/api/v1/data/pair?via=n2")).Status);
        (await server.GetAsync("/api/v1/data/pair?via=n3")).AssertProblem(404, "Key not found");
    }

    [Fact]
    public async Task Key_listing_covers_all_members()
    {
        foreach (var key in new[] { "list/a", "list/b", "list/c" })
        {
            await server.PutAsync("/api/v1/data/" + Uri.EscapeDataString(key), new { value = key });
        }

        var first = await server.GetAsync("/api/v1/keys?prefix=list/&limit=2");
        var rest = await server.GetAsync($"/api/v1/keys?prefix=list/&cursor={first["next_cursor"].GetString()}");

        Assert.Equal(["list/a", "list/b"], first["keys"].GetStrings());
        Assert.Equal(["list/c"], rest["keys"].GetStrings());
        Assert.Equal((3, 3), (first["coverage"].GetProperty("answered").GetInt32(), first["coverage"].GetProperty("needed").GetInt32()));
        var export = await server.GetAsync("/api/v1/export?prefix=list/");
        Assert.Equal(3, export.Text.TrimEnd().Split('\n').Length);
    }

    [Theory]
    [InlineData("/api/v1/ring")]
    [InlineData("/api/v1/storage?via=n2")]
    [InlineData("/api/v1/cluster?via=n3")]
    [InlineData("/api/v1/info")]
    [InlineData("/api/v1/vector-clock?via=n2")]
    [InlineData("/api/v1/vector-clock/compare/n3?via=n2")]
    [InlineData("/api/v1/events?limit=5")]
    [InlineData("/api/v1/hints")]
    [InlineData("/api/v1/runs")]
    [InlineData("/api/v1/runs/main")]
    [InlineData("/gossip/members?via=n2")]
    [InlineData("/gossip/status")]
    [InlineData("/gossip/rumors")]
    [InlineData("/health/live")]
    [InlineData("/health/ready")]
    public async Task Every_read_only_endpoint_returns_200(string path)
    {
        var response = await server.GetAsync(path);
        Assert.True(response.Status == 200, response.Text);
    }

    [Fact]
    public async Task Merkle_trees_of_two_members_can_be_read_compared_and_synchronized()
    {
        await server.PutAsync("/api/v1/data/leaf", new { value = "x" });
        await server.Cluster.WaitUntilAsync(LiveClusterHarness.N1, _ => new[] { LiveClusterHarness.N1, LiveClusterHarness.N2, LiveClusterHarness.N3 }
            .All(node => server.Cluster[LiveClusterHarness.N1].GetNodeStatus(node)?.AntiEntropy?.IsReady == true));

        var tree = await server.GetAsync("/api/v1/merkle-tree?via=n2&depth=2");
        var compared = await server.GetAsync("/api/v1/merkle-tree/compare/n3?via=n2");
        var synced = await server.PostAsync("/api/v1/merkle-tree/sync?via=n2", new { target_node_id = "n3", dry_run = true });
        var clocks = await server.PostAsync("/api/v1/vector-clock/sync?via=n2", new { target_node_id = "n3", dry_run = true });

        Assert.Equal(("ready", "n2"), (tree["merkle_tree"].GetProperty("state").GetString(), tree["merkle_tree"].GetProperty("node_id").GetString()));
        Assert.True(compared["comparison"].GetProperty("is_consistent").GetBoolean());
        Assert.True(synced["dry_run"].GetBoolean());
        Assert.Empty(clocks["exchanged"].EnumerateArray());
    }

    [Fact]
    public async Task A_staged_leave_can_be_shown_and_cleared_via_any_member()
    {
        var planned = await server.PostAsync("/api/v1/cluster/leave?via=n2", new { node_id = "n3" });
        // The server locates the member that holds the plan.
        var shown = await server.PostAsync("/api/v1/cluster/plan", null);
        var cleared = await server.PostAsync("/api/v1/cluster/clear", null);

        Assert.Equal(200, planned.Status);
        Assert.Equal(("n2", "n3"), (shown["plan"].GetProperty("at").GetString(), shown["plan"].GetProperty("leaving")[0].GetString()));
        Assert.Equal(200, cleared.Status);
        Assert.Equal(JsonValueKind.Null, (await server.PostAsync("/api/v1/cluster/plan?via=n2", null))["plan"].ValueKind);
    }

    [Fact]
    public async Task A_real_node_rejects_simulation_only_requests_with_an_explanation()
    {
        (await server.PostAsync("/api/v1/runs", new { seed = 1 })).AssertProblem(409, "start a simulator");
        (await server.PostAsync("/api/v1/runs/main/control", new { action = "pause" })).AssertProblem(409, "real cluster");
        (await server.GetAsync("/api/v1/runs/run-2/status")).AssertProblem(404, "Run 'run-2'");
        (await server.GetAsync("/api/v1/status?via=n9")).AssertProblem(400, "n1, n2, n3");
    }

    [Fact]
    public async Task The_websocket_feed_includes_operations_from_other_members()
    {
        var client = server.Server.CreateWebSocketClient();
        using var socket = await client.ConnectAsync(new Uri(server.Server.BaseAddress, "/ws"), CancellationToken.None);
        var state = await ReceiveAsync(socket, "ring_state");
        await server.Cluster.WaitUntilAsync(
            LiveClusterHarness.N1,
            _ =>
                new[] { LiveClusterHarness.N1, LiveClusterHarness.N2, LiveClusterHarness.N3 }.All(
                    node => server.Cluster.GetHost(node).ListenerCount > 0));

        await server.Cluster.SubmitAsync(LiveClusterHarness.N2, LiveClusterHarness.Put("fed", "x"));
        var operation = await ReceiveAsync(socket, "operation");

        Assert.Equal(3, state.GetProperty("nodes").GetArrayLength());
        Assert.Equal(("fed", "put", "success"), (
            operation.GetProperty("key").GetString(), operation.GetProperty("operation").GetString(), operation.GetProperty("result").GetString()));
        await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);
    }

    private static async Task<JsonElement> ReceiveAsync(WebSocket socket, string type)
    {
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        var buffer = new byte[256 * 1024];
        while (true)
        {
            var length = 0;
            WebSocketReceiveResult part;
            do
            {
                part = await socket.ReceiveAsync(new ArraySegment<byte>(buffer, length, buffer.Length - length), timeout.Token);
                length += part.Count;
            }
            while (!part.EndOfMessage);
            var frame = JsonElement.Parse(Encoding.UTF8.GetString(buffer, 0, length));
            if (frame.GetProperty("type").GetString() == type)
            {
                return frame;
            }
        }
    }
}
