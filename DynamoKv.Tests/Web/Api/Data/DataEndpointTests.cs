// Tests PUT, GET, HEAD and DELETE on the data endpoint.
using System.Net.Http.Headers;

namespace DynamoKv.Tests.Api.Data;

public sealed class DataEndpointTests(SharedServer server)
{
    private static readonly string[] PutResponseFields =
        ["key", "value", "encoding", "context", "dot", "responsible_node", "coordinator", "replication_nodes", "replication_result", "vector_clock", "event_count", "timestamp"];

    private static readonly string[] GetResponseFields =
        ["key", "value", "encoding", "context", "siblings", "conflict", "responsible_node", "coordinator", "replication_nodes", "read_result", "vector_clock", "timestamp"];

    [Fact]
    public async Task Put_returns_the_documented_fields()
    {
        var put = await server.PutAsync("/api/v1/data/names", new { value = "v" });

        Assert.Equal(200, put.Status);
        Assert.Equal("application/json", put.MediaType);
        Assert.Equal(PutResponseFields, put.PropertyNames);
        Assert.Equal(
            ["key", "successful_nodes", "failed_nodes", "silent_nodes", "hinted", "replication_level", "quorum_achieved", "required"],
            put["replication_result"].GetPropertyNames());
        Assert.Equal("v", put["value"].GetString());
        Assert.Equal(3, put["replication_nodes"].GetArrayLength());
        Assert.Equal(put["context"].GetString(), put.Headers["X-Dynamo-Context"]);
    }

    [Fact]
    public async Task Get_returns_the_documented_fields()
    {
        await server.PutAsync("/api/v1/data/get-names", new { value = "v" });

        var get = await server.GetAsync("/api/v1/data/get-names");

        Assert.Equal(200, get.Status);
        Assert.Equal(GetResponseFields, get.PropertyNames);
        Assert.Equal(["nodes_responded", "required", "quorum_achieved", "repaired_nodes"], get["read_result"].GetPropertyNames());
        Assert.Equal(["value", "encoding", "content_type", "vector_clock", "dot", "timestamp", "deleted"], get["siblings"][0].GetPropertyNames());
        Assert.Equal("v", get["value"].GetString());
        Assert.False(get["conflict"].GetBoolean());
        Assert.Matches("^\"[0-9a-f]{16}\"$", get.Headers["ETag"]);
    }

