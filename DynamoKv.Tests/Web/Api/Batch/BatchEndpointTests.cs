// Tests for the batch endpoint, which runs many operations in one request.
using System.IO.Pipelines;
using System.Net.Http.Headers;
using System.Text.Json;

namespace DynamoKv.Tests.Api.Batch;

public sealed class BatchEndpointTests(SharedServer server)
{
    [Fact]
    public async Task Returns_one_result_per_line_in_request_order()
    {
        var lines = await SendBatchAsync(
            server.CreateIsolatedRun(),
            """
            {"op":"put","key":"a","value":"1"}
            {"op":"get","key":"a"}
            {"op":"get","key":"none"}
            {"op":"delete","key":"a"}
            {"op":"get","key":"a"}
            {"op":"delete","key":"none"}
            """);

        Assert.Equal([200, 200, 404, 200, 404, 404], lines.Select(GetStatus));
        Assert.Equal(["put", "get", "get", "delete", "get", "delete"], lines.Select(line => line.GetProperty("op").GetString()));
        Assert.Equal(
            ["op", "key", "status", "value", "encoding", "content_type", "timestamp", "context", "etag"],
            lines[1].GetPropertyNames());
        Assert.Equal(["op", "key", "status", "context", "new_etag"], lines[0].GetPropertyNames());
        Assert.Equal(["op", "key", "status", "context"], lines[3].GetPropertyNames());
        Assert.Equal("1", lines[1].GetProperty("value").GetString());
        Assert.Equal("Key not found", lines[2].GetProperty("error").GetString());
        Assert.True(lines[4].TryGetProperty("context", out _));
    }

    [Theory]
    [InlineData("", true, true)]
    [InlineData("&w=3&sloppy=false", false, true)]
    [InlineData("&pw=3&w=3", false, true)]
    [InlineData("&r=3&sloppy=false", true, false)]
    public async Task Quorum_parameters_apply_to_each_line(string query, bool canWrite, bool canRead)
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync($"{run}/data/a?w=3", new { value = "0" });
        var replicas = server.Runs.Main.Ring.PreferenceListOf(Key.Of("a"), 3);
        await server.PostAsync($"{run}/faults", new { crash = new { node = replicas[2].Value } });

        var lines = await SendBatchAsync(
            run,
            """
            {"op":"get","key":"a"}
            {"op":"put","key":"a","value":"1"}
            {"op":"delete","key":"a"}
            """,
            $"?via={replicas[0]}{query}");

