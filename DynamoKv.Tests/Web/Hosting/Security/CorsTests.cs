using System.Security.Cryptography;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests the setting that lets pages from other origins call the API.</summary>
public sealed partial class CorsTests(CorsTests.CorsServer server) : IClassFixture<CorsTests.CorsServer>
{
    private const string Shop = "https://shop.example";
    private const string Token = "token-of-the-shop";
    private const string AllowOrigin = "Access-Control-Allow-Origin";

    private static readonly (string, string) FromShop = ("Origin", Shop);
    private static readonly (string, string) WithToken = ("Authorization", "Bearer " + Token);

    // Browsers either expose these headers by default, or use them only themselves.
    private static readonly string[] BrowserHeaders =
    [
        "Cache-Control", "Content-Length", "Content-Type", "Last-Modified", "Vary", "Content-Security-Policy",
        "X-Content-Type-Options", "Referrer-Policy", "Cross-Origin-Resource-Policy",
    ];

    [Fact]
    public async Task Only_the_routes_of_applications_are_open_to_a_listed_origin()
    {
        string[] expected =
        [
            "GET /data/x", "HEAD /data/x", "PUT /data/x", "DELETE /data/x", "POST /data:batch", "GET /keys",
            "GET /status", "GET /ring", "GET /routing-table",
        ];
        var routes = from route in server.Services.GetRequiredService<EndpointDataSource>().Endpoints
                     let pattern = (route as RouteEndpoint)?.RoutePattern.RawText ?? ""
                     from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
                     where route.Metadata.GetMetadata<StaticAssetDescriptor>() is null
                     select (method, "/" + ParameterRegex().Replace(pattern, "x").TrimStart('/'));
        var open = new List<string>();

        foreach (var (method, path) in routes.Distinct())
        {
            if ((await SendPreflightAsync(server, method, path)).Headers.ContainsKey(AllowOrigin))
            {
                open.Add($"{method} {path}");
            }
        }

        string[] roots = [" /api/v1/", " /api/v1/runs/x/"];
        var copies = expected.SelectMany(
            route => roots.Select(root => route.Replace(" /", root, StringComparison.Ordinal)));
        Assert.Equal(copies.Order(StringComparer.Ordinal), open.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("PUT", "/api/v1/data/cart%2Fann", "GET,HEAD,PUT,DELETE")]
    [InlineData("POST", "/api/v1/data:batch", "POST")]
    [InlineData("PUT", "/api/v1/ring", "GET")]
    public async Task Preflight_needs_no_token_and_allows_one_but_no_cookies(string method, string path, string methods)
    {
        var preflight = await SendPreflightAsync(server, method, path);

        Assert.Equal((204, Shop), (preflight.Status, preflight.Headers[AllowOrigin]));
        Assert.Equal(methods, preflight.Headers["Access-Control-Allow-Methods"]);
        Assert.Equal("authorization,x-dynamo-context", preflight.Headers["Access-Control-Allow-Headers"]);
        Assert.False(preflight.Headers.ContainsKey("Access-Control-Allow-Credentials"));
    }

    [Theory]
    [InlineData("http://shop.example")]
    [InlineData("https://shop.example:8443")]
    [InlineData("https://www.shop.example")]
    [InlineData("null")]
    public async Task Another_origin_is_not_allowed(string origin)
    {
        var preflight = await SendPreflightAsync(server, "PUT", "/api/v1/data/cart", origin);
        var read = await server.GetAsync("/api/v1/data/cart", ("Origin", origin), WithToken);

        Assert.DoesNotContain(preflight.Headers.Keys.Concat(read.Headers.Keys), IsCorsHeader);
    }

    [Fact]
    public async Task Admin_route_sends_no_CORS_headers_even_with_a_valid_token()
    {
        var reply = await server.GetAsync("/api/v1/cluster", FromShop, WithToken);

        Assert.Equal(200, reply.Status);
        Assert.DoesNotContain(reply.Headers.Keys, IsCorsHeader);
    }

    [Fact]
    public async Task WebSocket_from_a_listed_origin_is_refused() =>
        (await server.GetAsync("/ws", FromShop, WithToken, ("Upgrade", "websocket")))
            .AssertProblem(403, "Cross-origin");

    [Fact]
    public async Task Page_can_read_every_header_of_successes_and_errors()
    {
        const string Key = "/api/v1/data/readable";

        AssertReadable(401, await server.GetAsync(Key, FromShop));
        AssertReadable(404, await server.GetAsync(Key, FromShop, WithToken));
        AssertReadable(200, await PutAsync(server, Key, ("X-Dynamo-Details", "true")));
        AssertReadable(200, await server.GetAsync(Key + "?raw=true", FromShop, WithToken));
        AssertReadable(400, await server.GetAsync(Key + "?r=99", FromShop, WithToken));
        AssertReadable(405, await server.SendAsync(HttpMethod.Post, Key, null, FromShop, WithToken));
        AssertReadable(412, await PutAsync(server, Key, ("If-None-Match", "*")));
        AssertReadable(504, await PutAsync(server, Key + "?w=3&timeout_ms=1"));
    }

    [Fact]
    public async Task Page_can_read_every_header_of_short_responses()
    {
        const string Key = "/api/v1/data/short";
        var minimal = ("Prefer", "return=minimal");

        var put = await PutAsync(server, Key + "?w=3&ttl_seconds=31000000", minimal);
        var read = await server.GetAsync(Key, FromShop, WithToken, minimal);
        var expired = await PutAsync(server, Key + "?expires_at_ms=1", minimal);

        Assert.All([put, read, expired], reply => AssertReadable(200, reply));
        Assert.Contains("X-Dynamo-Expires-At", read.Headers);
        Assert.Contains("X-Dynamo-Warning", expired.Headers);
        Assert.Equal(["Origin", "Prefer"], read.Headers["Vary"].Split(',').Order(StringComparer.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Page_can_read_the_503_of_a_node_that_is_starting()
    {
        using var starting = new CustomizedServer(services => services.AddSingleton(new NodeStartup(new("n1"))));

        Assert.Equal(204, (await SendPreflightAsync(starting, "PUT", "/api/v1/data/cart")).Status);
        AssertReadable(503, await PutAsync(starting, "/api/v1/data/cart"));
    }

    [Slow]
    [Fact]
    public async Task Page_can_use_a_real_cluster()
    {
        await using var cluster = new LiveClusterHarness();
        await using var node = new CustomizedServer(
            services => services.AddSingleton<IRunRegistry>(new LiveRunRegistry(cluster[LiveClusterHarness.N2])));

        AssertReadable(200, await PutAsync(node, "/api/v1/data/cart"));
        AssertReadable(200, await node.GetAsync("/api/v1/keys", FromShop, WithToken));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("HTTPS://Shop.Example:443/", "https://shop.example")]
    [InlineData("http://localhost:3000; http://[::1]:3000", "http://localhost:3000 http://[::1]:3000")]
    public void Origins_are_spelled_as_browsers_send_them(string setting, string expected) =>
        Assert.Equal(expected, string.Join(' ', AllowedOriginsReader.Read(setting)));

    [Theory]
    [InlineData("*", "without wildcards")]
    [InlineData("https://shop.example;https://*.example", "without wildcards")]
    [InlineData("https://shop.example/cart", "no path")]
    [InlineData("https://shop.example?cart", "no path")]
    [InlineData("localhost:3000", "a scheme")]
    [InlineData("null", "a scheme")]
    [InlineData("ws://shop.example", "a scheme")]
    [InlineData("https://ann@shop.example", "host name")]
    [InlineData("https://shop.example:99999", "port")]
    public void Entry_that_is_not_an_origin_is_rejected(string setting, string advice)
    {
        var error = Assert.Throws<SettingException>(() => AllowedOriginsReader.Read(setting));

        Assert.Contains("DynamoKv:Security:AllowedOrigins", error.Message, StringComparison.Ordinal);
        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
    }

    private static bool IsCorsHeader(string name) => name.StartsWith("Access-Control-", StringComparison.Ordinal);

    private static void AssertReadable(int status, BufferedResponse reply)
    {
        Assert.Equal((status, Shop), (reply.Status, reply.Headers[AllowOrigin]));
        var readable = reply.Headers["Access-Control-Expose-Headers"].Split(',').Concat(BrowserHeaders);
        Assert.All(reply.Headers.Keys.Except(readable), name => Assert.True(IsCorsHeader(name), name));
    }

    private static Task<BufferedResponse> PutAsync(CorsServer target, string path, params (string, string)[] headers) =>
        target.SendAsync(HttpMethod.Put, path, new StringContent("milk"), [FromShop, WithToken, .. headers]);

    private static Task<BufferedResponse> SendPreflightAsync(
        CorsServer target, string method, string path, string origin = Shop) => target.SendAsync(
            HttpMethod.Options, path, null, ("Origin", origin), ("Access-Control-Request-Method", method),
            ("Access-Control-Request-Headers", "authorization,x-dynamo-context"));

    [GeneratedRegex(@"\{[^/]+\}")]
    private static partial Regex ParameterRegex();

    /// <summary>A server that requires a token, and allows two origins.</summary>
    public class CorsServer : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            var hash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Token)));
            builder.UseSetting("DynamoKv:Security:AllowedOrigins", $"http://localhost:3000;{Shop}");
            builder.UseSetting("DynamoKv:Security:Tokens:0:Sha256", hash);
            builder.UseSetting("DynamoKv:Security:Tokens:0:Scopes", "read,write,admin");
        }
    }

    private sealed class CustomizedServer(Action<IServiceCollection> customize) : CorsServer
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(customize);
        }
    }
}
