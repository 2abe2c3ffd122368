// Tests for the status, ring, storage, cluster, info, keys and events endpoints.

namespace DynamoKv.Tests.Api.Cluster;

public sealed class ClusterEndpointTests(SharedServer server)
{
    private static readonly string[] NodeFieldNames = ["id", "address", "status", "last_seen", "start_time", "heartbeat_count", "uptime_seconds"];

    private static readonly string[] StorageFieldNames =
        ["node_id", "data_path", "key_count", "vector_clock", "event_count", "known_nodes", "current_time", "hint_count", "tombstone_count", "bytes"];

    [Fact]
    public async Task Status_endpoint_returns_the_documented_fields()
    {
        var status = await server.GetAsync("/api/v1/status");

        Assert.Equal(["node", "storage", "replication", "mode", "version", "timestamp", "message", "commit", "waiting", "stop_blockers"], status.PropertyNames);
        Assert.Equal(NodeFieldNames, status["node"].GetPropertyNames());
        Assert.Equal(StorageFieldNames, status["storage"].GetPropertyNames());
        Assert.Equal(
            ["replication_factor", "quorum_size", "read_quorum", "write_quorum", "total_nodes", "alive_nodes", "current_node", "quorum_available", "node_health", "copies"],
            status["replication"].GetPropertyNames());
        Assert.Equal(["A", "B", "C", "D", "E"], status["replication"].GetProperty("node_health").GetPropertyNames());
        Assert.Equal(
            ["node_id", "is_alive", "last_checked", "response_time_ms", "failure_count"],
            status["replication"].GetProperty("node_health").GetProperty("A").GetPropertyNames());
        Assert.Equal("simulation", status["mode"].GetString());
    }

    [Fact]
    public async Task Ring_endpoint_lists_every_virtual_node_in_token_order()
    {
        var ring = await server.GetAsync("/api/v1/ring");

        Assert.Equal(["ring", "nodes", "shares"], ring.PropertyNames);
        Assert.Equal(3, ring["shares"].EnumerateArray().Sum(member => member.GetProperty("share").GetDouble()), 9);
        Assert.Equal(["physical_nodes", "virtual_nodes", "replicas", "ring"], ring["ring"].GetPropertyNames());
        var hashes = ring["ring"].GetProperty("ring").EnumerateArray().Select(token => token.GetProperty("hash").GetUInt32()).ToList();
        Assert.Equal(40, hashes.Count);
        Assert.Equal(hashes.Order(), hashes);
        Assert.Equal(8, ring["ring"].GetProperty("replicas").GetInt32());
        Assert.Equal(5, ring["nodes"].GetArrayLength());
    }

    [Fact]
    public async Task Storage_endpoint_counts_live_keys_and_tombstones()
    {
        var run = server.CreateIsolatedRun();
        await server.SendAsync(HttpMethod.Put, run + "/data/kept?w=3", ServerFixture.CreateTextContent("v", "text/plain"));
        await server.SendAsync(HttpMethod.Put, run + "/data/dropped?w=3", ServerFixture.CreateTextContent("v", "text/plain"));
        await server.SendAsync(HttpMethod.Delete, run + "/data/dropped?w=3");
        var replicas = await server.GetAsync(run + "/keys/dropped/replicas");
        var holder = replicas["replicas"][0].GetProperty("node_id").GetString();

        var storage = await server.GetAsync($"{run}/storage?via={holder}");

        Assert.Equal([.. StorageFieldNames, "keys", "truncated"], storage.PropertyNames);
        Assert.True(storage["tombstone_count"].GetInt64() >= 1);
        Assert.DoesNotContain("dropped", storage["keys"].GetStrings());
        Assert.True(storage["bytes"].GetInt64() > 0);
        Assert.False(storage["truncated"].GetBoolean());
    }

