// Tests authentication and authorization with tokens, scopes and cookies.
using System.Text.Json;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Api.Riak;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class AccessGuardTests(AuthenticatedServer server) : IClassFixture<AuthenticatedServer>
{
    private const string DataPath = "/api/v1/data/k";

    [Fact]
    public async Task Request_without_a_token_returns_401_with_the_required_scope()
    {
        var reply = (await server.SendWithTokenAsync(HttpMethod.Get, DataPath, null)).AssertProblem(401, "scope 'read'");

        Assert.Equal("Bearer realm=\"dynamokv\"", reply.Headers["WWW-Authenticate"]);
    }

    [Theory]
    [InlineData("Bearer nobody")]
    [InlineData("Bearer ")]
    [InlineData("Bearer reader2")]
    [InlineData("Basic cmVhZGVyOnJlYWRlcg==")]
    [InlineData("reader")]
    public async Task Rejects_an_unknown_or_malformed_token(string authorization)
    {
        var reply = (await server.GetAsync(DataPath, ("Authorization", authorization))).AssertProblem(401, "not valid");

        Assert.Contains("error=\"invalid_token\"", reply.Headers["WWW-Authenticate"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET", DataPath, "reader")]
    [InlineData("HEAD", DataPath, "reader")]
    [InlineData("GET", "/api/v1/status", "reader")]
    [InlineData("GET", "/gossip/members", "reader")]
    [InlineData("GET", "/openapi/v1.json", "reader")]
    [InlineData("GET", "/stats", "reader")]
    [InlineData("GET", "/buckets/b/keys/k", "reader")]
    [InlineData("PUT", DataPath, "writer")]
    [InlineData("DELETE", DataPath, "writer")]
    [InlineData("POST", "/api/v1/import", "writer")]
    [InlineData("PUT", "/buckets/b/keys/k", "writer")]
    [InlineData("DELETE", "/riak/b/k", "writer")]
    [InlineData("POST", "/api/v1/cluster/plan", "administrator")]
    [InlineData("POST", "/api/v1/merkle-tree/sync", "administrator")]
    [InlineData("POST", "/api/v1/runs/main/control", "administrator")]
    [InlineData("PUT", "/buckets/b/props", "administrator")]
    public async Task Each_route_accepts_only_tokens_with_its_required_scope(string method, string path, string token)
    {
        foreach (var other in new[] { "reader", "writer", "administrator", "troublemaker" }.Except([token]))
        {
            var refused = await server.SendWithTokenAsync(new HttpMethod(method), path, other);
            Assert.Equal(403, refused.Status);
            Assert.Contains("error=\"insufficient_scope\"", refused.Headers["WWW-Authenticate"], StringComparison.Ordinal);
        }

        Assert.DoesNotContain((await server.SendWithTokenAsync(new HttpMethod(method), path, token)).Status, new[] { 401, 403 });
    }

    [Fact]
    public async Task Forbidden_response_names_the_missing_scope()
    {
        (await server.SendWithTokenAsync(HttpMethod.Put, DataPath, "reader")).AssertProblem(403, "scope 'write'");
        (await server.SendWithTokenAsync(HttpMethod.Post, "/api/v1/data:batch", "troublemaker")).AssertProblem(403, "scope 'read write'");
    }

    [Theory]
    [InlineData("writer", 200, 403)]
    [InlineData("reader", 403, 404)]
    [InlineData(AuthenticatedServer.FullAccessToken, 200, 200)]
    public async Task Each_batch_operation_is_authorized_separately(string token, int put, int get)
    {
        var key = "batch-of-" + token;
        using var lines = ServerFixture.CreateTextContent(
            $$"""
            {"op":"put","key":"{{key}}","value":"1"}
            {"op":"get","key":"{{key}}"}
            {"op":"delete","key":"{{key}}"}

            """, "application/x-ndjson");

        var reply = await server.SendWithTokenAsync(HttpMethod.Post, "/api/v1/data:batch", token, lines);

        Assert.Equal(200, reply.Status);
        var results = reply.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonSerializer.Deserialize<JsonElement>(line)).ToArray();
        Assert.Equal([put, get, put], results.Select(result => result.GetProperty("status").GetInt32()));
        Assert.All(results.Where(result => result.GetProperty("status").GetInt32() == 403), result =>
            Assert.Contains(put == 403 ? "'write' scope" : "'read' scope", result.GetProperty("error").GetString(), StringComparison.Ordinal));
    }

    [Fact]
    public async Task Rejected_batch_operations_are_logged_once_per_scope()
    {
        using var lines = ServerFixture.CreateTextContent("{\"op\":\"get\",\"key\":\"secret-1\"}\n{\"op\":\"get\",\"key\":\"secret-2\"}\n", "application/x-ndjson");

        var before = CountLogEntries();

        await server.SendWithTokenAsync(HttpMethod.Post, "/api/v1/data:batch", "writer", lines);

        Assert.Equal(before + 1, CountLogEntries());

        int CountLogEntries() => server.LogEntries.Count(line => line.Category == "DynamoKv.Security"
            && line.Text.Contains("'token of 1' does not have the scope 'read' required for POST", StringComparison.Ordinal)
            && line.Text.EndsWith("data:batch", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/health/live")]
    [InlineData("/health/ready")]
    [InlineData("/ping")]
    [InlineData("/app.css")]
    [InlineData("/sign-in")]
    public async Task Probes_static_files_and_the_sign_in_page_need_no_credentials(string path) => Assert.Equal(200, (await server.GetAsync(path)).Status);

    [Theory]
    [InlineData("PATCH", DataPath)]
    [InlineData("GET", "/metrics")]
    [InlineData("GET", "/scalar/scalar.js")]
    [InlineData("POST", "/_blazor/disconnect")]
    public async Task Framework_and_library_endpoints_require_credentials(string method, string path) =>
        Assert.Equal(401, (await server.SendWithTokenAsync(new HttpMethod(method), path, null)).Status);

    [Fact]
    public async Task An_invalid_token_does_not_fall_back_to_the_cookie()
    {
        var cookie = await server.SignInAsync();

        var reply = await server.GetAsync("/openapi/v1.json", ("Cookie", cookie), ("Authorization", "Bearer nobody"));

        reply.AssertProblem(401, "not valid");
    }

    [Fact]
    public async Task Authentication_logging_does_not_bypass_the_rate_limit()
    {
        await server.SendWithTokenAsync(HttpMethod.Get, DataPath, null);
        await server.GetAsync("/");

        Assert.DoesNotContain(server.LogEntries, line => line.Category.EndsWith("Handler", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Ignores_a_token_in_the_query_string() =>
        (await server.GetAsync($"{DataPath}?access_token={AuthenticatedServer.FullAccessToken}")).AssertProblem(401, "header 'Authorization");

    [Fact]
    public async Task Data_API_ignores_sign_in_cookies()
    {
        var cookie = await server.SignInAsync();

        (await server.GetAsync(DataPath, ("Cookie", cookie))).AssertProblem(401, "token");
        Assert.Equal(200, (await server.GetAsync("/openapi/v1.json", ("Cookie", cookie))).Status);
    }

    [Fact]
    public async Task Riak_API_accepts_the_token_as_a_Basic_auth_password()
    {
        var basic = "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes("anybody:" + AuthenticatedServer.FullAccessToken));

        (await server.GetAsync("/buckets/b/keys/k")).AssertPlainText(401, "requires an access token");
        (await server.GetAsync("/buckets/b/keys/k", ("Authorization", basic))).AssertPlainText(404, "not found");
        (await server.GetAsync(DataPath, ("Authorization", basic))).AssertProblem(401, "not valid");
    }

    [Fact]
    public async Task Rejected_requests_are_logged_without_the_token_or_key()
    {
        const string Secret = "a-secret-that-nobody-knows";
        await server.SendWithTokenAsync(HttpMethod.Get, "/api/v1/data/private-key", Secret);
        await server.SendWithTokenAsync(HttpMethod.Put, "/api/v1/data/private-key", "reader");
        await server.PostSignInFormAsync(Secret);

        var lines = server.LogEntries.Where(line => line.Category == "DynamoKv.Security").Select(line => line.Text).ToList();
        Assert.Contains(lines, line => line.Contains("unknown access token", StringComparison.Ordinal) && line.Contains("/data/{key}", StringComparison.Ordinal));
        Assert.Contains(lines, line => line.Contains("'token of 0' does not have the scope 'write'", StringComparison.Ordinal));
        Assert.Contains(lines, line => line.StartsWith("Sign-in", StringComparison.Ordinal) && line.Contains("failed", StringComparison.Ordinal));
        Assert.DoesNotContain(server.LogEntries, line => line.Text.Contains(Secret, StringComparison.Ordinal));
        Assert.DoesNotContain(lines, line => line.Contains("private-key", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Responses_include_no_CORS_headers()
    {
        var preflight = await server.SendAsync(
            HttpMethod.Options, DataPath, null, ("Origin", "http://evil.example"), ("Access-Control-Request-Method", "PUT"));
        var read = await server.SendAsync(HttpMethod.Get, DataPath, null, ("Origin", "http://evil.example"), ("Authorization", "Bearer reader"));

        Assert.DoesNotContain(preflight.Headers.Keys.Concat(read.Headers.Keys), name => name.StartsWith("Access-Control-", StringComparison.OrdinalIgnoreCase));
    }
}
