// Tests If-Match, If-None-Match, If-Modified-Since and If-Unmodified-Since on values.
using System.Text.Json;

namespace DynamoKv.Tests.Api.Data;

public sealed class ConditionalRequestTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string DistantPast = "Fri, 01 Jan 1960 00:00:00 GMT"; // Earlier than the start of any run.
    private const string DistantFuture = "Fri, 01 Jan 2100 00:00:00 GMT";
    private static int _keyCounter;

    [Fact]
    public async Task If_match_rejects_a_stale_etag_and_accepts_the_current_etag()
    {
        var (path, old) = await StoreValueAsync();
        await PutAsync(path, "of somebody else");

        (await PutAsync(path, "late", ("If-Match", old))).AssertProblem(412, "nothing was changed");
        (await DeleteAsync(path, ("If-Match", old))).AssertProblem(412, "nothing was changed");

        Assert.Equal("of somebody else", (await server.GetAsync(path + "?raw=true")).Text);
        Assert.Equal(200, (await PutAsync(path, "in time", ("If-Match", await GetETagAsync(path)))).Status);
        Assert.Equal("in time", (await server.GetAsync(path))["value"].GetString());
        Assert.Equal(200, (await DeleteAsync(path, ("If-Match", await GetETagAsync(path)))).Status);
        Assert.Equal(404, (await server.GetAsync(path)).Status);
    }

    [Fact]
    public async Task The_etag_returned_by_a_put_is_valid_for_the_next_write()
    {
        var path = CreateUniquePath();
        var first = await PutAsync(path + "?w=3", "one"); // W=3 ensures that any later coordinator has this version.
        var second = await server.PutAsync(path, new { value = "two" });

        Assert.Equal(await GetETagAsync(path), second.Headers["ETag"]);
        Assert.Equal(412, (await PutAsync(path, "late", ("If-Match", first.Headers["ETag"]))).Status);
        var third = await PutAsync(path, "three", ("If-Match", second.Headers["ETag"]));
        Assert.Equal(200, (await DeleteAsync(path, ("If-Match", third.Headers["ETag"]))).Status);
    }

    [Fact]
    public async Task A_put_that_creates_a_sibling_returns_no_etag()
    {
        var path = CreateUniquePath();
        var context = (await server.PutAsync(path + "?w=3", new { value = "base" }))["context"].GetString();
        await server.PutAsync(path + "?w=3", new { value = "left", context });

        var right = await server.PutAsync(path + "?w=3", new { value = "right", context });

        Assert.Equal((200, false), (right.Status, right.Headers.ContainsKey("ETag")));
    }

    [Fact]
    public async Task A_put_with_a_json_body_honors_if_match()
    {
        var (path, old) = await StoreValueAsync();
        Assert.Equal(200, (await server.PutAsync(path, new { value = "two" })).Status);

        var late = await server.SendAsync(HttpMethod.Put, path, ServerFixture.CreateTextContent("""{"value":"three"}""", "application/json"), ("If-Match", old));

        late.AssertProblem(412, "nothing was changed");
        Assert.Equal("two", (await server.GetAsync(path))["value"].GetString());
    }

    [Theory]
    [InlineData("If-Match", "{}", 200)]
    [InlineData("If-Match", "\"other\", {}", 200)]
    [InlineData("If-Match", "{bare}", 200)]
    [InlineData("If-Match", "other, {bare}", 200)]
    [InlineData("If-Match", "W/{}", 200)]
    [InlineData("If-Match", "W/\"other\", W/{}", 200)]
    [InlineData("If-Match", "W/\"other\"", 412)]
    [InlineData("If-Match", "\"other\"", 412)]
    [InlineData("If-Match", "*", 200)]
    [InlineData("If-None-Match", "*", 412)]
    [InlineData("If-None-Match", "{}", 412)]
    [InlineData("If-None-Match", "W/{}", 412)]
    [InlineData("If-None-Match", "\"other\"", 200)]
    [InlineData("If-Unmodified-Since", DistantFuture, 400)]
    [InlineData("If-Match", "\"open", 400)]
    [InlineData("If-Match", "*, {}", 400)]
    [InlineData("If-Match", "\"two\" \"tags\"", 400)]
    [InlineData("If-Match", "\"other\", {bare}", 200)]
    [InlineData("If-Match", ", \"a, b\", , {}", 200)]
    [InlineData("If-None-Match", "two words", 400)]
    public async Task A_write_to_an_existing_key_honors_its_precondition(string header, string value, int expected)
    {
        var (path, tag) = await StoreValueAsync();
        var condition = (header, value.Replace("{}", tag, StringComparison.Ordinal).Replace("{bare}", tag.Trim('"'), StringComparison.Ordinal));

        // A missing key returns 404 before the precondition is evaluated.
        Assert.Equal(expected == 400 ? 400 : 404, (await DeleteAsync(path + "-none", condition)).Status);
        Assert.Equal(expected, (await PutAsync(path, "new", condition)).Status);
        Assert.Equal(expected == 200 ? "new" : "v", (await server.GetAsync(path)).Json.GetProperty("value").GetString());
    }

    [Theory]
    [InlineData("If-Match", "*", 412)]
    [InlineData("If-Match", "\"x\"", 412)]
    [InlineData("If-None-Match", "*", 200)]
    [InlineData("If-None-Match", "\"x\"", 200)]
    [InlineData("If-Unmodified-Since", DistantPast, 400)]
    public async Task A_write_to_a_missing_key_honors_its_precondition(string header, string value, int expected) =>
        Assert.Equal(expected, (await PutAsync(CreateUniquePath(), "v", (header, value))).Status);

    [Theory]
    [InlineData("If-None-Match", "{}", 304)]
    [InlineData("If-None-Match", "W/{}, \"other\"", 304)]
    [InlineData("If-None-Match", "\"other\"", 200)]
    [InlineData("If-Modified-Since", DistantFuture, 304)]
    [InlineData("If-Modified-Since", "Friday, 01-Jan-49 00:00:00 GMT", 304)]
    [InlineData("If-Modified-Since", "Fri Jan  1 00:00:00 2100", 304)]
    [InlineData("If-Modified-Since", DistantPast, 200)]
    [InlineData("If-Modified-Since", "no date", 200)]
    [InlineData("If-Match", "{}", 200)]
    [InlineData("If-Match", "\"other\"", 412)]
    public async Task A_read_honors_its_precondition(string header, string value, int expected)
    {
        var (path, tag) = await StoreValueAsync();
        var condition = (header, value.Replace("{}", tag, StringComparison.Ordinal));

        foreach (var (method, target) in new[] { (HttpMethod.Get, path), (HttpMethod.Get, path + "?raw=true"), (HttpMethod.Head, path) })
        {
            var read = await server.SendAsync(method, target, null, condition);
            Assert.Equal(expected, read.Status);
            Assert.Equal(expected == 412 ? null : tag, read.Headers.GetValueOrDefault("ETag"));
            Assert.Equal(expected != 412, read.Headers.ContainsKey("X-Dynamo-Context"));
            Assert.Equal(method == HttpMethod.Head || expected == 304, read.Body.Length == 0);
        }
    }

    [Fact]
    public async Task A_get_with_if_none_match_still_returns_300_for_siblings()
    {
        var run = server.CreateIsolatedRun();
        var path = run + "/data/twice";
        var context = (await server.PutAsync(path + "?w=3", new { value = "base" }))["context"].GetString();
        await server.PutAsync(path + "?w=3", new { value = "left", context });
        await server.PutAsync(path + "?w=3", new { value = "right", context });
        var tag = await GetETagAsync(path);

        Assert.Equal(300, (await server.GetAsync(path, ("If-None-Match", tag))).Status);
        Assert.Equal(200, (await PutAsync(path, "merged", ("If-Match", tag))).Status);
        Assert.Equal("merged", (await server.GetAsync(path))["value"].GetString());
    }

    [Fact]
    public async Task Only_one_of_many_concurrent_writers_with_the_same_etag_succeeds()
    {
        var path = server.CreateIsolatedRun() + "/data/contended";
        await PutAsync(path + "?w=3", "0");
        var tag = await GetETagAsync(path);

        var responses = await Task.WhenAll(Enumerable.Range(1, 8).Select(writer => PutAsync(path, $"{writer}", ("If-Match", tag))));

        Assert.Equal([200, .. Enumerable.Repeat(412, 7)], responses.Select(response => response.Status).Order());
        Assert.Equal(responses.Single(response => response.Status == 200)["value"].GetString(), (await server.GetAsync(path + "?r=3"))["value"].GetString());
    }

    [Fact]
    public async Task A_conditional_write_changes_nothing_without_a_read_quorum()
    {
        var run = server.CreateIsolatedRun();
        var path = run + "/data/alone";
        await PutAsync(path, "v");
        var tag = await GetETagAsync(path);
        var controls = server.Runs.Find(run.Split('/')[^1])!.Controls!;
        foreach (var node in new[] { "A", "B", "C", "D" })
        {
            controls.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        var late = await PutAsync(path + "?w=1&sloppy=false", "new", ("If-Match", tag));

        // The status depends on whether the coordinator has detected the failures.
        Assert.True(late.Status == 504 ? late.Text.Contains("nothing was changed", StringComparison.Ordinal) : late.Status == 503, late.Text);
        Assert.DoesNotContain("\"new\"", (await server.GetAsync(run + "/keys/alone/replicas")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Batch_lines_support_if_match_and_if_none_match_fields()
    {
        var run = server.CreateIsolatedRun();
        await PutAsync(run + "/data/a", "one");
        var old = await GetETagAsync(run + "/data/a");
        await PutAsync(run + "/data/a", "two");
        var tag = (await GetETagAsync(run + "/data/a")).Trim('"');

        var reply = await server.SendAsync(HttpMethod.Post, run + "/data:batch", ServerFixture.CreateTextContent(
            $$"""
            {"op":"put","key":"a","value":"three","if_match":{{JsonSerializer.Serialize(old)}}}
            {"op":"delete","key":"a","if_match":{{JsonSerializer.Serialize(old)}}}
            {"op":"put","key":"a","value":"new","if_none_match":"*"}
            {"op":"get","key":"a"}
            {"op":"put","key":"a","value":"three","if_match":"{{tag}}"}
            {"op":"put","key":"b","value":"first","if_none_match":"*"}
            {"op":"put","key":"a","value":"x","if_match":"\"open"}
            {"op":"get","key":"a","if_match":"*"}
            {"op":"get","key":"a"}
            """, "application/x-ndjson"));

        var lines = reply.JsonLines;
        Assert.Equal([412, 412, 412, 200, 200, 200, 400, 400, 200], lines.Select(line => line.GetProperty("status").GetInt32()));
        Assert.Equal(("two", tag), (lines[3].GetProperty("value").GetString(), lines[3].GetProperty("etag").GetString()));
        Assert.Equal("three", lines[8].GetProperty("value").GetString());
        Assert.All(lines[..3], line => Assert.DoesNotContain("context", line.GetPropertyNames()));
    }

    [Theory]
    [InlineData("POST", "/api/v1/data:batch", "If-Match")]
    [InlineData("POST", "/api/v1/runs", "If-None-Match")]
    [InlineData("POST", "/api/v1/cluster/join", "If-Unmodified-Since")]
    [InlineData("DELETE", "/api/v1/faults/x", "If-Match")]
    public async Task Endpoints_without_etags_reject_conditional_headers(string method, string path, string header) =>
        (await server.SendAsync(new HttpMethod(method), path, null, (header, "*"))).AssertProblem(400, "does not support conditional requests");

    private static string CreateUniquePath() => $"/api/v1/data/condition-{Interlocked.Increment(ref _keyCounter)}";

    private async Task<(string Path, string Tag)> StoreValueAsync()
    {
        var path = CreateUniquePath();
        await PutAsync(path, "v");
        return (path, await GetETagAsync(path));
    }

    private async Task<string> GetETagAsync(string path) => (await server.GetAsync(path)).Headers["ETag"];

    private Task<BufferedResponse> PutAsync(string path, string value, params (string, string)[] headers) =>
        server.SendAsync(HttpMethod.Put, path, ServerFixture.CreateTextContent(value, "text/plain"), headers);

    private Task<BufferedResponse> DeleteAsync(string path, params (string, string)[] headers) => server.SendAsync(HttpMethod.Delete, path, null, headers);
}
