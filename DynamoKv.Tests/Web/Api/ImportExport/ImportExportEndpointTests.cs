// Tests exporting the live data of one run and importing it into another.
using System.Text.Json;

namespace DynamoKv.Tests.Api.ImportExport;

public sealed class ImportExportEndpointTests(SharedServer server)
{
    [Fact]
    public async Task Export_and_import_preserve_siblings_and_binary_values()
    {
        var source = server.CreateIsolatedRun();
        await WriteSampleDataAsync(source);
        var export = await server.GetAsync(source + "/export?prefix=my/");
        var target = server.CreateIsolatedRun();

        var import = await ImportAsync(target, export.Text);

        Assert.Equal("application/x-ndjson", export.MediaType);
        Assert.Equal(["my/bytes", "my/plain", "my/twice"], export.JsonLines.Select(line => line.GetProperty("key").GetString()));
        Assert.Equal(["done", "lines", "imported", "expired", "failed", "errors_left_out", "timestamp", "replaced"], import.JsonLines[^1].GetPropertyNames());
        Assert.Equal(3, import.JsonLines[^1].GetProperty("imported").GetInt64());
        Assert.Equal("v", (await server.GetAsync(target + "/data/my/plain"))["value"].GetString());
        Assert.Equal([0, 255], (await server.GetAsync(target + "/data/my/bytes?raw=true")).Body);
        var twice = await server.GetAsync(target + "/data/my/twice");
        Assert.Equal(["left", "right"], twice["siblings"].EnumerateArray().Select(sibling => sibling.GetProperty("value").GetString()).Order());
    }

    [Slow]
    [Theory]
    [InlineData(1, "utf8")]
    [InlineData(4, "base64")]
    public async Task Maximum_size_values_survive_export_and_import_in_either_encoding(int siblings, string encoding)
    {
        var (source, target) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        var context = (await server.PutAsync(source + "/data/zeros?w=3", new { value = "base" }))["context"].GetString()!;
        var values = Enumerable.Range(1, siblings).Select(first => (byte[])[(byte)first, .. new byte[(1 << 20) - 1]]).ToArray();
        foreach (var value in values)
        {
            using var bytes = new ByteArrayContent(value);
            await server.SendAsync(HttpMethod.Put, source + "/data/zeros?w=3", bytes, ("X-Dynamo-Context", context));
        }

        var export = await server.GetAsync(source + "/export?prefix=zeros");
        var import = await ImportAsync(target, export.Text);

        Assert.Equal((true, 1), (export.Body.Length > 4 << 20, GetCount(import.JsonLines[^1], "imported")));
        Assert.Equal(encoding, export.JsonLines[0].GetProperty("siblings")[0].GetProperty("encoding").GetString());
        var read = (await server.GetAsync(target + "/data/zeros"))["siblings"].EnumerateArray().Select(sibling => sibling.GetProperty("value").GetString());
        Assert.Equal(values.Select(Encoding.UTF8.GetString), read.Order(StringComparer.Ordinal));
    }

    [Slow]
    [Fact]
    [Limit("Import line (all siblings of one key)")]
    public async Task Import_reports_a_line_over_16_MiB_and_continues()
    {
        var import = (await ImportAsync(server.CreateIsolatedRun(), new string('x', (16 << 20) + 1) + "\n{\"key\":\"tea\",\"value\":\"green\"}")).JsonLines;

        Assert.Equal((1, 413, 1), (GetCount(import[0], "line"), GetCount(import[0], "status"), GetCount(import[1], "imported")));
    }

