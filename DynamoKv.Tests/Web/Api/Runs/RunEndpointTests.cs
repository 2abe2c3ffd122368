// Tests creating and controlling runs, and the OpenAPI document.
namespace DynamoKv.Tests.Api.Runs;

public sealed class RunEndpointTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    [Fact]
    public async Task Creating_a_run_with_a_seed_returns_201_and_its_url()
    {
        var created = await server.PostAsync("/api/v1/runs", new { seed = 7 });

        Assert.Equal(201, created.Status);
        Assert.Equal(["run", "url"], created.PropertyNames);
        Assert.Equal(created["url"].GetString(), created.Headers["Location"]);
        var run = await server.GetAsync(created["url"].GetString()!);
        Assert.Equal(
            ["run", "title", "seed", "url", "paused", "moving", "behind", "speed", "now", "event_count", "stopped_because", "stored_as", "not_kept", "end"], run.PropertyNames);
        Assert.Equal(7, run["seed"].GetInt32());
    }

    [Fact]
    public async Task A_run_can_be_created_without_a_body()
    {
        var created = await server.PostAsync("/api/v1/runs", null);

        Assert.Equal(201, created.Status);
        var runs = await server.GetAsync("/api/v1/runs");
        Assert.Contains(created["run"].GetString(), runs["runs"].EnumerateArray().Select(run => run.GetProperty("run").GetString()));
    }

    private const string ShortScenario = """
        dynamokv: 1
        name: short
        until: 3s
        settle: 1s
        workload: { clients: 2, rate: { open: 20/s } }
        assert:
          - { id: kept, kind: no_lost_acked_writes }
        """;

    [Fact]
    public async Task Playing_a_scenario_to_the_end_returns_its_verdicts()
    {
        var created = await server.PostAsync("/api/v1/runs", new { scenario = ShortScenario, play = "to_end", seed = 5 });

        Assert.Equal(201, created.Status);
        var result = created["result"];
        Assert.True(result.GetProperty("over").GetBoolean());
        Assert.True(result.GetProperty("as_expected").GetBoolean());
        Assert.Equal("pass", result.GetProperty("verdicts")[0].GetProperty("outcome").GetString());
        var later = await server.GetAsync(created["url"].GetString() + "/verdicts");
        Assert.Equal(result.GetProperty("figures").GetRawText(), later["figures"].GetRawText());
    }

    [Fact]
    public async Task Rejects_an_invalid_play_option_and_suggests_a_fix()
    {
        (await server.PostAsync("/api/v1/runs", new { play = "to_end" })).AssertProblem(400, "'play'", "requires a scenario");
        (await server.PostAsync("/api/v1/runs", new { scenario = ShortScenario, play = "end" })).AssertProblem(400, "'end'", "to_end");
    }

    [Fact]
    public async Task Runs_are_isolated_from_each_other()
    {
        var (one, other) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        await server.PutAsync(one + "/data/mine", new { value = "v" });

        Assert.Equal(200, (await server.GetAsync(one + "/data/mine")).Status);
        (await server.GetAsync(other + "/data/mine")).AssertProblem(404, "Key not found");
    }

    [Fact]
    public async Task Control_endpoint_supports_pause_step_speed_and_play()
    {
        var run = server.CreateIsolatedRun();

        Assert.True((await server.PostAsync(run + "/control", new { action = "pause" }))["paused"].GetBoolean());
        var before = (await server.GetAsync(run))["event_count"].GetInt64();
        Assert.True((await server.PostAsync(run + "/control", new { action = "step" }))["event_count"].GetInt64() > before);
        Assert.Equal(2.5, (await server.PostAsync(run + "/control", new { action = "speed", speed = 2.5 }))["speed"].GetDouble());
        Assert.False((await server.PostAsync(run + "/control", new { action = "play" }))["paused"].GetBoolean());
    }

    [Fact]
    public async Task A_fork_is_a_new_run_with_the_data_of_the_original()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });

        var fork = await server.PostAsync(run + "/control", new { action = "fork" });

        Assert.Equal(201, fork.Status);
        Assert.Equal("v", (await server.GetAsync(fork["url"].GetString() + "/data/k"))["value"].GetString());
    }

    [Theory]
    [InlineData("{\"action\":\"jump\"}", "play, pause, step, speed, seek or fork")]
    [InlineData("{}", "play, pause, step, speed, seek or fork")]
    [InlineData("{\"action\":\"seek\"}", "'to' must be a number")]
    [InlineData("{\"action\":\"seek\",\"to\":-1}", "'to' must be a number")]
    [InlineData("{\"action\":\"step\",\"to\":1}", "only with the action 'seek'")]
    [InlineData("{\"action\":\"speed\"}", "must be a number")]
    [InlineData("{\"action\":\"speed\",\"speed\":0}", "must be a number from")]
    [InlineData("{\"action\":\"speed\",\"speed\":\"fast\"}", "must be a number")]
    [InlineData("{\"action\":\"play\",\"speed\":1}", "only with the action 'speed'")]
    [InlineData("{\"action\":\"fork\",\"event\":-1}", "from 0 to")]
    [InlineData("{\"action\":\"fork\",\"event\":99999999}", "from 0 to")]
    [InlineData("{\"act\":\"play\"}", "Unknown field 'act'")]
    [InlineData("play", "not valid JSON")]
    public async Task Rejects_an_invalid_control_request(string body, string expectedError) =>
        (await server.SendAsync(HttpMethod.Post, "/api/v1/runs/main/control", ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(400, expectedError);

    [Theory]
    [InlineData("{\"seed\":-1}")]
    [InlineData("{\"seed\":\"x\"}")]
    [InlineData("{\"seed\":1.5}")]
    [InlineData("{\"sead\":1}")]
    public async Task Rejects_an_invalid_seed(string body) =>
        (await server.SendAsync(HttpMethod.Post, "/api/v1/runs", ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(400, "");

    [Fact]
    public async Task A_non_json_body_returns_415() =>
        (await server.SendAsync(HttpMethod.Post, "/api/v1/runs", ServerFixture.CreateTextContent("seed=1", "text/plain"))).AssertProblem(415, "application/json");

    [Fact]
    public async Task Controlling_an_unknown_run_returns_404() =>
        (await server.PostAsync("/api/v1/runs/run-99999/control", new { action = "play" })).AssertProblem(404, "Run 'run-99999'");

    [Slow]
    [Fact]
    public async Task Creating_a_run_returns_503_at_the_run_limit()
    {
        using var small = new ServerFixture();
        for (var count = 0; count < 40; count++)
        {
            small.CreateIsolatedRun();
        }

        (await small.PostAsync("/api/v1/runs", null)).AssertProblem(503, "40 open runs");
    }

    [Slow]
    [Fact]
    public async Task The_openapi_document_lists_every_route_for_the_main_run_and_named_runs()
    {
        var paths = (await server.GetAsync("/openapi/v1.json"))["paths"];
        string[] shared =
            ["/data/{key}", "/data:batch", "/keys", "/keys/{key}/preference-list", "/keys/{key}/replicas", "/status", "/ring", "/storage", "/cluster", "/info", "/events",
                "/hints", "/hints/deliver", "/vector-clock", "/vector-clock/compare/{target_node}", "/export", "/import",
                "/cluster/join", "/cluster/leave", "/cluster/plan", "/cluster/commit", "/cluster/clear", "/cluster/forget", "/cluster/quorum",
                "/merkle-tree", "/merkle-tree/compare/{target_node}", "/merkle-tree/sync", "/vector-clock/sync", "/faults", "/faults/{id}",
                "/routing-table"];
        string[] gossip = ["/gossip/members", "/gossip/status", "/gossip/rumors", "/gossip/join", "/gossip/leave"];
        string[] expected =
        [
            .. shared.Select(route => "/api/v1" + route), .. shared.Select(route => "/api/v1/runs/{run}" + route),
            .. gossip, .. gossip.Select(route => "/api/v1/runs/{run}" + route),
            "/api/v1/runs", "/api/v1/runs/{run}", "/api/v1/runs/{run}/control", "/api/v1/runs/{run}/log", "/api/v1/runs/{run}/verdicts",
            "/api/v1/runs/{run}/export/{format}", "/api/v1/backup", "/api/v1/backup/confirm", "/api/v1/resources", "/api/v1/compare", "/api/v1/experiments", "/api/v1/experiments/{number}",
            "/api/v1/experiments/{number}/control", "/api/v1/experiments/{number}/result", "/api/v1/experiments/{number}/export/{kind}", "/health/live", "/health/ready",
        ];

        Assert.Equal(expected.Order(StringComparer.Ordinal), paths.GetPropertyNames().Order(StringComparer.Ordinal));
        var data = paths.GetProperty("/api/v1/runs/{run}/data/{key}");
        Assert.Equal(["delete", "get", "head", "put"], data.GetPropertyNames().Order(StringComparer.Ordinal));
        var named = data.GetProperty("get").GetProperty("parameters").EnumerateArray().Select(parameter => parameter.GetProperty("name").GetString());
        Assert.Equal(["run", "key", "r", "pr", "sloppy", "timeout_ms", "raw", "via", "If-Match", "If-None-Match", "If-Modified-Since", "Prefer"], named);
    }

    [Slow]
    [Fact]
    public async Task The_api_reference_page_is_served_without_a_cdn()
    {
        var page = await server.GetAsync("/scalar/");

        Assert.Equal(200, page.Status);
        Assert.Equal("text/html", page.MediaType);
        Assert.DoesNotContain("https://cdn", page.Text, StringComparison.Ordinal);
    }
}
