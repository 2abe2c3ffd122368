// Tests that the fast path for simple data requests returns the same responses as the full pipeline.
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Security;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Tests.Api.Data;

public sealed class DataFastPathTests(SharedServer server, AuthenticatedServer authenticated) : IClassFixture<AuthenticatedServer>
{
    private const string Routed = "/api/v1/runs/main/data";

    /// <summary>
    /// Response fields that can differ between two identical writes, such as timestamps and version identifiers.
    /// </summary>
    private static readonly string[] VariableFields = ["timestamp", "event_count", "dot", "context", "vector_clock", "siblings", "coordinator", "replication_result"];

    public static TheoryData<string> RequestBodies { get; } =
    [
        """{"value": "plain"}""",
        """{"value": ""}""",
        """ { "value" : "spaced" } """,
        """{"value": "\u0061 \"escaped\" \ud83d\ude00"}""",
        """{"value": "ünïcödé 😀"}""",
        """{"value": "<script>&'"}""",
        """{"value": "v", "context": null}""",
        """{"value": "v", "context": ""}""",
        """{"value": "v", "context": "###"}""",
        """{"value": "v", "ttl_seconds": 60}""",
        """{"value": "v", "ttl_seconds": 0}""",
        """{"value": "v", "value": "w"}""",
        """{"value": 1}""",
        """{"value": null}""",
        """{"value": "\ud83d"}""",
        """{"value": "v", "more": 1}""",
        """{"context": "x"}""",
        """{"value": "v"} x""",
        """{"value": "v"}{}""",
        """{"value": """,
        """["value"]""",
        """{"value": {"deep": 1}}""",
        """ """,
        "null",
        "{}",
    ];

    [Theory]
    [MemberData(nameof(RequestBodies))]
    public async Task Fast_path_put_returns_the_same_response_as_the_full_pipeline(string body)
    {
        var fast = await PutAsync("/api/v1/data/short", body);
        var full = await PutAsync($"{Routed}/short", body);

        Assert.Equal(Normalize(full), Normalize(fast));
        Assert.Equal(full.Headers.Keys.Order(), fast.Headers.Keys.Order());
    }

    [Fact]
    public async Task Fast_path_and_full_pipeline_handle_invalid_UTF8_identically()
    {
        byte[] body = [.. "{\"value\":\""u8, 0xff, 0xfe, .. "\"}"u8];

        Assert.Equal(Normalize(await PutAsync($"{Routed}/short", body)), Normalize(await PutAsync("/api/v1/data/short", body)));
    }

    [Fact]
    public async Task Fast_path_get_returns_the_same_response_as_the_full_pipeline()
    {
        await PutAsync("/api/v1/data/short-get?w=3", """{"value": "one"}""");

        foreach (var path in new[] { "/api/v1/data/short-get", "/api/v1/data/nobody-wrote-this" })
        {
            var (fast, full) = (await server.GetAsync(path), await server.GetAsync(path.Replace("/api/v1/data", Routed, StringComparison.Ordinal)));
            Assert.Equal(Normalize(full), Normalize(fast));
            Assert.Equal(full.Headers.Keys.Order(), fast.Headers.Keys.Order());
            Assert.Equal(full.Headers.GetValueOrDefault("ETag"), fast.Headers.GetValueOrDefault("ETag"));
        }
    }

    [Fact]
    public async Task Fast_path_put_with_a_context_supersedes_the_previous_version()
    {
        var first = await PutAsync("/api/v1/data/short-context", """{"value": "one"}""");
        var second = await PutAsync("/api/v1/data/short-context", JsonSerializer.Serialize(new { value = "two", context = first["context"].GetString() }));

        Assert.Equal(200, second.Status);
        Assert.Equal("two", (await server.GetAsync("/api/v1/data/short-context?r=3"))["value"].GetString());
    }

    [Fact]
    public async Task Fast_path_and_full_pipeline_both_return_401_without_a_valid_token()
    {
        foreach (var (method, body) in new[] { (HttpMethod.Get, null), (HttpMethod.Put, """{"value": "v"}""") })
        {
            foreach (var headers in new (string, string)[][] { [], [("Authorization", "Bearer nobody-knows-this-token")], [("Authorization", "Basic x")] })
            {
                var fast = await authenticated.SendAsync(method, "/api/v1/data/short", CreateJsonContent(body), headers);
                var full = await authenticated.SendAsync(method, $"{Routed}/short", CreateJsonContent(body), headers);
                Assert.Equal(401, fast.Status);
                Assert.Equal(Normalize(full), Normalize(fast));
            }
        }
    }

