// Tests for the experiment and run comparison endpoints.
using System.Net.Http.Headers;
using DynamoKv.Tests.Experiments.Sweeps;

namespace DynamoKv.Tests.Api.Runs;

public sealed class ExperimentEndpointTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string BasePath = "/api/v1/experiments";

    private static readonly string[] StatusFieldNames =
        ["id", "name", "kind", "state", "parts", "done", "parts_per_second", "seconds_left", "begun_at", "ended_at", "message", "url"];

    [Fact]
    public async Task A_published_experiment_can_be_started_by_name()
    {
        var started = await server.PostAsync(BasePath, new { name = "figure-3", size = "quick" });
        Assert.Equal((201, started["url"].GetString()), (started.Status, started.Headers["Location"]));

        var done = await WaitForCompletionAsync(started["url"].GetString()!);

        Assert.Equal(StatusFieldNames, done.PropertyNames);
        Assert.Equal(("figure-3", "published", "done"), (done["name"].GetString(), done["kind"].GetString(), done["state"].GetString()));
        Assert.Equal(done["parts"].GetInt32(), done["done"].GetInt32());
        var result = await server.GetAsync(started["url"].GetString() + "/result");
        Assert.Equal(["name", "title", "claim", "source", "seeds", "done", "parts", "agrees", "rows", "cells", "plots"], result.PropertyNames);
        Assert.Equal("yes", result["agrees"].GetString());
        Assert.Equal(["what", "published", "independent", "measured", "interval", "n", "agrees", "reason"], result["rows"][0].GetPropertyNames());
        var csv = await server.GetAsync(started["url"].GetString() + "/export/csv");
        Assert.Equal(("text/csv", true), (csv.MediaType, csv.Text.StartsWith("figure,published,", StringComparison.Ordinal)));
        Assert.Contains("filename=\"figure-3.csv\"", csv.Headers["Content-Disposition"], StringComparison.Ordinal);
        (await server.GetAsync(started["url"].GetString() + "/export/means")).AssertProblem(404, "'means'", "csv or json.");
    }

    [Slow]
    [Fact]
    public async Task A_parameter_sweep_can_be_run_exported_and_deleted()
    {
        var started = await server.SendAsync(HttpMethod.Post, BasePath, CreateYamlContent(TwoCellSweepScenario.Yaml));
        Assert.True(started.Status == 201, started.Text);
        var url = started["url"].GetString()!;

        Assert.Equal("done", (await WaitForCompletionAsync(url))["state"].GetString());
        var cells = (await server.GetAsync(url + "/result"))["cells"];

        Assert.Equal(["1", "3"], cells.EnumerateArray().Select(cell => cell.GetProperty("values").GetProperty("cluster.quorum.r").GetString()));
        Assert.Equal(["title", "values", "runs", "as_expected", "figures"], cells[0].GetPropertyNames());
        Assert.Equal(2, cells[0].GetProperty("figures")[0].GetProperty("seeds").EnumerateObject().Count());
        (string, string, int)[] tables =
            [("runs", "scenario,cluster.quorum.r,seed,", 4), ("means", "scenario,cluster.quorum.r,runs,", 2), ("verdicts", "figure,published,", 2)];
        foreach (var (kind, header, rows) in tables)
        {
            var table = await server.GetAsync($"{url}/export/{kind}");
            Assert.StartsWith(header, table.Text, StringComparison.Ordinal);
            Assert.Equal(("text/csv", rows + 1), (table.MediaType, table.Text.Trim().Split('\n').Length));
            Assert.Contains($"=\"two-cells-{kind}.csv\"", table.Headers["Content-Disposition"], StringComparison.Ordinal);
        }

        var (timeline, periods) =
            (await server.GetAsync($"{url}/export/timeline"), await server.GetAsync($"{url}/export/periods"));
        Assert.StartsWith("scenario,cluster.quorum.r,from_s,", timeline.Text, StringComparison.Ordinal);
        Assert.InRange(timeline.Text.Trim().Split('\n').Length, 61, 201);
        Assert.StartsWith("scenario,cluster.quorum.r,period,", periods.Text, StringComparison.Ordinal);
        Assert.Contains((await server.GetAsync(BasePath))["experiments"].EnumerateArray(), one => one.GetProperty("url").GetString() == url);
        (await server.PostAsync(url + "/control", new { action = "resume" })).AssertProblem(409, "already finished");
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, url)).Status);
        (await server.GetAsync(url)).AssertProblem(404, "Experiment '", "not found");
    }

    [Slow]
    [Fact]
    public async Task A_canceled_experiment_keeps_its_progress_and_can_be_resumed()
    {
        var url = (await server.PostAsync(BasePath, new { name = "pbs-table-4", size = "full" }))["url"].GetString()!;
        var running = await PollUntilAsync(url, one => one["done"].GetInt32() > 0);
        Assert.Equal("running", running["state"].GetString());
        Assert.True(running["parts_per_second"].GetDouble() > 0 && running["seconds_left"].GetDouble() > 0);

        Assert.Equal("cancelled", (await server.PostAsync(url + "/control", new { action = "cancel" }))["state"].GetString());
        var kept = (await server.GetAsync(url))["done"].GetInt32();
        Assert.True(kept > 0);
        Assert.Equal("unknown", (await server.GetAsync(url + "/result"))["agrees"].GetString());

        await server.PostAsync(url + "/control", new { action = "resume" });
        await PollUntilAsync(url, one => one["done"].GetInt32() > kept);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, url)).Status);
    }

    [Theory]
    [InlineData("{\"name\":\"there-is-none\"}", 400, "no published result")]
    [InlineData("{\"name\":\"figure-3\",\"size\":\"huge\"}", 400, "quick or full")]
    [InlineData("{\"name\":\"figure-3\",\"seed\":1}", 400, "GET /api/v1/experiments")]
    [InlineData("{}", 400, "GET /api/v1/experiments")]
    [InlineData("{\"nme\":\"figure-3\"}", 400, "'nme'")]
    [InlineData("{\"scenario\":\"dynamokv: 1\\nname: x\\nuntill: 4s\\n\"}", 400, "untill")]
    [InlineData("{\"name\":\"y\",\"scenario\":\"dynamokv: 1\\nname: x\\nuntil: 4s\\n\"}", 400, "cannot be combined with a scenario")]
    public async Task An_invalid_experiment_request_returns_400_with_an_explanation(string body, int status, string expectedError) =>
        (await server.SendAsync(HttpMethod.Post, BasePath, ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(status, expectedError);

    [Fact]
    public async Task Rejects_an_unknown_experiment_or_control_action()
    {
        (await server.GetAsync(BasePath + "/x")).AssertProblem(404, "GET /api/v1/experiments");
        var url = (await server.PostAsync(BasePath, new { name = "figure-3" }))["url"].GetString()!;
        (await server.PostAsync(url + "/control", new { action = "stop" })).AssertProblem(400, "cancel or resume");
    }

    [Fact]
    public async Task Comparing_two_runs_reports_where_they_diverge()
    {
        var (one, other) = (await CreateFinishedRunAsync(seed: 3), await CreateFinishedRunAsync(seed: 4));
        var compared = await server.GetAsync($"/api/v1/compare?a={one}&b={other}");

        Assert.Equal(["first", "second", "part_at", "shared_events", "cut", "first_line", "second_line", "clients", "figures", "verdicts"], compared.PropertyNames);
        Assert.Equal((one, other), (compared["first"].GetProperty("run").GetString(), compared["second"].GetProperty("run").GetString()));
        var part = compared["part_at"].GetInt64();
        Assert.Equal(part - 1, compared["shared_events"].GetInt64());
        var lines = (await server.GetAsync($"/api/v1/runs/{one}/log?from={part}&to={part}")).Text.Trim();
        Assert.Equal(lines, compared["first_line"].GetString());
        var done = compared["figures"].EnumerateArray().Single(metric => metric.GetProperty("name").GetString() == "done");
        Assert.Equal(done.GetProperty("second").GetDouble() - done.GetProperty("first").GetDouble(), done.GetProperty("difference").GetDouble());
        Assert.Equal("a1", compared["verdicts"][0].GetProperty("id").GetString());

        Assert.StartsWith("c", compared["clients"].GetProperty("client").GetString(), StringComparison.Ordinal);

        var same = await server.GetAsync($"/api/v1/compare?a={one}&b={one}");
        Assert.Equal(System.Text.Json.JsonValueKind.Null, same["part_at"].ValueKind);
        (await server.GetAsync($"/api/v1/compare?a={one}&b=run-7777")).AssertProblem(404, "Run 'run-7777'");
        (await server.GetAsync($"/api/v1/compare?a={one}")).AssertProblem(400, "'b' is required");
    }

    private static StringContent CreateYamlContent(string text) => new(text, MediaTypeHeaderValue.Parse("application/yaml"));

    private async Task<string> CreateFinishedRunAsync(int seed)
    {
        var url = (await server.SendAsync(HttpMethod.Post, $"/api/v1/runs?seed={seed}", CreateYamlContent(
            "dynamokv: 1\nname: small\nuntil: 2s\nworkload: { clients: 2, rate: { open: 20/s } }\nassert:\n  - { id: a1, kind: no_lost_acked_writes }\n")))["url"].GetString()!;
        await server.PostAsync(url + "/control", new { action = "seek", to = 100 });
        return url.Split('/')[^1];
    }

    private Task<BufferedResponse> WaitForCompletionAsync(string url) => PollUntilAsync(url, one => one["state"].GetString() is "done" or "failed");

    // Polls the URL until the predicate is true, for up to two minutes.
    private async Task<BufferedResponse> PollUntilAsync(string url, Func<BufferedResponse, bool> predicate)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while (true)
        {
            timeout.Token.ThrowIfCancellationRequested();
            if (await server.GetAsync(url) is var reply && predicate(reply))
            {
                return reply;
            }
        }
    }
}
