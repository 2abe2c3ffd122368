// Tests that importing an old export does not undo later changes.
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.ImportExport;

public sealed class ConditionalImportTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string NdjsonMediaType = "application/x-ndjson";

    [Fact]
    public async Task Preserves_writes_and_deletes_made_after_the_export()
    {
        var run = server.CreateIsolatedRun();
        var export = await ExportThenChangeAsync(run);

        var summary = await ImportAsync(run, export);

        Assert.Equal((4, 0, 0), (GetCount(summary, "lines"), GetCount(summary, "imported"), GetCount(summary, "failed")));
        Assert.Equal("""{"same":1,"newer":2,"deleted":1,"unknown":0}""", summary.GetProperty("skipped").GetRawText());
        Assert.Equal(["balance 250"], await ReadValuesAsync(run, "my/changed"));
        Assert.Equal(["merged"], await ReadValuesAsync(run, "my/siblings"));
        Assert.Empty(await ReadValuesAsync(run, "my/gone"));
    }

    [Theory]
    [InlineData("changed_from=0&overwrite=false", "omit 'overwrite=false'")]
    [InlineData("changed_until=0", "requires 'changed_from'")]
    [InlineData("changed_from=0&changed_until=99999999999", "current time")]
    [InlineData("changed_from=NaN", "number of seconds")]
    [InlineData("changed_from=0&source_deletes=apply", "deletes nothing")]
    [InlineData("source_deletes=true", "'count' or 'apply'")]
    public async Task Invalid_parameters_are_rejected(string query, string expected)
    {
        var line = ServerFixture.CreateTextContent("""{"key":"a","value":"b"}""", NdjsonMediaType);

        var response = await server.SendAsync(HttpMethod.Post, $"{server.CreateIsolatedRun()}/import?{query}", line);

        response.AssertProblem(400, expected);
    }

    [Fact]
    public async Task A_line_that_was_exported_after_the_period_began_is_rejected()
    {
        var run = server.CreateIsolatedRun();
        var export = ServerFixture.CreateTextContent(await ExportThenChangeAsync(run), NdjsonMediaType);

        var summary = ParseLastLine(await server.SendAsync(HttpMethod.Post, run + "/import?changed_from=0", export));

        Assert.Equal((0, 4), (GetCount(summary, "imported"), GetCount(summary, "failed")));
    }

    [Fact]
    public async Task Import_falls_back_to_timestamps_when_the_export_has_no_version_metadata()
    {
        var run = server.CreateIsolatedRun();
        var export = ToLegacyExport(await ExportThenChangeAsync(run));

        var summary = await ImportAsync(run, export);

        Assert.Equal("""{"same":1,"newer":2,"deleted":1,"unknown":0}""", summary.GetProperty("skipped").GetRawText());
        Assert.Equal(["balance 250"], await ReadValuesAsync(run, "my/changed"));
        Assert.Empty(await ReadValuesAsync(run, "my/gone"));
    }

    [Fact]
    public async Task With_overwrite_an_import_replaces_newer_values_and_counts_them()
    {
        var run = server.CreateIsolatedRun();
        var export = await ExportThenChangeAsync(run);

        var summary = ParseLastLine(await server.SendAsync(HttpMethod.Post, run + "/import?overwrite=true", ServerFixture.CreateTextContent(export, NdjsonMediaType)));

        Assert.Equal(4, GetCount(summary, "imported"));
        Assert.False(summary.TryGetProperty("skipped", out _));
        Assert.Equal("""{"newer":3,"unknown":0}""", summary.GetProperty("replaced").GetRawText());
        Assert.Equal(["balance 100"], await ReadValuesAsync(run, "my/changed"));
        Assert.Equal(["x"], await ReadValuesAsync(run, "my/gone"));
    }

    [Fact]
    public async Task Import_reports_overwriting_an_existing_key_when_the_line_has_no_context()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/my/held?w=3", new { value = "v" });

        var lines = """{"key":"my/held","value":"other"}""" + "\n" + """{"key":"my/new","value":"n"}""";
        var summary = ParseLastLine(await server.SendAsync(HttpMethod.Post, run + "/import?overwrite=true", ServerFixture.CreateTextContent(lines, NdjsonMediaType)));

        Assert.Equal("""{"newer":0,"unknown":1}""", summary.GetProperty("replaced").GetRawText());
    }

    [Fact]
    public async Task Importing_into_another_cluster_copies_all_siblings_and_is_idempotent()
    {
        var (source, target) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        var export = await ExportThenChangeAsync(source);

        var first = await ImportAsync(target, export);
        var second = await ImportAsync(target, export);

        Assert.Equal(4, GetCount(first, "imported"));
        Assert.Equal(["left", "right"], await ReadValuesAsync(target, "my/siblings"));
        Assert.Equal((0, 4), (GetCount(second, "imported"), GetCount(second.GetProperty("skipped"), "same")));
        Assert.Equal(["left", "right"], await ReadValuesAsync(target, "my/siblings"));
    }

    [Fact]
    public async Task Import_restores_a_missing_sibling_and_replaces_an_older_value()
    {
        var (source, target) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        await server.PutAsync(target + "/data/my/one?w=3", new { value = "older" });
        await server.PutAsync(target + "/data/my/siblings?w=3", new { value = "left" });
        var written = server.GetSession(target).Now;
        await server.GetSession(source).WaitUntilAsync(tick => tick.Playback.Now > written);
        await server.PutAsync(source + "/data/my/one?w=3", new { value = "newer" });
        await WriteSiblingsAsync(source);
        var export = (await server.GetAsync(source + "/export?prefix=my/")).Text;

        Assert.Equal(2, GetCount(await ImportAsync(target, ToLegacyExport(export)), "imported"));

        Assert.Equal(["newer"], await ReadValuesAsync(target, "my/one"));
        Assert.Equal(["left", "right"], await ReadValuesAsync(target, "my/siblings"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_newer_export_replaces_one_imported_sibling_and_keeps_the_other(bool isLegacy)
    {
        var (source, target) = (server.CreateIsolatedRun(), server.CreateIsolatedRun());
        var path = source + "/data/my/key?w=3";
        var context = (await server.PutAsync(path, new { value = "base" }))["context"].GetString();
        var left = (await server.PutAsync(path, new { value = "left", context }))["context"].GetString();
        await server.PutAsync(path, new { value = "right", context });
        var older = (await server.GetAsync(source + "/export?prefix=my/")).Text;
        await server.PutAsync(path, new { value = "new", context = left });
        var newer = (await server.GetAsync(source + "/export?prefix=my/")).Text;

        foreach (var (export, imported) in new[] { (older, 1), (newer, 1), (newer, 0), (older, 0) })
        {
            var summary = await ImportAsync(target, isLegacy ? ToLegacyExport(export) : export);
            Assert.Equal(imported, GetCount(summary, "imported"));
        }

        Assert.Equal(["new", "right"], await ReadValuesAsync(target, "my/key"));
    }

    [Fact]
    public async Task A_line_without_a_timestamp_is_imported_only_if_the_key_is_absent()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/my/held?w=3", new { value = "v" });

        var summary = await ImportAsync(run, """{"key":"my/held","value":"other"}""" + "\n" + """{"key":"my/new","value":"n"}""");

        Assert.Equal((1, 1), (GetCount(summary, "imported"), GetCount(summary.GetProperty("skipped"), "unknown")));
        Assert.Equal(["v"], await ReadValuesAsync(run, "my/held"));
        Assert.Equal(["n"], await ReadValuesAsync(run, "my/new"));
    }

    [Slow]
    [Fact]
    public async Task An_exported_key_whose_tombstone_may_have_been_reaped_is_written_only_on_request()
    {
        var file = ScenarioReader.Read(
            "dynamokv: 1\nname: reaping\nuntil: 1d\ncluster:\n  reaping: { grace: 1s, every: 1s, settle: 100ms }\n").File!;
        var run = "/api/v1/runs/" + server.Runs.Create(file, seed: 1).Name;
        Assert.Equal(0, GetCount(await ImportAsync(run, """{"key":"my/first","value":"v","timestamp":1}"""), "maybe_deleted"));

        var export = (await server.GetAsync(run + "/export?prefix=my/")).Text;
        await server.SendAsync(HttpMethod.Delete, run + "/data/my/first?w=3");
        var session = server.GetSession(run);
        await session.WaitUntilAsync(_ => UndoHorizon.Read(session).ReapedUntil is not null);

        Assert.Equal(0, GetCount(await ImportAsync(run, """{"key":"my/fresh","value":"v","exported_at":1e9}"""), "maybe_deleted"));
        Assert.Equal(1, GetCount(await ImportAsync(run, """{"key":"my/ageless","value":"v","timestamp":1}"""), "maybe_deleted"));
        var old = export.Replace("my/first", "my/old", StringComparison.Ordinal);
        var plain = await ImportAsync(run, old);
        Assert.Equal((1, false), (GetCount(plain, "withheld"), plain.GetProperty("done").GetBoolean()));
        Assert.Empty(await ReadValuesAsync(run, "my/old"));
        Assert.Equal(1, GetCount(await ImportAsync(run, old, "?deleted_keys_may_return=true"), "maybe_deleted"));
        Assert.Equal(["v"], await ReadValuesAsync(run, "my/old"));
    }

    [Fact]
    public async Task An_older_export_overwrites_nothing_in_last_write_wins_mode()
    {
        var file = ScenarioReader.Read(
            "dynamokv: 1\nname: last\nuntil: 1d\ncluster:\n  versions: { mode: last_write_wins }\n").File!;
        var run = "/api/v1/runs/" + server.Runs.Create(file, seed: 1).Name;
        var export = await ExportThenChangeAsync(run, "balance 250");

        var summary = await ImportAsync(run, export);

        Assert.Equal(0, GetCount(summary, "imported"));
        Assert.Equal(["balance 250"], await ReadValuesAsync(run, "my/changed"));
        Assert.Empty(await ReadValuesAsync(run, "my/gone"));
    }

    [Slow]
    [Fact]
    public async Task Import_does_not_overwrite_a_concurrent_client_write()
    {
        var requests = new List<ClientRequest>();
        ClientResponse Respond(ClientRequest request)
        {
            requests.Add(request);
            var (node, noParticipants) = (new NodeId("A"), Participation.NotAsked([], 0));
            return request is ClientRequest.Get
                ? new ClientResponse.Read(request.Operation, node, noParticipants, SiblingSet.Empty, new CausalContext(VectorClock.Empty, null), [])
                : new ClientResponse.AlreadyExists(request.Operation, node, noParticipants, new CausalContext(VectorClock.Empty, null));
        }

        using var bench = new SessionTestHarness();
        var scripted = new ScriptedSession(bench.Main, Respond);
        await using var scriptedServer = new ServerFixture().WithWebHostBuilder(
            host => host.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(scripted)));
        using var client = scriptedServer.CreateClient();
        using var body = ServerFixture.CreateTextContent("""{"key":"k","value":"v"}""", NdjsonMediaType);
        using var response = await client.PostAsync(
            new Uri("/api/v1/import?overwrite=false", UriKind.Relative), body, TestContext.Current.CancellationToken);

        Assert.Equal(1, GetCount(ParseLastLine(await BufferedResponse.ReadAsync(response)).GetProperty("skipped"), "newer"));
        Assert.True(Assert.IsType<ClientRequest.Put>(requests[^1]).OnlyIfAbsent);
    }

    [Theory]
    [InlineData("""{"key":"a","value":"1","dot":"A/1"}""", "node/incarnation:counter")]
    [InlineData("""{"key":"a","value":"1","dot":"A/1:0"}""", "node/incarnation:counter")]
    [InlineData("""{"key":"a","value":"1","context":"?"}""", "'context' is invalid")]
    [InlineData("""{"key":"a","value":"1","exported_at":"now"}""", "'exported_at' must be a number")]
    public async Task Reports_a_line_with_invalid_version_metadata(string line, string expectedError)
    {
        var response = await server.SendAsync(
            HttpMethod.Post, server.CreateIsolatedRun() + "/import?overwrite=false", ServerFixture.CreateTextContent(line, NdjsonMediaType));

        Assert.Contains(expectedError, response.Text.Split('\n')[0], StringComparison.Ordinal);
        Assert.Equal(1, GetCount(ParseLastLine(response), "failed"));
    }

    [Fact]
    public async Task Line_numbers_in_errors_include_blank_lines()
    {
        var response = await server.SendAsync(
            HttpMethod.Post, server.CreateIsolatedRun() + "/import", ServerFixture.CreateTextContent("{\"key\":\"a\",\"value\":\"1\"}\n\n\n{\"key\":\"b\"", NdjsonMediaType));

        Assert.StartsWith("{\"line\":4,", response.Text, StringComparison.Ordinal);
        Assert.Equal(2, GetCount(ParseLastLine(response), "lines"));
    }

    // Exports four keys, then updates the first, deletes another and merges the siblings of a third.
    private async Task<string> ExportThenChangeAsync(string run, string change = "balance 250")
    {
        foreach (var (key, value) in new[] { ("changed", "balance 100"), ("gone", "x"), ("kept", "k") })
        {
            Assert.Equal(200, (await server.PutAsync($"{run}/data/my/{key}?w=3", new { value })).Status);
        }

        await WriteSiblingsAsync(run);
        var export = (await server.GetAsync(run + "/export?prefix=my/")).Text;
        foreach (var (key, value) in new[] { ("changed", change), ("siblings", "merged") })
        {
            var context = (await server.GetAsync($"{run}/data/my/{key}?r=3"))["context"].GetString();
            Assert.Equal(200, (await server.PutAsync($"{run}/data/my/{key}?w=3", new { value, context })).Status);
        }

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Delete, run + "/data/my/gone?w=3")).Status);
        return export;
    }

    private async Task WriteSiblingsAsync(string run)
    {
        var context = (await server.PutAsync(run + "/data/my/siblings?w=3", new { value = "base" }))["context"].GetString();
        await server.PutAsync(run + "/data/my/siblings?w=3", new { value = "left", context });
        await server.PutAsync(run + "/data/my/siblings?w=3", new { value = "right", context });
    }

    private static string ToLegacyExport(string export) =>
        string.Concat(export.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ToLegacyLine));

    /// <summary>Converts a line to the legacy export format, which has no dots, context or export time.</summary>
    private static string ToLegacyLine(string line)
    {
        var known = JsonNode.Parse(line)!.AsObject();
        known.Remove("context");
        known.Remove("exported_at");
        foreach (var sibling in known["siblings"]!.AsArray())
        {
            sibling!.AsObject().Remove("dot");
        }

        return known.ToJsonString() + "\n";
    }

    private async Task<JsonElement> ImportAsync(string run, string lines, string query = "") =>
        ParseLastLine(await server.SendAsync(HttpMethod.Post, run + "/import" + query, ServerFixture.CreateTextContent(lines, NdjsonMediaType)));

    private async Task<string?[]> ReadValuesAsync(string run, string key)
    {
        var read = await server.GetAsync($"{run}/data/{key}?r=3");
        return read.Status == 404
            ? []
            : [.. read["siblings"].EnumerateArray().Select(sibling => sibling.GetProperty("value").GetString()).Order()];
    }

    private static JsonElement ParseLastLine(BufferedResponse reply) => JsonElement.Parse(reply.Text.TrimEnd('\n').Split('\n')[^1]);

    private static long GetCount(JsonElement line, string name) => line.GetProperty(name).GetInt64();
}