    [Fact]
    public async Task Cluster_endpoint_distinguishes_crashed_nodes_from_paused_nodes()
    {
        var run = server.CreateIsolatedRun();
        var session = server.Runs.Find(run.Split('/')[^1])!;
        await server.PutAsync(run + "/data/k", new { value = "v" });
        session.Controls!.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));
        session.Controls.Apply(new PauseAction(new NodeId("B")));

        var cluster = await server.GetAsync(run + "/cluster");

        Assert.Equal(["cluster", "current_node", "pending", "transfers"], cluster.PropertyNames);
        Assert.Equal(["joining", "leaving"], cluster["pending"].GetPropertyNames());
        var nodes = cluster["cluster"].GetProperty("nodes").EnumerateArray().ToDictionary(
            node => node.GetProperty("id").GetString()!, node => node.GetProperty("status").GetString());
        Assert.Equal(("failed", "suspected", "alive"), (nodes["A"], nodes["B"], nodes["C"]));
        Assert.Equal("C", cluster["current_node"].GetString());
    }

    [Fact]
    public async Task Info_endpoint_lists_the_supported_features()
    {
        var info = await server.GetAsync("/api/v1/info");

        Assert.Equal(["message", "version", "node_id", "api", "websocket", "merkle_tree", "vector_clock", "event_history", "commit"], info.PropertyNames);
        Assert.True(info["merkle_tree"].GetBoolean());
    }

    [Slow]
    [Fact]
    public async Task The_root_url_returns_json_or_html_depending_on_the_accept_header()
    {
        var program = await server.GetAsync("/", ("Accept", "application/json"));
        var browser = await server.GetAsync("/", ("Accept", "text/html,application/json;q=0.5,*/*;q=0.1"));

        Assert.Equal("/api/v1", program["api"].GetString());
        Assert.Equal("text/html", browser.MediaType);
    }

    [Fact]
    public async Task Paging_through_keys_produces_no_gaps_or_duplicates()
    {
        var run = server.CreateIsolatedRun();
        var written = Enumerable.Range(0, 7).Select(number => $"page/{number}").ToList();
        foreach (var key in written)
        {
            await server.PutAsync($"{run}/data/{key}", new { value = "v" });
        }

        var listed = new List<string>();
        string? cursor = null;
        do
        {
            var page = await server.GetAsync($"{run}/keys?prefix=page/&limit=3" + (cursor is null ? "" : "&cursor=" + cursor));
            Assert.Equal(["keys", "next_cursor", "coverage"], page.PropertyNames);
            Assert.Equal(5, page["coverage"].GetProperty("answered").GetInt32());
            listed.AddRange(page["keys"].GetStrings());
            cursor = page["next_cursor"].GetString();
        }
        while (cursor is not null);

        Assert.Equal(written, listed);
    }

    [Fact]
    public async Task Key_listing_is_complete_until_a_write_quorum_is_down()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        server.Runs.Find(run.Split('/')[^1])!.Controls!.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));

        var coverage = (await server.GetAsync(run + "/keys"))["coverage"];

        Assert.Equal("""{"answered":4,"needed":4,"missing":["A"]}""", coverage.GetRawText());
        server.GetSession(run).Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        var refused = (await server.GetAsync(run + "/keys")).AssertProblem(503, "A, B", "partial=true");
        var partial = await server.GetAsync(run + "/keys?partial=true");
        Assert.Equal("""{"answered":3,"needed":5,"missing":["A","B"]}""", refused["coverage"].GetRawText());
        Assert.Equal((200, refused["coverage"].GetRawText()), (partial.Status, partial["coverage"].GetRawText()));
        Assert.Contains("k", partial["keys"].GetStrings()); // The demo writes keys of its own.
    }

    [Fact]
    public async Task The_preference_list_has_primary_replicas_before_fallback_nodes()
    {
        var list = await server.GetAsync("/api/v1/keys/some-key/preference-list");

        Assert.Equal(["key", "hash", "partition", "nodes"], list.PropertyNames);
        Assert.Equal(["start", "end"], list["partition"].GetPropertyNames());
        Assert.Equal(["node_id", "position", "role", "status"], list["nodes"][0].GetPropertyNames());
        Assert.Equal(
            ["primary", "primary", "primary", "fallback", "fallback"], list["nodes"].EnumerateArray().Select(node => node.GetProperty("role").GetString()));
        Assert.Equal([1, 2, 3, 4, 5], list["nodes"].EnumerateArray().Select(node => node.GetProperty("position").GetInt32()));
    }

    [Fact]
    public async Task The_replicas_endpoint_returns_the_versions_on_each_replica()
    {
        await server.SendAsync(HttpMethod.Put, "/api/v1/data/replicated?w=3", ServerFixture.CreateTextContent("v", "text/plain"));

        var replicas = await server.GetAsync("/api/v1/keys/replicated/replicas");

        Assert.Equal(["key", "replicas"], replicas.PropertyNames);
        Assert.Equal(3, replicas["replicas"].GetArrayLength());
        Assert.All(replicas["replicas"].EnumerateArray(), replica =>
        {
            Assert.Equal(["node_id", "status", "siblings", "vector_clock"], replica.GetPropertyNames());
            Assert.Equal("v", replica.GetProperty("siblings")[0].GetProperty("value").GetString());
        });
    }

    [Fact]
    public async Task Paging_backward_through_events_leaves_no_gaps()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        var seen = new List<long>();
        string? cursor = null;
        do
        {
            var page = await server.GetAsync($"{run}/events?limit=50" + (cursor is null ? "" : "&cursor=" + cursor));
            Assert.Equal(["node_id", "total_events", "events", "next_cursor", "key_history", "conflicts", "vector_clock", "timestamp"], page.PropertyNames);
            seen.InsertRange(0, page["events"].EnumerateArray().Select(item => long.Parse(item.GetProperty("id").GetString()!, System.Globalization.CultureInfo.InvariantCulture)));
            cursor = page["next_cursor"].GetString();
        }
        while (cursor is not null);

        Assert.Equal(Enumerable.Range(1, seen.Count).Select(number => (long)number), seen);
    }

    [Fact]
    public async Task Filtering_events_by_key_returns_the_history_of_that_key()
    {
        var run = server.CreateIsolatedRun();
        await server.SendAsync(HttpMethod.Put, run + "/data/traced?w=3", ServerFixture.CreateTextContent("v", "text/plain"));

        var events = await server.GetAsync(run + "/events?key=traced");

        Assert.All(events["events"].EnumerateArray(), item => Assert.Equal("traced", item.GetProperty("key").GetString()));
        Assert.Equal(["id", "type", "key", "value", "node_id", "vector_clock", "timestamp", "cause"], events["events"][0].GetPropertyNames());
        Assert.Equal(3, events["key_history"].GetArrayLength());
        Assert.All(events["key_history"].EnumerateArray(), item => Assert.Equal("versions_stored", item.GetProperty("type").GetString()));
    }

    [Fact]
    public async Task Filtering_events_by_key_returns_every_step_of_its_operations()
    {
        var run = server.CreateIsolatedRun();
        await server.SendAsync(HttpMethod.Put, run + "/data/traced?w=3", ServerFixture.CreateTextContent("v", "text/plain"));
        await server.SendAsync(HttpMethod.Put, run + "/data/other?w=3", ServerFixture.CreateTextContent("o", "text/plain"));

        async Task<Dictionary<string, string>> GetEventsForKeyAsync(string key) =>
            (await server.GetAsync($"{run}/events?key={key}&limit=1000"))["events"].EnumerateArray()
                .ToDictionary(item => item.GetProperty("id").GetString()!, item => item.GetProperty("type").GetString()!);

        var (traced, other) = (await GetEventsForKeyAsync("traced"), await GetEventsForKeyAsync("other"));

        string[] expectedTypes = ["request_entered", "coordinating", "versions_stored", "message_sent",
            "message_delivered", "answer_counted", "operation_settled", "client_answered"];
        Assert.Superset(expectedTypes.ToHashSet(), traced.Values.ToHashSet());
        Assert.Superset(expectedTypes.ToHashSet(), other.Values.ToHashSet());
        Assert.Empty(traced.Keys.Intersect(other.Keys));
    }

    [Slow]
    [Fact]
    public async Task A_new_simulator_reports_all_nodes_alive_in_its_first_status()
    {
        using var fresh = new ServerFixture();
        var replication = (await fresh.GetAsync("/api/v1/status"))["replication"];
        Assert.Equal(
            (5, 5, true),
            (replication.GetProperty("total_nodes").GetInt32(), replication.GetProperty("alive_nodes").GetInt32(),
                replication.GetProperty("quorum_available").GetBoolean()));
    }

    [Theory]
    [InlineData("/api/v1/status?via=Z", 400, "A, B, C, D, E")]
    [InlineData("/api/v1/ring?x=1", 400, "does not accept query parameters")]
    [InlineData("/api/v1/keys?limit=0", 400, "from 1 to 1000")]
    [InlineData("/api/v1/keys?limit=1001", 400, "from 1 to 1000")]
    [InlineData("/api/v1/keys?cursor=***", 400, "next_cursor")]
    [InlineData("/api/v1/events?cursor=YWJj", 400, "next_cursor")]
    [InlineData("/api/v1/events?key=", 400, "The key is empty")]
    [InlineData("/api/v1/storage?node=A", 400, "parameters: via")]
    [InlineData("/api/v1/runs/run-99999/status", 404, "Run 'run-99999'")]
    [InlineData("/api/v1/nothing", 404, "No route matches /api/v1/nothing")]
    [InlineData("/api", 404, "No route matches /api")]
    [InlineData("/health/other", 404, "No route matches /health/other")]
    [InlineData("/ws", 400, "only WebSocket")]
    public async Task An_invalid_request_returns_problem_details(string path, int status, string expectedError) =>
        (await server.GetAsync(path)).AssertProblem(status, expectedError);

    [Theory]
    [InlineData("GET", "//api/v1/data/cart")]
    [InlineData("PUT", "//api/v1/data/cart")]
    [InlineData("GET", "///health/ready")]
    public async Task Extra_slashes_before_an_API_path_return_400(string method, string path)
    {
        var address = server.Client.BaseAddress!.GetLeftPart(UriPartial.Authority) + path;

        (await server.SendAsync(new HttpMethod(method), address, null)).AssertProblem(400, "more than one slash");
    }

    [Fact]
    public async Task An_unsupported_method_returns_405_with_the_allowed_methods() =>
        (await server.PostAsync("/api/v1/ring", new { })).AssertProblem(405, "POST", "methods: GET");

    [Theory]
    [InlineData("/health/live", "live")]
    [InlineData("/health/ready", "ready")]
    public async Task Health_probes_report_live_and_ready(string path, string status) =>
        Assert.Equal(status, (await server.GetAsync(path))["status"].GetString());

    [Fact]
    public async Task An_unknown_query_parameter_on_the_root_url_returns_400() =>
        (await server.GetAsync("/?x=1", ("Accept", "application/json"))).AssertProblem(400, "parameter 'x'");
}