        Assert.Equal([canRead, canWrite, canWrite], lines.Select(line => GetStatus(line) == 200));
    }

    [Fact]
    public async Task The_timeout_parameter_applies_to_each_line()
    {
        var lines = await SendBatchAsync(
            server.CreateIsolatedRun(), FormatPutLine("a", "1") + FormatPutLine("b", "2"), "?w=3&timeout_ms=1");

        Assert.Equal([504, 504], lines.Select(GetStatus));
    }

    [Fact]
    public async Task Supports_keys_that_cannot_appear_in_a_url_path()
    {
        var lines = await SendBatchAsync(
            server.CreateIsolatedRun(),
            """
            {"op":"put","key":"a\u0000b","value":"1"}
            {"op":"get","key":"a\u0000b"}
            {"op":"delete","key":"a\u0000b"}
            """);

        Assert.Equal([200, 200, 200], lines.Select(GetStatus));
        Assert.Equal("1", lines[1].GetProperty("value").GetString());
    }

    [Slow]
    [Fact]
    public async Task Batch_lines_for_the_same_key_run_sequentially()
    {
        var text = new StringBuilder();
        for (var number = 1; number <= 20; number++)
        {
            text.Append(CultureInfo.InvariantCulture, $"{{\"op\":\"put\",\"key\":\"same\",\"value\":\"{number}\"}}\n{{\"op\":\"get\",\"key\":\"same\"}}\n");
        }

        var lines = await SendBatchAsync(server.CreateIsolatedRun(), text.ToString());

        Assert.All(lines, line => Assert.Equal(200, GetStatus(line)));
        Assert.Equal("20", lines[^1].GetProperty("value").GetString());
    }

    [Slow]
    [Fact]
    public async Task A_batch_larger_than_the_in_flight_limit_returns_all_results_in_order()
    {
        var text = string.Concat(Enumerable.Range(0, 700).Select(number => $"{{\"op\":\"get\",\"key\":\"k{number}\"}}\n"));

        var lines = await SendBatchAsync(server.CreateIsolatedRun(), text);

        Assert.Equal(Enumerable.Range(0, 700).Select(number => $"k{number}"), lines.Select(line => line.GetProperty("key").GetString()));
    }

    [Theory]
    [InlineData("not json", "not valid JSON at byte 1")]
    [InlineData("null", "must be a JSON object")]
    [InlineData("[]", "must be a JSON object")]
    [InlineData("""{"op":"get","key":"k"}x""", "not valid JSON at byte 22")]
    [InlineData("""{"op":"get","key":"k",}""", "not valid JSON at byte 22")]
    [InlineData("""{"op":"put","key":"k","value":"1","op":"get"}""", "'op' appears more than once")]
    [InlineData("""{"op":"get","key":"k","nonsense":1}""", "Unknown field 'nonsense'. Allowed fields: op, key,")]
    [InlineData("""{"op":"put","key":"k","value":"v","ttl_second":1}""", "Did you mean 'ttl_seconds'?")]
    [InlineData("""{"op":"put","key":"k","value":"v","ttl_seconds":"5"}""", "ttl_seconds must be an integer")]
    [InlineData("""{"op":"put","key":"k","value":"v","ttl_seconds":1.5}""", "ttl_seconds must be an integer")]
    [InlineData("""{"op":"put","key":"k","value":["v"]}""", "'value' must be a string")]
    [InlineData("""{"op":"delete","key":"k","if_none_match":true}""", "'if_none_match' must be a string")]
    [InlineData("""{"op":"get","key":7}""", "'key' must be a string")]
    [InlineData("""{"op":"put","key":"k","value":"\ud800"}""", "'value' contains an unpaired")]
    [InlineData("""{"op":"move","key":"k"}""", "'op' must be")]
    [InlineData("""{"key":"k"}""", "'op' must be")]
    [InlineData("""{"op":"get"}""", "key is empty")]
    [InlineData("""{"op":"get","key":""}""", "key is empty")]
    [InlineData("""{"op":"put","key":"k"}""", "requires the field 'value'")]
    [InlineData("""{"op":"get","key":"k","value":"v"}""", "only for a put.")]
    [InlineData("""{"op":"get","key":"k","context":"c"}""", "only for a put or a delete")]
    [InlineData("""{"op":"put","key":"k","value":"v","context":"c"}""", "context is malformed")]
    [InlineData("""{"op":"put","key":"k","value":"!","encoding":"base64"}""", "not valid base64")]
    [InlineData("""{"op":"put","key":"k","value":"!","encoding":"gzip"}""", "utf8 or base64")]
    [InlineData("""{"op":"put","key":"k","value":"v","ttl_seconds":0}""", "ttl_seconds")]
    [InlineData("""{"op":"put","key":"k","value":"v","content_type":"é"}""", "printable ASCII")]
    public async Task An_invalid_line_does_not_affect_other_lines(string bad, string expectedError)
    {
        var lines = await SendBatchAsync("/api/v1", "{\"op\":\"get\",\"key\":\"x\"}\n" + bad + "\n\n{\"op\":\"get\",\"key\":\"x\"}");

        Assert.Equal([404, 400, 404], lines.Select(GetStatus));
        Assert.Contains(expectedError, lines[1].GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_oversized_line_or_value_gets_413_and_the_batch_continues()
    {
        var lines = await SendBatchAsync(
            server.CreateIsolatedRun(),
            FormatPutLine("a", new string('x', 5 * 1024 * 1024)) + FormatPutLine("b", new string('x', (1024 * 1024) + 1)) + FormatPutLine("c", new string('x', 1024 * 1024)));

        Assert.Equal([413, 413, 200], lines.Select(GetStatus));
    }

    [Fact]
    public async Task A_get_returns_300_for_siblings_and_base64_for_binary_values()
    {
        var run = server.CreateIsolatedRun();
        var context = (await server.PutAsync(run + "/data/twice?w=3", new { value = "base" }))["context"].GetString();
        await server.PutAsync(run + "/data/twice?w=3", new { value = "left", context });

        var lines = await SendBatchAsync(
            run,
            $"{{\"op\":\"put\",\"key\":\"twice\",\"value\":\"right\",\"context\":\"{context}\"}}\n{{\"op\":\"get\",\"key\":\"twice\"}}\n"
            + "{\"op\":\"put\",\"key\":\"bytes\",\"value\":\"AP8=\",\"encoding\":\"base64\",\"content_type\":\"image/png\"}\n{\"op\":\"get\",\"key\":\"bytes\"}");

        Assert.Equal(300, GetStatus(lines[1]));
        Assert.Equal(2, lines[1].GetProperty("siblings").GetArrayLength());
        Assert.Equal(("AP8=", "base64", "image/png"), (GetString(lines[3], "value"), GetString(lines[3], "encoding"), GetString(lines[3], "content_type")));
    }

    [Fact]
    public async Task Streams_each_result_before_the_client_sends_the_next_line()
    {
        var pipe = new Pipe();
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        using var request = new HttpRequestMessage(HttpMethod.Post, server.CreateIsolatedRun() + "/data:batch") { Content = new StreamContent(pipe.Reader.AsStream()) };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/x-ndjson");
        await WriteTextAsync(pipe, FormatPutLine("talk", "1"));
        using var response = await server.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
        using var results = new StreamReader(await response.Content.ReadAsStreamAsync(timeout.Token));

        Assert.Equal(200, GetStatus(ParseJson(await results.ReadLineAsync(timeout.Token))));
        await WriteTextAsync(pipe, "{\"op\":\"get\",\"key\":\"talk\"}\n");
        Assert.Equal("1", GetString(ParseJson(await results.ReadLineAsync(timeout.Token)), "value"));
        await pipe.Writer.CompleteAsync();
        Assert.Null(await results.ReadLineAsync(timeout.Token));
    }

    [Fact]
    public async Task An_invalid_batch_request_returns_problem_details()
    {
        (await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch", ServerFixture.CreateTextContent("{}", "text/plain"))).AssertProblem(415, "application/x-ndjson");
        (await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch?raw=true", CreateNdjsonContent("{}"))).AssertProblem(400, "'raw'", "via");
        (await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch?w=4", CreateNdjsonContent("{}"))).AssertProblem(400, "'w'");
        (await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch?via=Z", CreateNdjsonContent("{}"))).AssertProblem(400, "'Z'", "A, B, C, D, E");
        Assert.Empty((await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch", CreateNdjsonContent("\n\r\n"))).Body);
    }

    [Fact]
    public async Task An_unavailable_cluster_returns_an_error_for_each_line()
    {
        var run = server.CreateIsolatedRun();
        var controls = server.Runs.Find(run.Split('/')[^1])!.Controls!;
        foreach (var node in new[] { "A", "B", "C", "D", "E" })
        {
            controls.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        var down = await SendBatchAsync(run, FormatPutLine("a", "1") + FormatPutLine("b", "1"));
        controls.Pause();
        var paused = await SendBatchAsync(run, FormatPutLine("a", "1"));

        Assert.All(down, line => Assert.Equal(503, GetStatus(line)));
        Assert.Equal(409, GetStatus(paused[0]));
    }

    private async Task<JsonElement[]> SendBatchAsync(string root, string lines, string query = "")
    {
        var reply = await server.SendAsync(HttpMethod.Post, root + "/data:batch" + query, CreateNdjsonContent(lines));
        Assert.Equal((200, "application/x-ndjson"), (reply.Status, reply.MediaType));
        return [.. reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ParseJson)];
    }

    private static StringContent CreateNdjsonContent(string lines) => ServerFixture.CreateTextContent(lines, "application/x-ndjson");

    private static string FormatPutLine(string key, string value) => $"{{\"op\":\"put\",\"key\":\"{key}\",\"value\":\"{value}\"}}\n";

    private static async Task WriteTextAsync(Pipe pipe, string text) => await pipe.Writer.WriteAsync(Encoding.UTF8.GetBytes(text));

    private static JsonElement ParseJson(string? line) => JsonElement.Parse(line!);

    private static int GetStatus(JsonElement line) => line.GetProperty("status").GetInt32();

    private static string? GetString(JsonElement line, string name) => line.GetProperty(name).GetString();
}