    [Fact]
    public async Task Fast_path_enforces_token_scopes()
    {
        Assert.Equal(200, (await authenticated.SendWithTokenAsync(HttpMethod.Put, "/api/v1/data/short-scope", "writer", CreateJsonContent("""{"value": "v"}"""))).Status);
        Assert.Equal(200, (await authenticated.SendWithTokenAsync(HttpMethod.Get, "/api/v1/data/short-scope", "reader")).Status);
        (await authenticated.SendWithTokenAsync(HttpMethod.Put, "/api/v1/data/short-scope", "reader", CreateJsonContent("""{"value": "v"}"""))).AssertProblem(403, "write");
        (await authenticated.SendWithTokenAsync(HttpMethod.Delete, "/api/v1/data/short-scope", "reader")).AssertProblem(403, "write");
        (await authenticated.SendWithTokenAsync(HttpMethod.Get, "/api/v1/data/short-scope", "writer")).AssertProblem(403, "read");
    }

    [Theory]
    [InlineData("GET", "/api/v1/data/plain", null, true)]
    [InlineData("PUT", "/api/v1/data/plain", """{"value": "v"}""", true)]
    [InlineData("PUT", "/api/v1/data/plain?w=1&ttl_seconds=60&sloppy=false", """{"value": "v"}""", true)]
    [InlineData("GET", "/api/v1/data/plain?r=1", null, true)]
    [InlineData("GET", "/api/v1/data/user%3A123%2Fcart", null, true)]
    [InlineData("GET", "/api/v1/data/a/b", null, true)]
    [InlineData("DELETE", "/api/v1/data/plain?w=3", null, true)]
    [InlineData("PUT", "/api/v1/data/plain?VIA=A", """{"value": "v"}""", false)]
    [InlineData("GET", "/api/v1/data/plain?w=1", null, false)]
    [InlineData("GET", "/api/v1/data/plain?r=1&r=2", null, false)]
    [InlineData("GET", "/api/v1/data/bad%ff", null, false)]
    [InlineData("GET", "/api/v1/data/bad%f", null, false)]
    [InlineData("GET", Routed + "/plain", null, false)]
    [InlineData("GET", "/api/v1/data/", null, false)]
    [InlineData("GET", "/api/v1/data:batch", null, false)]
    [InlineData("HEAD", "/api/v1/data/plain", null, false)]
    [InlineData("GET", "/api/v1/keys", null, false)]
    public async Task Only_valid_key_requests_without_via_use_the_fast_path(string method, string target, string? body, bool usesFastPath)
    {
        var calledNext = false;
        var middleware = new DataFastPath(
            _ =>
            {
                calledNext = true;
                return Task.CompletedTask;
            },
            server.Runs, new AccessTokens([]), TimeProvider.System);
        var context = new DefaultHttpContext { RequestServices = server.Services };
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget = target;
        context.Request.Method = method;
        context.Request.QueryString = new QueryString(target.Contains('?', StringComparison.Ordinal) ? target[target.IndexOf('?', StringComparison.Ordinal)..] : "");
        if (body is not null)
        {
            context.Request.ContentType = "application/json";
            context.Request.ContentLength = body.Length;
            context.Request.Body = new MemoryStream(Encoding.UTF8.GetBytes(body));
        }

        await middleware.InvokeAsync(context);

        Assert.Equal(usesFastPath, !calledNext);
        using var rest = new StreamReader(context.Request.Body);
        Assert.Equal(usesFastPath ? "" : body ?? "", await rest.ReadToEndAsync(TestContext.Current.CancellationToken));
    }

    private static StringContent? CreateJsonContent(string? body) =>
        body is null
            ? null
            : new StringContent(
                body, Encoding.UTF8, new System.Net.Http.Headers.MediaTypeHeaderValue("application/json"));

    private static string Normalize(BufferedResponse reply)
    {
        var json = JsonNode.Parse(reply.Text)!.AsObject();
        foreach (var name in VariableFields.Where(_ => reply.Status is 200 or 404))
        {
            json.Remove(name);
        }

        json.Remove("timestamp");
        return $"{reply.Status} {reply.MediaType} {json.ToJsonString()}";
    }

    private Task<BufferedResponse> PutAsync(string path, string body) => PutAsync(path, Encoding.UTF8.GetBytes(body));

    private Task<BufferedResponse> PutAsync(string path, byte[] body)
    {
        var content = new ByteArrayContent(body);
        content.Headers.ContentType = new System.Net.Http.Headers.MediaTypeHeaderValue("application/json");
        return server.SendAsync(HttpMethod.Put, path, content);
    }
}