    [Theory]
    [InlineData("312", false)]
    [InlineData("12", true)]
    [InlineData("13", true)]
    [InlineData("23", true)]
    public async Task An_import_with_missing_lines_is_done_only_if_it_is_declared_a_part(string keptLines, bool hasGap)
    {
        var run = server.CreateIsolatedRun();
        await WriteSampleDataAsync(run);
        var lines = (await server.GetAsync(run + "/export?prefix=my/")).Text.Split('\n');

        var body = string.Join('\n', keptLines.Select(digit => lines[digit - '1']));

        var import = await ImportAsync(run, body);
        var part = await server.SendAsync(
            HttpMethod.Post, run + "/import", ServerFixture.CreateTextContent(body, "application/x-ndjson"),
            ("X-Dynamo-Import-Part", "true"));

        var summary = Assert.Single(import.JsonLines);
        Assert.Equal(!hasGap, summary.GetProperty("done").GetBoolean());
        Assert.True(Assert.Single(part.JsonLines).GetProperty("done").GetBoolean());
        Assert.Equal(hasGap, summary.TryGetProperty("missing_lines", out var missing) && missing.GetBoolean());
    }

    [Fact]
    public async Task Export_omits_deleted_keys()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/gone?w=3", new { value = "v" });
        await server.SendAsync(HttpMethod.Delete, run + "/data/gone?w=3");

