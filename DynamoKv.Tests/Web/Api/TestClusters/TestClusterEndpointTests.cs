using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.Api.TestClusters;

/// <summary>Tests how a program creates, uses and controls a test cluster.</summary>
public sealed class TestClusterEndpointTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    [Fact]
    public async Task A_test_cluster_has_the_production_profile_and_does_not_end()
    {
        using var cluster = await CreateAsync("cluster: { nodes: [X, Y, Z] }");

        Assert.Equal(ProtocolProfile.Production, cluster.Scenario.Cluster.Profile);
        Assert.Equal(200, (await ControlAsync(cluster, new { action = "advance", seconds = 100 })).Status);
        Assert.Equal(200, await PutAsync(cluster, "k"));
        Assert.Equal(["X", "Y", "Z"], cluster.Current.Head.Nodes.Keys.Select(node => node.Value));
        Assert.Equal(1, cluster.KeyCount);
    }

    [Theory]
    [InlineData("&play=to_end", "", 400, "Remove 'play'")]
    [InlineData("&clock=real_time", "", 400, "Remove 'play'")]
    [InlineData("", "until: 5s", 400, "'until' cannot be used")]
    [InlineData("", "cluster: { nodes: [A, A] }", 400, "invalid")]
    public async Task An_invalid_request_for_a_cluster_is_refused(string query, string body, int status, string error)
    {
        using var content = ServerFixture.CreateTextContent(body, "application/yaml");

        (await server.SendAsync(HttpMethod.Post, "/api/v1/runs?preset=test" + query, content)).AssertProblem(status, error);
    }

    [Fact]
    public async Task A_lost_response_closes_the_connection_after_the_write_is_stored()
    {
        using var cluster = await CreateAsync();
        await ControlAsync(cluster, new { action = "lose_write_response" });

        Assert.Equal(404, await GetAsync(cluster, "k"));
        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "k"));

        Assert.InRange(cluster.Current.Playback.Now.SinceStart.TotalSeconds, 1, 1.1);
        Assert.Equal(OperationState.Unknown, cluster.Current.Head.Operations[^1].State);
        Assert.Equal(200, await GetAsync(cluster, "k"));
        Assert.Single(cluster.ReadLog(1, int.MaxValue), entry => entry.What is WorldEvent.ClientLeft);
        Assert.Equal(200, await PutAsync(cluster, "k"));
    }

    [Fact]
    public async Task The_response_to_a_rejected_conditional_write_can_be_lost()
    {
        using var cluster = await CreateAsync();
        await ControlAsync(cluster, new { action = "lose_write_response" });

        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "k", ifMatch: "*"));

        Assert.Equal(412, await PutAsync(cluster, "k", ifMatch: "*"));
    }

    [Fact]
    public async Task A_lost_response_in_a_batch_stops_the_later_lines()
    {
        using var cluster = await CreateAsync();
        await ControlAsync(cluster, new { action = "lose_write_response" });
        using var lines = ServerFixture.CreateTextContent(
            """
            {"op":"put","key":"first","value":"1"}
            {"op":"put","key":"second","value":"2"}
            """,
            "application/x-ndjson");

        await Assert.ThrowsAsync<HttpRequestException>(() => SendAsync(cluster, HttpMethod.Post, "data:batch", lines));

        Assert.Equal((200, 404), (await GetAsync(cluster, "first"), await GetAsync(cluster, "second")));
    }

    [Fact]
    public async Task Retries_without_a_sleep_outlast_a_crash_of_every_node()
    {
        using var cluster = await CreateAsync();
        await InjectAsync(cluster, """{"crash": {"node": "all"}, "for": "2500ms"}""");

        for (var attempt = 0; attempt < 3; attempt++)
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "k"));
        }

        Assert.Equal(200, await PutAsync(cluster, "k"));
    }

    [Fact]
    public async Task A_server_error_advances_the_time_by_a_second()
    {
        using var cluster = await CreateAsync("cluster: { nodes: [A, B, C] }");
        await InjectAsync(cluster, """{"crash": {"node": ["B", "C"]}}""");

        Assert.InRange(await PutAsync(cluster, "k"), 503, 504);

        var response = Assert.Single(cluster.ReadLog(1, int.MaxValue), entry => entry.What is WorldEvent.ClientHeard);
        Assert.Equal(response.At + TimeSpan.FromSeconds(1), cluster.Current.Playback.Now);
    }

    [Fact]
    public async Task An_unanswered_write_closes_the_connection_after_ten_seconds_and_takes_effect_later()
    {
        using var cluster = await CreateAsync();
        await InjectAsync(cluster, """{"pause": {"node": "A"}}""");

        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "k?via=A"));

        Assert.Equal(11, cluster.Current.Playback.Now.SinceStart.TotalSeconds, 0.1);
        Assert.Equal(404, await GetAsync(cluster, "k?via=B"));
        Assert.Equal(200, (await ControlAsync(cluster, new { action = "settle" })).Status);
        Assert.Equal(200, await GetAsync(cluster, "k?via=B"));
    }

    [Theory]
    [InlineData("""{"crash": {"node": "B"}, "for": "30m"}""")]
    [SlowData("""{"crash": {"node": "B"}, "for": "30h"}""")]
    [SlowData("""{"pause": {"node": "B"}, "at": "5h", "for": "30h"}""")]
    [SlowData("""{"partition": {"shape": "halves"}, "for": "47h"}""")]
    public async Task After_two_days_values_have_expired_faults_have_ended_and_every_node_serves(string fault)
    {
        using var cluster = await CreateAsync();
        await PutAsync(cluster, "short?ttl_seconds=172000");
        await PutAsync(cluster, "long?ttl_seconds=173000");
        await ControlAsync(cluster, new { action = "settle" });
        await InjectAsync(cluster, fault);

        await ControlAsync(cluster, new { action = "advance", seconds = 172_800 });

        Assert.InRange(cluster.Current.Playback.LastEvent, 1, 200_000);
        Assert.Empty(cluster.ActivePlannedFaults);
        foreach (var node in cluster.Current.Head.Nodes.Keys)
        {
            Assert.Equal(404, await GetAsync(cluster, $"short?r=3&via={node}"));
            Assert.Equal(200, await GetAsync(cluster, $"long?r=3&via={node}"));
            Assert.Equal(200, await PutAsync(cluster, $"new-{node}?w=3&sloppy=false&via={node}"));
        }
    }

    [Slow]
    [Fact]
    public async Task A_saved_scenario_and_a_fork_repeat_the_run()
    {
        using var cluster = await CreateAsync();
        await ControlAsync(cluster, new { action = "lose_write_response" });
        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "k"));
        await InjectAsync(cluster, """{"crash": {"node": "B"}}""");
        await ControlAsync(cluster, new { action = "advance", seconds = 1_000 });
        await ControlAsync(cluster, new { action = "settle" });
        await PutAsync(cluster, "k");
        var log = cluster.ReadLog(1, int.MaxValue);

        var saved = Engine.Scenarios.ScenarioReader.Read(Engine.Scenarios.ScenarioWriter.Write(cluster.SaveAsScenario()!));
        using var replay = new SimulationRun(saved.File!.ToScenario(), new MemoryStoreFactory());
        replay.RunUntil(cluster.Current.Playback.Now);
        var fork = await cluster.Controls!.ForkAsync(log.Count);

        Assert.Equal(log.Select(Describe), replay.Log.Take(log.Count).Select(Describe));
        Assert.Equal(log.Count, fork.LastEvent);

        static (Instant, Type) Describe(LogEntry entry) => (entry.At, entry.What.GetType());
    }

    [Fact]
    public async Task Opening_the_cluster_in_the_lab_does_not_play_it()
    {
        using var cluster = await CreateAsync();

        using var viewer = new RunViewer(cluster, TimeProvider.System);

        Assert.False(viewer.State.IsPlaying);
        Assert.False(cluster.Current.Playback.IsAdvancing);
    }

    [Fact]
    public async Task Beginning_a_test_gives_an_empty_cluster_at_the_same_address()
    {
        using var first = await CreateAsync("cluster: { nodes: [X, Y, Z] }");
        for (var test = 0; test < 2; test++)
        {
            await PutAsync(first, "k");
            Assert.Equal(200, (await ControlAsync(first, new { action = "start_faults" })).Status);
            await InjectAsync(first, """{"crash": {"node": "X"}}""");

            Assert.Equal(200, (await ControlAsync(first, new { action = "begin_test", name = "a b/ü" })).Status);

            Assert.Equal(404, await GetAsync(first, "k?r=3&sloppy=false"));
        }

        using var last = (SimulationSession)server.Runs.Find(first.Name)!;
        Assert.Equal(["X", "Y", "Z"], last.Current.Head.Nodes.Keys.Select(node => node.Value));
        Assert.Throws<RunStoppedException>(() => first.TestCluster!.Settle());
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(" ", 1)]
    [InlineData("a\nb", 1)]
    [InlineData("a\0", 1)]
    [InlineData("a", 1_001)]
    public async Task A_test_needs_a_name_that_fits_on_a_line(string? text, int count)
    {
        using var cluster = await CreateAsync();
        var name = text is null ? null : string.Concat(Enumerable.Repeat(text, count));

        (await ControlAsync(cluster, new { action = "begin_test", name })).AssertProblem(400, "'name' must be");

        Assert.Same(cluster, server.Runs.Find(cluster.Name));
    }

    [Fact]
    public async Task Invalid_control_requests_say_what_to_do()
    {
        using var cluster = await CreateAsync();

        (await ControlAsync(cluster, new { action = "advance" })).AssertProblem(400, "'seconds' must be");
        (await ControlAsync(cluster, new { action = "advance", seconds = -1 })).AssertProblem(400, "'seconds' must be");
        (await ControlAsync(cluster, new { action = "advance", seconds = 1e12 })).AssertProblem(400, "'seconds' must be");
        (await ControlAsync(cluster, new { action = "settle", seconds = 1 })).AssertProblem(400, "only with the action");
        Assert.Equal(200, (await ControlAsync(cluster, new { action = "start_faults" })).Status);
        (await ControlAsync(cluster, new { action = "start_faults" })).AssertProblem(409, "begin_test");
        (await server.PostAsync("/api/v1/runs/main/control", new { action = "settle" })).AssertProblem(409, "preset=test");
    }

    private async Task<SimulationSession> CreateAsync(string sections = "")
    {
        using var content = ServerFixture.CreateTextContent(sections, "application/yaml");
        var created = await server.SendAsync(HttpMethod.Post, "/api/v1/runs?preset=test", content);
        var name = created["run"].GetString()!;
        Assert.Equal(new Uri(server.Client.BaseAddress!, $"/test/{name}").ToString(), created["base_url"].GetString());
        return (SimulationSession)server.Runs.Find(name)!;
    }

    private Task<BufferedResponse> ControlAsync(SimulationSession cluster, object body) =>
        SendAsync(cluster, HttpMethod.Post, "control", JsonContent.Create(body));

    private async Task InjectAsync(SimulationSession cluster, string fault)
    {
        var response = await SendAsync(
            cluster, HttpMethod.Post, "faults", ServerFixture.CreateTextContent(fault, "application/json"));
        Assert.True(response.Status == 201, response.Text);
    }

    private async Task<int> GetAsync(SimulationSession cluster, string key) =>
        (await SendAsync(cluster, HttpMethod.Get, $"data/{key}", null)).Status;

    private async Task<int> PutAsync(SimulationSession cluster, string key, string? ifMatch = null) =>
        (await SendAsync(cluster, HttpMethod.Put, $"data/{key}", new StringContent("v"), ifMatch)).Status;

    private async Task<BufferedResponse> SendAsync(
        SimulationSession cluster, HttpMethod method, string route, HttpContent? content, string? ifMatch = null)
    {
        using var request = new HttpRequestMessage(method, $"/test/{cluster.Name}/api/v1/{route}") { Content = content };
        if (ifMatch is not null)
        {
            request.Headers.Add("If-Match", ifMatch);
        }

        using var response = await server.Client.SendAsync(request).WaitAsync(Eventually.Timeout);
        return await BufferedResponse.ReadAsync(response);
    }
}