    [Fact]
    public async Task Responses_do_not_escape_quotes_or_non_ascii_text()
    {
        var put = await server.PutAsync("/api/v1/data/%E6%97%A5%E6%9C%AC+%C3%BC", new { value = "<b>'ü'</b>" });
        var wrong = await server.GetAsync("/api/v1/data/x?r=many");

        Assert.Contains("\"key\":\"日本+ü\",\"value\":\"<b>'ü'</b>\"", put.Text, StringComparison.Ordinal);
        Assert.Contains("'many'", wrong.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_returns_404_for_a_key_that_was_never_written()
    {
        var get = (await server.GetAsync("/api/v1/data/never")).AssertProblem(404, "Key not found");

        Assert.DoesNotContain("context", get.PropertyNames);
    }

    [Fact]
    public async Task A_put_using_the_context_from_a_404_response_does_not_supersede_later_writes()
    {
        var nothing = (await server.GetAsync("/api/v1/data/missed")).Headers["X-Dynamo-Context"];
        await server.PutAsync("/api/v1/data/missed", new { value = "milk" });

        await server.PutAsync("/api/v1/data/missed", new { value = "eggs", context = nothing });

        Assert.Equal(2, (await server.GetAsync("/api/v1/data/missed"))["siblings"].GetArrayLength());
    }

    [Fact]
    public async Task Get_returns_404_with_a_context_for_a_deleted_key()
    {
        await server.PutAsync("/api/v1/data/gone", new { value = "v" });

        var delete = await server.SendAsync(HttpMethod.Delete, "/api/v1/data/gone");

        Assert.Equal(200, delete.Status);
        Assert.Equal(
            ["key", "message", "context", "dot", "responsible_node", "coordinator", "replication_nodes", "replication_result", "vector_clock", "event_count", "timestamp"],
            delete.PropertyNames);
        Assert.NotEmpty((await server.GetAsync("/api/v1/data/gone")).AssertProblem(404, "Key not found")["context"].GetString()!);
    }

    [Fact]
    public async Task Delete_returns_404_for_a_missing_key() =>
        (await server.SendAsync(HttpMethod.Delete, "/api/v1/data/nothing-here")).AssertProblem(404, "Key not found");

    [Fact]
    public async Task Get_returns_300_with_all_siblings_until_a_put_merges_them()
    {
        var context = (await server.PutAsync("/api/v1/data/siblings", new { value = "base" }))["context"].GetString();
        await server.PutAsync("/api/v1/data/siblings", new { value = "left", context });
        await server.PutAsync("/api/v1/data/siblings", new { value = "right", context });

        var get = await server.GetAsync("/api/v1/data/siblings");

        Assert.Equal(300, get.Status);
        Assert.Equal(GetResponseFields, get.PropertyNames);
        Assert.True(get["conflict"].GetBoolean());
        Assert.Equal(System.Text.Json.JsonValueKind.Null, get["value"].ValueKind);
        Assert.Equal(["left", "right"], get["siblings"].EnumerateArray().Select(sibling => sibling.GetProperty("value").GetString()).Order());
        await server.PutAsync("/api/v1/data/siblings", new { value = "merged", context = get["context"].GetString() });
        Assert.Equal("merged", (await server.GetAsync("/api/v1/data/siblings"))["value"].GetString());
    }

    [Fact]
    public async Task Raw_bytes_and_their_content_type_round_trip()
    {
        byte[] bytes = [0, 255, 1, 254];
        using var content = new ByteArrayContent(bytes);
        content.Headers.ContentType = new MediaTypeHeaderValue("image/x-test");
        await server.SendAsync(HttpMethod.Put, "/api/v1/data/raw", content);

        var raw = await server.GetAsync("/api/v1/data/raw?raw=true");
        var json = await server.GetAsync("/api/v1/data/raw");

        Assert.Equal(bytes, raw.Body);
        Assert.Equal("image/x-test", raw.MediaType);
        Assert.Equal("attachment", raw.Headers["Content-Disposition"]);
        Assert.Contains("sandbox", raw.Headers["Content-Security-Policy"], StringComparison.Ordinal);
        Assert.Equal("base64", json["encoding"].GetString());
        Assert.Equal(Convert.ToBase64String(bytes), json["value"].GetString());
    }

    [Fact]
    public async Task A_raw_put_accepts_its_context_in_a_header()
    {
        var first = await server.SendAsync(HttpMethod.Put, "/api/v1/data/header", ServerFixture.CreateTextContent("one", "text/plain"));
        await server.SendAsync(
            HttpMethod.Put, "/api/v1/data/header", ServerFixture.CreateTextContent("two", "text/plain"),
            ("X-Dynamo-Context", first.Headers["X-Dynamo-Context"]));

        Assert.Equal("two", (await server.GetAsync("/api/v1/data/header"))["value"].GetString());
    }

    [Fact]
    public async Task Head_returns_the_status_and_context_without_a_body()
    {
        await server.PutAsync("/api/v1/data/head", new { value = "v" });

        var head = await server.SendAsync(HttpMethod.Head, "/api/v1/data/head");

        Assert.Equal(200, head.Status);
        Assert.Empty(head.Body);
        Assert.NotEmpty(head.Headers["X-Dynamo-Context"]);
        Assert.Equal(404, (await server.SendAsync(HttpMethod.Head, "/api/v1/data/head-none")).Status);
    }

    [Fact]
    public async Task If_none_match_wildcard_allows_only_the_first_put()
    {
        Task<BufferedResponse> Put() => server.SendAsync(HttpMethod.Put, "/api/v1/data/once", ServerFixture.CreateTextContent("v", "text/plain"), ("If-None-Match", "*"));

        Assert.Equal(200, (await Put()).Status);
        (await Put()).AssertProblem(412, "already exists");
    }

    [Fact]
    public async Task A_value_with_a_ttl_is_readable_before_it_expires()
    {
        await server.PutAsync("/api/v1/data/mortal", new { value = "v", ttl_seconds = 315_360_000 });

        Assert.Equal("v", (await server.GetAsync("/api/v1/data/mortal"))["value"].GetString());
    }

    [Fact]
    public async Task An_empty_value_can_be_stored_and_read()
    {
        await server.PutAsync("/api/v1/data/empty", new { value = "" });

        Assert.Equal("", (await server.GetAsync("/api/v1/data/empty"))["value"].GetString());
    }

    [Theory]
    [InlineData("{", "not valid JSON")]
    [InlineData("[]", "JSON object")]
    [InlineData("{}", "'value' is missing")]
    [InlineData("{\"value\":5}", "must be a string")]
    [InlineData("{\"name\":\"ann\"}", "To store a JSON document")]
    [InlineData("{\"value\":{\"name\":\"ann\"}}", "To store a JSON document")]
    [InlineData("[1]", "To store a JSON document")]
    [InlineData("{\"value\":\"v\",\"ttl_seconds\":0}", "from 1 to 315360000")]
    [InlineData("{\"value\":\"v\",\"ttl_seconds\":315360001}", "from 1 to 315360000")]
    [InlineData("{\"value\":\"v\",\"ttl_seconds\":1.5}", "must be an integer")]
    [InlineData("{\"value\":\"v\",\"ttl_seconds\":\"5\"}", "must be an integer")]
    [InlineData("{\"value\":\"v\",\"colour\":1}", "Unknown field 'colour'")]
    [InlineData("{\"value\":\"v\",\"value\":\"w\"}", "line 1, byte 13. The field 'value' appears more than once")]
    [InlineData("{\"value\":\"v\",\"contxt\":\"\"}", "Unknown field 'contxt'. Did you mean 'context'?")]
    [InlineData("{\u201Cvalue\u201D:\"v\"}", "column 2 contains a typographic quote (U+201C)")]
    [InlineData("{\"value\":\"\\ud800\"}", "unpaired UTF-16 surrogate")]
    [InlineData("{\"value\":\"v\",\"context\":\"!!\"}", "")]
    [InlineData("[[[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]]", "16 levels")]
    public async Task An_invalid_body_returns_400_with_an_explanation(string body, string expectedError) =>
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/bad", ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(400, expectedError);

    [Theory]
    [InlineData("w=0", "from 1 to 3")]
    [InlineData("w=4", "from 1 to 3")]
    [InlineData("w=two", "must be an integer")]
    [InlineData("w=1&w=2", "'w' appears 2 times")]
    [InlineData("pw=9", "from 0 to 3")]
    [InlineData("timeout_ms=0", "from 1 to 60000")]
    [InlineData("sloppy=maybe", "true or false")]
    [InlineData("via=Z", "A, B, C, D, E")]
    [InlineData("r=1", "w, pw, sloppy, timeout_ms, via")]
    public async Task Put_returns_400_with_an_explanation_for_an_invalid_query(string query, string expectedError) =>
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/bad?" + query, ServerFixture.CreateTextContent("v", "text/plain"))).AssertProblem(400, expectedError);

    [Theory]
    [InlineData("r=0")]
    [InlineData("raw=1")]
    [InlineData("w=1")]
    [InlineData("unknown=1")]
    public async Task Get_returns_400_for_an_invalid_query(string query) => (await server.GetAsync("/api/v1/data/bad?" + query)).AssertProblem(400, "");

    [Fact]
    public async Task Accepts_all_quorum_parameters_together()
    {
        var put = await server.SendAsync(
            HttpMethod.Put, "/api/v1/data/all?w=3&pw=3&sloppy=false&timeout_ms=5000&via=B", ServerFixture.CreateTextContent("v", "text/plain"));

        Assert.Equal(200, put.Status);
        Assert.Equal(3, put["replication_result"].GetProperty("required").GetInt32());
        Assert.Equal(200, (await server.GetAsync("/api/v1/data/all?r=3&pr=3&timeout_ms=5000&raw=false&via=C")).Status);
    }

    [Slow]
    [Fact]
    [Limit("Value size")]
    public async Task Limits_values_to_1_MiB()
    {
        var largest = new string('x', 1024 * 1024);
        Assert.Equal(200, (await server.PutAsync("/api/v1/data/large", new { value = largest })).Status);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Put, "/api/v1/data/large", ServerFixture.CreateTextContent(largest, "text/plain"))).Status);

