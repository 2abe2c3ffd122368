// Tests the API for scenario runs and archived runs.
using System.Text.Json;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Api.Runs;

public sealed class ScenarioRunEndpointTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string SmallScenario = """
        dynamokv: 1
        name: small
        seed: 3
        until: 4s
        settle: 2s
        workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
          - { id: a2, kind: siblings, max: 0, expect: fail }
        """;

    [Fact]
    public async Task A_finished_run_returns_503_without_retry_after()
    {
        var over = server.Runs.Create(ScenarioReader.Require("dynamokv: 1\nname: short\nuntil: 1s\n"), seed: null);
        over.Controls!.AdvanceTo(over.EndTime!.Value, TestContext.Current.CancellationToken);

        var reply = (await server.GetAsync($"/api/v1/runs/{over.Name}/data/k")).AssertProblem(503, "scenario ended");

        Assert.False(reply.Headers.ContainsKey("Retry-After"));
    }

    [Fact]
    public async Task A_scenario_can_be_started_run_to_the_end_and_checked()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        Assert.Equal(6, (await server.GetAsync(run))["end"].GetDouble());
        Assert.False((await server.GetAsync(run + "/verdicts"))["over"].GetBoolean());

        var status = await ControlAsync(run, new { action = "seek", to = 100 });

        Assert.Equal(6, status["now"].GetDouble());
        Assert.Contains("scenario ended", status["stopped_because"].GetString(), StringComparison.Ordinal);
        var verdicts = await server.GetAsync(run + "/verdicts");
        Assert.Equal(["run", "over", "as_expected", "verdicts", "figures"], verdicts.PropertyNames);
        Assert.True(verdicts["over"].GetBoolean());
        Assert.True(verdicts["as_expected"].GetBoolean());
        Assert.Equal(["id", "kind", "expected", "outcome", "as_expected", "sentence", "lines", "metric", "value", "low", "high"], verdicts["verdicts"][0].GetPropertyNames());
        Assert.Equal("pass", verdicts["verdicts"][0].GetProperty("outcome").GetString());
        Assert.True(verdicts["figures"].GetProperty("done").GetInt32() > 50);
    }

    [Fact]
    public async Task Accepts_a_json_scenario_and_a_separately_specified_seed()
    {
        var whole = await StartRunAsync("{\"dynamokv\":1,\"name\":\"json\",\"seed\":8,\"until\":\"1s\"}", "application/json");
        var wrapped = await StartRunAsync(JsonSerializer.Serialize(new { scenario = SmallScenario, seed = 9 }), "application/json");
        var nested = await StartRunAsync("{\"scenario\":{\"dynamokv\":1,\"name\":\"nested\",\"until\":\"1s\"}}", "application/json");
        var seedInQuery = await StartRunAsync(SmallScenario, "text/yaml; charset=utf-8", "?seed=10");

        Assert.Equal(["json", "small", "nested", "small"], await GetTitlesAsync(whole, wrapped, nested, seedInQuery));
        Assert.Equal(8, (await server.GetAsync(whole))["seed"].GetInt32());
        Assert.Equal(9, (await server.GetAsync(wrapped))["seed"].GetInt32());
        Assert.Equal(10, (await server.GetAsync(seedInQuery))["seed"].GetInt32());
    }

    [Fact]
    public async Task An_invalid_scenario_returns_each_error_with_its_line_number()
    {
        var before = server.Runs.All.Count;

        var refused = await PostAsync("dynamokv: 1\nname: wrong\nuntill: 4s\ncluster:\n  quorum: { n: 9 }\n", "application/yaml");

        refused.AssertProblem(400, "untill");
        var problems = refused["problems"].EnumerateArray().ToArray();
        Assert.True(problems.Length >= 2);
        Assert.Equal(3, problems[0].GetProperty("line").GetInt32());
        Assert.Contains("'until'", problems[0].GetProperty("reason").GetString(), StringComparison.Ordinal);
        Assert.Matches("line 5, column 3: cluster: .*n = 9", problems[1].GetProperty("sentence").GetString());
        Assert.Equal(before, server.Runs.All.Count);
    }

    [Theory]
    [InlineData("text/plain", "x", 415, "application/yaml")]
    [InlineData("application/json", "{\"scenario\":1}", 400, "")]
    [InlineData("application/json", "[1]", 400, "must be a JSON object")]
    [InlineData("application/yaml", "\"", 400, "")]
    public async Task Rejects_a_body_that_is_not_a_scenario(string type, string body, int status, string expectedError) =>
        (await PostAsync(body, type)).AssertProblem(status, expectedError);

    [Fact]
    public async Task The_log_endpoint_streams_the_whole_log_or_a_range()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 2 });
        var count = (await server.GetAsync(run))["event_count"].GetInt32();

        var whole = await server.GetAsync(run + "/log");
        var part = await server.GetAsync(run + "/log?from=5&to=7");

        Assert.Equal("application/x-ndjson", whole.MediaType);
        Assert.Equal(count, SplitLines(whole).Length);
        Assert.Equal(SplitLines(whole)[4..7], SplitLines(part));
        Assert.Equal(["n", "at"], JsonElement.Parse(SplitLines(part)[0]).GetPropertyNames()[..2]);
        (await server.GetAsync(run + "/log?from=7&to=5")).AssertProblem(400, "'to' (5)", "'from' (7)");
        (await server.GetAsync(run + "/log?from=0")).AssertProblem(400, "from");
    }

    [Fact]
    public async Task Manual_actions_are_exported_as_a_scenario_that_reproduces_the_run()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 1 });
        server.Runs.Find(run.Split('/')[^1])!.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Unsynced));
        await server.PutAsync(run + "/data/mine", new { value = "milk" });
        await ControlAsync(run, new { action = "pause" });
        var log = SplitLines(await server.GetAsync(run + "/log"));

        var file = await server.GetAsync(run + "/export/scenario");

        Assert.Equal("application/yaml", file.MediaType);
        Assert.Contains("attachment; filename=\"small-seed-3-run-", file.Headers["Content-Disposition"], StringComparison.Ordinal);
        Assert.Contains("crash: { node: B, lose: unsynced }", file.Text, StringComparison.Ordinal);
        Assert.Contains("value: milk", file.Text, StringComparison.Ordinal);
        var again = await StartRunAsync(file.Text, "application/yaml");
        await ControlAsync(again, new { action = "seek", to = 100 });
        Assert.Equal(log, SplitLines(await server.GetAsync(again + "/log"))[..log.Length]);
    }

    [Slow]
    [Fact]
    public async Task A_run_can_be_exported_as_a_shiviz_log_or_as_offline_html()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 100 });

        var html = await server.GetAsync(run + "/export/html");
        var shiviz = await server.GetAsync(run + "/export/shiviz");
        var log = await server.GetAsync(run + "/export/log");

        Assert.Equal("text/html", html.MediaType);
        Assert.StartsWith("attachment", html.Headers["Content-Disposition"], StringComparison.Ordinal);
        // Long names contain word break tags.
        Assert.Contains("no_lost_acked_writes", html.Text.Replace("<wbr>", "", StringComparison.Ordinal), StringComparison.Ordinal);
        Assert.DoesNotContain("https://", html.Text, StringComparison.Ordinal);
        Assert.Matches("(?m)^A \\{\"A\": 1", shiviz.Text);
        Assert.Equal((await server.GetAsync(run + "/log")).Text, log.Text);
        (await server.GetAsync(run + "/export/pdf")).AssertProblem(404, "log, scenario, shiviz or html");
    }

    [Slow]
    [Fact]
    public async Task A_closed_run_is_archived_and_can_be_reopened_and_forked()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 2 });
        var log = (await server.GetAsync(run + "/log")).Text;
        server.Runs.Close(run.Split('/')[^1]);
        var stored = (await server.GetAsync("/api/v1/runs"))["stored"].EnumerateArray().First(one => one.GetProperty("title").GetString() == "small");
        var url = stored.GetProperty("url").GetString()!;

        var kept = await server.GetAsync(url);
        Assert.True(kept.PropertyNames.Contains("log_hash"), kept.Text);
        Assert.Equal(stored.GetProperty("log_hash").GetString(), kept["log_hash"].GetString());
        Assert.Equal(log, (await server.GetAsync(url + "/log")).Text);
        Assert.Contains("name: small", (await server.GetAsync(url + "/export/scenario")).Text, StringComparison.Ordinal);
        Assert.False((await server.GetAsync(url + "/verdicts"))["over"].GetBoolean());
        (await server.GetAsync(url + "/keys")).AssertProblem(409, "not open", "/control");

        var fork = await server.PostAsync(url + "/control", new { action = "fork", @event = 30 });
        Assert.Equal(201, fork.Status);
        var open = await server.PostAsync(url + "/control", new { action = "pause" });
        Assert.Equal(stored.GetProperty("run").GetString(), open["stored_as"].GetString());
        Assert.Equal(log, (await server.GetAsync(open["url"].GetString() + "/log")).Text);
        Assert.Equal(open["run"].GetString(), (await server.GetAsync(url))["run"].GetString());
    }

    [Fact]
    public async Task Any_run_except_the_main_run_can_be_deleted()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 1 });

        var deleteResponse = await server.SendAsync(HttpMethod.Delete, run);

        Assert.Equal(200, deleteResponse.Status);
        Assert.Contains("deleted from the archive", deleteResponse["message"].GetString(), StringComparison.Ordinal);
        (await server.GetAsync(run)).AssertProblem(404, "Run '", "not found");
        (await server.SendAsync(HttpMethod.Delete, "/api/v1/runs/main")).AssertProblem(409, "'main' is shared");
        (await server.GetAsync("/api/v1/runs/stored-999999")).AssertProblem(404, "stored-999999", "not found");
    }

    [Fact]
    public async Task Seeking_backward_returns_409_and_suggests_a_fork()
    {
        var run = await StartRunAsync(SmallScenario, "application/yaml");
        await ControlAsync(run, new { action = "seek", to = 2 });

        (await server.PostAsync(run + "/control", new { action = "seek", to = 1 })).AssertProblem(409, "backward", "fork");
    }

    private async Task<string> StartRunAsync(string body, string type, string query = "")
    {
        var created = await server.SendAsync(HttpMethod.Post, "/api/v1/runs" + query, CreateContent(body, type));
        Assert.True(created.Status == 201, created.Text);
        return created["url"].GetString()!;
    }

    private Task<BufferedResponse> PostAsync(string body, string type) => server.SendAsync(HttpMethod.Post, "/api/v1/runs", CreateContent(body, type));

    private static StringContent CreateContent(string body, string type) => new(body, System.Net.Http.Headers.MediaTypeHeaderValue.Parse(type));

    private async Task<BufferedResponse> ControlAsync(string run, object action)
    {
        var reply = await server.PostAsync(run + "/control", action);
        Assert.True(reply.Status == 200, reply.Text);
        return reply;
    }

    private async Task<string[]> GetTitlesAsync(params string[] runs)
    {
        var titles = new List<string>();
        foreach (var run in runs)
        {
            titles.Add((await server.GetAsync(run))["title"].GetString()!);
        }

        return [.. titles];
    }

    private static string[] SplitLines(BufferedResponse reply) => reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
