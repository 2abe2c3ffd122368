// Tests how faults behave over HTTP in a run that was created from a scenario.
using System.Text.Json;
using DynamoKv.Engine.Projections;

namespace DynamoKv.Tests.Api.Faults;

public sealed class ScenarioFaultEndpointTests(SharedServer server) : IAsyncLifetime
{
    private readonly List<string> _runs = [];

    [Theory]
    [InlineData("""{"crash": {"node": "random(2)"}}""")]
    [InlineData("""{"partition": {"shape": "halves"}}""")]
    public async Task A_fault_without_an_id_depends_only_on_the_seed(string fault)
    {
        var effects = new HashSet<(string?, string?)>();
        for (var repeat = 0; repeat < 3; repeat++)
        {
            var created = await InjectAsync(await StartAsync(), fault);
            effects.Add((created["id"].GetString(), created["description"].GetString()));
        }

        Assert.Single(effects);
    }

    [Fact]
    public async Task A_generated_id_avoids_the_ids_that_are_in_use()
    {
        var run = await StartAsync("faults: [{ id: fault-3, at: 5s, pause: { node: A } }]");
        await InjectAsync(run, """{"id": "fault-2", "disk": {"node": "A", "full": true}}""");

        var created = await InjectAsync(run, """{"disk": {"node": "B", "full": true}}""");

        Assert.Equal("fault-4", created["id"].GetString());
    }

    [Theory]
    [InlineData("20s", """{"pause": {"node": "A"}}""", 20.0)]
    [InlineData("20s", """{"for": "5s", "pause": {"node": "A"}}""", 5.0)]
    [InlineData("20s", """{"for": "1h", "pause": {"node": "A"}}""", 20.0)]
    [InlineData("20s", """{"at": "3s", "pause": {"node": "A"}}""", 20.0)]
    [InlineData("20s", """{"for": "2s", "in_turn": "1s", "pause": {"node": ["A", "B"]}}""", 5.0)]
    [InlineData("72000h", """{"pause": {"node": "A"}}""", null)]
    public async Task An_injected_fault_reports_when_it_ends(string until, string fault, double? end)
    {
        var run = await StartAsync(until: until);

        var created = await InjectAsync(run, fault);

        Assert.Equal(end, GetExpiry(created.Json));
        Assert.Equal(end, GetExpiry(Assert.Single(await ListAsync(run))));
    }

    [Fact]
    public async Task A_fault_that_the_scenario_will_not_end_reports_no_end()
    {
        var run = await StartAsync("settle: 10s", until: "1s");
        Assert.Null(GetExpiry((await InjectAsync(run, """{"join": {"node": "F"}}""")).Json));
        await SeekAsync(run, 1);

        Assert.Null(GetExpiry((await InjectAsync(run, """{"pause": {"node": "A"}}""")).Json));
    }

    [Fact]
    public async Task The_parts_of_scenario_faults_report_when_they_end()
    {
        var run = await StartAsync("""
            faults:
              - { id: x, at: 1s, for: 3s, crash: { node: A } }
              - { id: y, at: 1s, disk: { node: B, full: true } }
            """);
        await SeekAsync(run, 2);

        var ends = (await ListAsync(run)).Select(fault => (fault.GetProperty("id").GetString(), GetExpiry(fault)));

        Assert.Equal([("crash-A", 4.0), ("y", 20.0)], ends);
    }