        (await server.PutAsync("/api/v1/data/large", new { value = largest + "x" })).AssertProblem(413, "1 MiB");
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/large", ServerFixture.CreateTextContent(largest + "x", "text/plain"))).AssertProblem(413, "1 MiB");
        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/large", ServerFixture.CreateTextContent(new string('x', 5_000_000), "text/plain"))).AssertProblem(413, "4 MiB");
    }

    [Fact]
    public async Task A_request_that_misses_its_quorum_returns_503_or_504()
    {
        var run = server.CreateIsolatedRun();
        var controls = server.Runs.Find(run.Split('/')[^1])!.Controls!;
        foreach (var node in new[] { "A", "B", "C", "D" })
        {
            controls.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        var put = await server.PutAsync(run + "/data/k?timeout_ms=500", new { value = "v" });
        var get = await server.GetAsync(run + "/data/k?timeout_ms=500");

        Assert.Contains(put.Status, new[] { 503, 504 });
        Assert.False(put["replication_result"].GetProperty("quorum_achieved").GetBoolean());
        Assert.Contains(get.Status, new[] { 503, 504 });
        Assert.False(get["read_result"].GetProperty("quorum_achieved").GetBoolean());
    }

    [Fact]
    public async Task A_request_via_a_crashed_node_returns_503_with_retry_after()
    {
        var run = server.CreateIsolatedRun();
        server.Runs.Find(run.Split('/')[^1])!.Controls!.Apply(new CrashAction(new NodeId("A"), CrashLoss.Memory));

        var reply = (await server.GetAsync(run + "/data/k?via=A")).AssertProblem(503, "Node A is down", "Restart");

        Assert.Equal("1", reply.Headers["Retry-After"]);
    }

    [Fact]
    public async Task A_paused_run_returns_409_and_explains_how_to_resume_it()
    {
        var run = server.CreateIsolatedRun();
        await server.PostAsync(run + "/control", new { action = "pause" });

        (await server.PutAsync(run + "/data/k", new { value = "v" })).AssertProblem(409, run + "/control");

        await server.PostAsync(run + "/control", new { action = "play" });
        Assert.Equal(200, (await server.PutAsync(run + "/data/k", new { value = "v" })).Status);
    }

    [Fact]
    public async Task A_put_is_visible_to_every_viewer_of_the_run()
    {
        await server.PutAsync("/api/v1/data/seen-by-all", new { value = "v" });

        var key = Key.Of("seen-by-all");
        await server.Runs.Main.WaitUntilAsync(tick => tick.Head.Operations.Any(operation => operation.Key == key && operation.Kind == OperationKind.Put)
            && tick.Head.Nodes.Values.Any(node => node.Rows.ContainsKey(key)));
    }

    [Fact]
    public async Task Unicode_text_round_trips()
    {
        const string UnicodeText = "Grüße, 你好, 🙂 <b>&\"'";
        await server.PutAsync("/api/v1/data/script", new { value = UnicodeText });

        Assert.Equal(UnicodeText, (await server.GetAsync("/api/v1/data/script"))["value"].GetString());
        Assert.Equal(UnicodeText, Encoding.UTF8.GetString((await server.GetAsync("/api/v1/data/script?raw=true")).Body));
    }
}