        Assert.Empty((await server.GetAsync(run + "/export?prefix=gone")).Body);
    }

    [Slow]
    [Fact]
    public async Task An_expired_value_is_not_restored_by_import()
    {
        var run = server.CreateIsolatedRun();
        var session = server.GetSession(run);
        await server.PutAsync(run + "/data/mortal?w=3", new { value = "v", ttl_seconds = 200 });
        var export = await server.GetAsync(run + "/export?prefix=mortal");
        var now = session.Now.SinceStart.TotalSeconds;
        Assert.InRange(export.JsonLines[0].GetProperty("siblings")[0].GetProperty("expires_at").GetDouble(), now, now + 200);

        var due = session.Now + TimeSpan.FromSeconds(201);
        await session.WaitUntilAsync(tick => tick.Playback.Now > due);

        Assert.Empty((await server.GetAsync(run + "/keys?prefix=mortal"))["keys"].EnumerateArray());
        var holder = (await server.GetAsync(run + "/keys/mortal/replicas"))["replicas"][0].GetProperty("node_id");
        var storage = await server.GetAsync($"{run}/storage?via={holder.GetString()}");
        Assert.Equal(storage["keys"].GetArrayLength(), storage["key_count"].GetInt32());
        Assert.Equal(1, storage["tombstone_count"].GetInt32());
        Assert.Empty((await server.GetAsync(run + "/export?prefix=mortal")).Body);
        var replicas = (await server.GetAsync(run + "/keys/mortal/replicas"))["replicas"].EnumerateArray().SelectMany(one => one.GetProperty("siblings").EnumerateArray());
        Assert.All(replicas, sibling => Assert.True(sibling.GetProperty("deleted").GetBoolean()));
        var late = (await ImportAsync(run, export.Text)).JsonLines[^1];
        Assert.Equal((0, 1, 0), (GetCount(late, "imported"), GetCount(late, "expired"), GetCount(late, "failed")));
        Assert.Equal(404, (await server.GetAsync(run + "/data/mortal")).Status);
    }

    [Theory]
    [InlineData("""{"key":"late","value":"v","expires_at":100000000000}""")]
    [InlineData("""{"key":"late","siblings":[{"value":"v"},{"value":"w","expires_at":1.8e12}]}""")]
    public async Task Import_refuses_an_expiry_in_milliseconds(string line)
    {
        var run = server.CreateIsolatedRun();

        var results =
            (await ImportAsync(run, line + "\n" + """{"key":"limit","value":"v","expires_at":99999999999}""")).JsonLines;

        Assert.Equal((400, 1), (GetCount(results[0], "status"), GetCount(results[1], "imported")));
        Assert.Contains("milliseconds", results[0].GetRawText(), StringComparison.Ordinal);
        Assert.Equal(404, (await server.GetAsync(run + "/data/late")).Status);
    }

    [Fact]
    public async Task Import_preserves_the_ttl_of_a_value()
    {
        var (source, target) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        await server.PutAsync(source + "/data/mortal?w=3", new { value = "v", ttl_seconds = 1_000 });

        await ImportAsync(target, (await server.GetAsync(source + "/export?prefix=mortal")).Text);
        await ImportAsync(target, "{\"key\":\"short\",\"value\":\"v\",\"ttl_seconds\":500}");

        var again = (await server.GetAsync(target + "/export")).JsonLines;
        Assert.Equal(["mortal", "short"], again.Select(line => line.GetProperty("key").GetString()).Where(key => key is "mortal" or "short"));
        Assert.All(
            again.Where(line => line.GetProperty("key").GetString() is "mortal" or "short"),
            line => Assert.True(line.GetProperty("siblings")[0].GetProperty("expires_at").GetDouble() > 400));
    }

    [Fact]
    public async Task Export_returns_503_once_a_write_quorum_is_down_unless_partial_is_true()
    {
        var run = server.CreateIsolatedRun();
        var session = server.GetSession(run);
        var replicas = session.Ring.PreferenceListOf(Key.Of("e"), 3);
        await server.PutAsync(run + "/data/e?w=3", new { value = "v" });

        session.Controls!.Apply(new CrashAction(replicas[0], CrashLoss.Memory));
        Assert.Contains("\"key\":\"e\"", (await server.GetAsync(run + "/export")).Text, StringComparison.Ordinal);

        session.Controls.Apply(new CrashAction(replicas[1], CrashLoss.Memory));
        (await server.GetAsync(run + "/export")).AssertProblem(503, "are not responding", "partial=true");
        Assert.Equal(200, (await server.GetAsync(run + "/export?partial=true")).Status);
    }

    [Fact]
    public async Task Export_includes_a_write_that_the_running_members_have_only_as_a_hint()
    {
        var run = server.CreateIsolatedRun();
        var session = server.GetSession(run);
        var replicas = session.Ring.PreferenceListOf(Key.Of("hinted"), 3);
        session.Controls!.Apply(new CrashAction(replicas[1], CrashLoss.Memory));
        session.Controls.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        Assert.Equal(200, (await server.PutAsync($"{run}/data/hinted?via={replicas[0]}", new { value = "v" })).Status);
        session.Controls.Apply(new CrashAction(replicas[0], CrashLoss.Memory));

        var export = await server.GetAsync(run + "/export?prefix=hinted&partial=true");

        Assert.Equal("hinted", Assert.Single(export.JsonLines).GetProperty("key").GetString());
    }

    [Fact]
    public async Task An_invalid_import_line_does_not_affect_other_lines()
    {
        var import = await ImportAsync(
            server.CreateIsolatedRun(),
            "{\"key\":\"a\",\"value\":\"1\"}\n\nnot json\r\n{\"key\":\"\",\"value\":\"1\"}\n{\"key\":\"b\"}\n"
            + "{\"key\":\"x\",\"value\":\"1\",\"siblings\":[{\"value\":\"2\"}]}\n{\"key\":\"y\",\"value\":\"1\",\"valeu\":\"2\"}\n"
            + "{\"key\":\"c\",\"siblings\":[]}\n{\"key\":\"d\",\"value\":\"!\",\"encoding\":\"base64\"}\n{\"key\":\"e\",\"value\":\"2\"}");

        var lines = import.JsonLines;
        Assert.Equal([3, 4, 5, 6, 7, 8, 9], lines[..^1].Select(line => line.GetProperty("line").GetInt64()));
        Assert.All(lines[..^1], line => Assert.Equal(400, line.GetProperty("status").GetInt32()));
        Assert.Contains("such as {\"key\":", lines[0].GetProperty("error").GetString(), StringComparison.Ordinal);
        Assert.Equal((9, 2, 7), (GetCount(lines[^1], "lines"), GetCount(lines[^1], "imported"), GetCount(lines[^1], "failed")));
        Assert.False(lines[^1].GetProperty("done").GetBoolean());
    }

    [Fact]
    public async Task Import_keeps_the_last_line_for_each_key()
    {
        var run = server.CreateIsolatedRun();
        var text = Enumerable.Range(1, 60).Select(line => line % 20 == 0 ? "bad" : $$"""{"key":"mine-{{line % 7}}","value":"{{line}}"}""");

        var lines = (await ImportAsync(run, string.Join('\n', text))).JsonLines;

        Assert.Equal([20, 40, 60], lines[..^1].Select(line => line.GetProperty("line").GetInt64()));
        Assert.Equal(57, GetCount(lines[^1], "imported"));
        var exported = (await server.SendAsync(HttpMethod.Get, run + "/export?prefix=mine-")).JsonLines;
        Assert.Equal(
            ["56", "57", "58", "59", "53", "54", "55"],
            exported.Select(line => line.GetProperty("siblings").EnumerateArray().Single().GetProperty("value").GetString()));
    }

    [Fact]
    public async Task Import_reports_an_oversized_value_and_continues()
    {
        var import = await ImportAsync(
            server.CreateIsolatedRun(), "{\"key\":\"a\",\"value\":\"" + new string('x', 5 * 1024 * 1024) + "\"}\n{\"key\":\"b\",\"value\":\"2\"}\n");

        Assert.Equal(413, import.JsonLines[0].GetProperty("status").GetInt32());
        Assert.Equal(1, GetCount(import.JsonLines[^1], "imported"));
    }

    [Fact]
    public async Task An_invalid_import_or_export_request_returns_problem_details()
    {
        var run = server.CreateIsolatedRun();
        (await server.SendAsync(HttpMethod.Post, run + "/import", ServerFixture.CreateTextContent("{}", "text/plain"))).AssertProblem(415, "application/x-ndjson");
        (await server.GetAsync(run + "/export?limit=3")).AssertProblem(400, "'limit'", "prefix");

        server.Runs.Find(run.Split('/')[^1])!.Controls!.Pause();
        (await ImportAsync(run, "{\"key\":\"a\",\"value\":\"1\"}")).AssertProblem(409, "paused");
    }

    [Fact]
    public async Task Import_without_a_quorum_reports_an_error_for_each_line()
    {
        var run = server.CreateIsolatedRun();
        var controls = server.Runs.Find(run.Split('/')[^1])!.Controls!;
        foreach (var node in new[] { "A", "B", "C", "D" })
        {
            controls.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        var line = (await ImportAsync(run, "{\"key\":\"a\",\"value\":\"1\"}")).JsonLines[0];

        Assert.Contains(line.GetProperty("status").GetInt32(), new[] { 503, 504 });
    }

    [Slow]
    [Fact]
    [Limit("Failed lines listed")]
    public async Task Import_lists_the_first_1000_errors_and_counts_the_rest()
    {
        var results = (await ImportAsync(server.CreateIsolatedRun(), string.Concat(Enumerable.Repeat("{}\n", 1_003)))).JsonLines;

        Assert.Equal(1_000, results[^2].GetProperty("line").GetInt32());
        Assert.Equal((1_003, 3), (results[^1].GetProperty("failed").GetInt32(), results[^1].GetProperty("errors_left_out").GetInt32()));
    }

    private async Task WriteSampleDataAsync(string run)
    {
        await server.PutAsync(run + "/data/my/plain?w=3", new { value = "v" });
        using var bytes = new ByteArrayContent([0, 255]);
        await server.SendAsync(HttpMethod.Put, run + "/data/my/bytes?w=3", bytes);
        var context = (await server.PutAsync(run + "/data/my/twice?w=3", new { value = "base" }))["context"].GetString();
        await server.PutAsync(run + "/data/my/twice?w=3", new { value = "left", context });
        await server.PutAsync(run + "/data/my/twice?w=3", new { value = "right", context });
    }

    private Task<BufferedResponse> ImportAsync(string run, string lines) =>
        server.SendAsync(HttpMethod.Post, run + "/import?overwrite=true", ServerFixture.CreateTextContent(lines, "application/x-ndjson"));

    private static long GetCount(JsonElement line, string name) => line.GetProperty(name).GetInt64();
}