    [Theory]
    [InlineData("at: 1s, crash: { node: A }")]
    [InlineData("at: 1s, for: 5s, pause: { node: [A, B] }")]
    [InlineData("at: 1s, disk: { node: all, full: true }")]
    [InlineData("at: 1s, partition: { shape: halves }")]
    [InlineData("at: 1s, for: 8s, partition: { shape: swizzle_clog }")]
    [InlineData("at: 1s, cut: { from: [A, B], to: C }")]
    [InlineData("at: 1s, for: 1500ms, in_turn: 0s, crash: { node: all }")]
    [InlineData("at: 2500ms, crash: { node: A }")]
    [InlineData("every: 700ms, between: [0s, 10s], for: 1s, clock: { node: A, offset: 1s }")]
    [InlineData("on: { event: hint.stored }, crash: { node: event.node }")]
    public async Task A_scenario_fault_is_healed_by_its_id_and_the_export_replays_the_heal(string fault)
    {
        var run = await StartAsync($"faults:\n  - {{ id: x, {fault} }}");
        await SeekAsync(run, 2);

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).Status);

        Assert.Empty(await ListAsync(run));
        await SeekAsync(run, 3);
        Assert.Empty(await ListAsync(run));
        Assert.Equal(404, (await server.SendAsync(HttpMethod.Delete, run + "/faults/x")).Status);
        await AssertExportReplaysAsync(run, 3);
    }

    [Theory]
    [InlineData("crash: { node: [A, B] }", "crash-A", "crash-B")]
    [InlineData("disk: { node: [A, B], full: true }", "x%2FA", "x/B")]
    public async Task One_part_of_a_scenario_fault_can_be_healed(string fault, string part, string rest)
    {
        var run = await StartAsync($"faults:\n  - {{ id: x, at: 1s, {fault} }}");
        await SeekAsync(run, 2);

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, $"{run}/faults/{part}")).Status);

        Assert.Equal(rest, Assert.Single(await ListAsync(run)).GetProperty("id").GetString());
    }

    [Theory]
    [InlineData("")]
    [InlineData("network: { client: 5ms }")]
    public async Task A_lost_response_is_unknown_to_the_caller_and_to_the_run(string network)
    {
        var run = await StartAsync(network, until: "1h");
        await InjectAsync(run, """{"id": "x", "cut": {"from": "all", "to": "clients"}}""");

        var put = await server.PutAsync(run + "/data/cart", new { value = "milk" });

        put.AssertProblem(504, "dropped its response", "unknown");
        Assert.DoesNotContain("No replica", put.Text, StringComparison.Ordinal);
        var figures = (await server.GetAsync(run + "/verdicts"))["figures"];
        Assert.Equal((0, 1), (figures.GetProperty("done").GetInt32(), figures.GetProperty("unknown").GetInt32()));
        var head = server.Runs.All.Single(open => run.EndsWith($"/{open.Name}", StringComparison.Ordinal)).Current.Head;
        Assert.Equal(OperationState.Unknown, Assert.Single(head.Operations).State);
        var replay = await server.GetAsync(run + "/export/html");
        Assert.Contains("1 with unknown outcome, 0 in progress", replay.Text, StringComparison.Ordinal);
        await server.SendAsync(HttpMethod.Delete, run + "/faults/x");
        Assert.Equal("milk", (await server.GetAsync(run + "/data/cart"))["value"].GetString());
        var later = Math.Ceiling((await server.GetAsync(run))["now"].GetDouble()) + 1;
        await SeekAsync(run, later);
        await AssertExportReplaysAsync(run, later);
    }

    [Fact]
    public async Task A_dropped_request_is_reported_and_counted_as_failed()
    {
        var run = await StartAsync("faults: [{ id: x, at: 0s, cut: { from: clients, to: all } }]");
        await SeekAsync(run, 1);

        var put = await server.PutAsync(run + "/data/cart", new { value = "milk" });

        put.AssertProblem(504, "dropped the request");
        Assert.Equal(1, (await server.GetAsync(run + "/verdicts"))["figures"].GetProperty("failed").GetInt32());
    }

    [Fact]
    public async Task The_replay_does_not_call_requests_in_progress_unknown()
    {
        var run = await StartAsync("network: { client: 100ms }\nworkload: { clients: 20, rate: { open: 50/s } }");
        await SeekAsync(run, 2);

        var replay = await server.GetAsync(run + "/export/html");

        Assert.Matches(" 0 with unknown outcome, [1-9][0-9]* in progress", replay.Text);
    }

    [Fact]
    public async Task A_timeout_names_the_entry_node_that_did_not_respond()
    {
        var run = await StartAsync("faults: [{ id: x, at: 500ms, pause: { node: A } }]");
        await SeekAsync(run, 1);

        (await server.GetAsync(run + "/data/cart?via=A")).AssertProblem(504, "No response arrived from node A");
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var run in _runs)
        {
            await server.SendAsync(HttpMethod.Delete, run);
        }
    }

    private static double? GetExpiry(JsonElement fault) => fault.GetProperty("expires_at").Deserialize<double?>();

    private async Task AssertExportReplaysAsync(string run, double seconds)
    {
        var log = (await server.GetAsync(run + "/export/log")).Text;
        var replay = await StartFileAsync((await server.GetAsync(run + "/export/scenario")).Text);
        await SeekAsync(replay, seconds);
        Assert.Equal(log, (await server.GetAsync(replay + "/export/log")).Text);
    }

    private Task<string> StartAsync(string sections = "", string until = "20s") =>
        StartFileAsync($"dynamokv: 1\nname: faults\nseed: 42\nuntil: {until}\n{sections}\n");

    private async Task<string> StartFileAsync(string file)
    {
        var created = await server.SendAsync(
            HttpMethod.Post, "/api/v1/runs", ServerFixture.CreateTextContent(file, "application/yaml"));
        Assert.True(created.Status == 201, created.Text);
        _runs.Add(created["url"].GetString()!);
        return _runs[^1];
    }

    private async Task<BufferedResponse> InjectAsync(string run, string fault)
    {
        var created = await server.SendAsync(
            HttpMethod.Post, run + "/faults", ServerFixture.CreateTextContent(fault, "application/json"));
        Assert.True(created.Status == 201, created.Text);
        return created;
    }

    private async Task<JsonElement[]> ListAsync(string run) =>
        [.. (await server.GetAsync(run + "/faults"))["faults"].EnumerateArray()];

    private async Task SeekAsync(string run, double to) =>
        Assert.Equal(200, (await server.PostAsync(run + "/control", new { action = "seek", to })).Status);
}
