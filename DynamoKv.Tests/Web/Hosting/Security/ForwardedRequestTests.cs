using System.Net;
using System.Net.WebSockets;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Hosting.Startup;
using Microsoft.AspNetCore.Routing;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests which servers serve a request that a proxy has marked as forwarded.</summary>
public sealed partial class ForwardedRequestTests : IAsyncDisposable
{
    private const string Key = "/api/v1/data/cart";

    private readonly NodeServers _nodes = new();
    private readonly HttpClient _http = new() { DefaultRequestHeaders = { Authorization = new("Bearer", "token") } };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _nodes.DisposeAsync();
    }

    [Fact]
    public async Task A_node_without_tokens_refuses_it_on_every_route()
    {
        await StartAsync();
        var routes = (
            from route in _nodes.Get<EndpointDataSource>(0).Endpoints.OfType<RouteEndpoint>()
            from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            select (method, "/" + ParameterRegex().Replace(route.RoutePattern.RawText!.TrimStart('/'), "main")))
            .ToHashSet();
        Assert.Superset(
            new HashSet<(string, string)> { ("GET", "/"), ("GET", "/api/v1/backup"), ("PUT", "/api/v1/data/main") },
            routes);

        foreach (var (method, path) in routes.Append(("OPTIONS", Key)).Append(("GET", "/no-such-page")))
        {
            var (status, body) = await SendAsync(_nodes.Url(0), method, path, "X-Forwarded-For");
            Assert.True(status == 403 && (method == "HEAD" || body.Contains("--insecure", StringComparison.Ordinal)),
                $"{method} {path} returned {status}: {body}");
        }

        Assert.Equal(404, (await _nodes.SendAsync(0, "GET", "data/main")).Status);
        await _nodes.WaitForWarningAsync("The header X-Forwarded-For shows that a proxy forwarded the request");
    }

    [Fact]
    public async Task A_node_without_tokens_refuses_each_proxy_header_and_no_other()
    {
        await StartAsync();
        string[] refused =
            ["Forwarded", "FORWARDED", "X-Forwarded-Host", "x-forwarded-proto", "X-Forwarded-User", "X-Real-Ip"];

        foreach (var header in refused.Concat(["X-Request-Id", "X-Riak-Meta-Forwarded"]))
        {
            var (status, _) = await SendAsync(_nodes.Url(0), "PUT", Key, header);
            Assert.Equal((header, refused.Contains(header) ? 403 : 200), (header, status));
        }
    }

    [Fact]
    public async Task A_node_without_tokens_accepts_only_direct_WebSockets()
    {
        await StartAsync();

        foreach (var path in new[] { "/ws", "/_blazor" })
        {
            var address = new Uri($"ws://{new Uri(_nodes.Url(0)).Authority}{path}");
            using ClientWebSocket direct = new(), forwarded = new();
            forwarded.Options.CollectHttpResponseDetails = true;
            forwarded.Options.SetRequestHeader("X-Real-IP", "192.0.2.7");

            await direct.ConnectAsync(address, Cancellation);
            await Assert.ThrowsAsync<WebSocketException>(() => forwarded.ConnectAsync(address, Cancellation));

            Assert.Equal(HttpStatusCode.Forbidden, forwarded.HttpStatusCode);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_with_tokens_or_the_insecure_option_serves_it(bool hasTokens)
    {
        using var secrets = new TokenFolder().Add(0, "token", "write");
        await StartAsync(hasTokens ? secrets.Option : "--insecure");

        await Eventually.AssertAsync(
            async () => await SendAsync(_nodes.Url(0), "PUT", Key, "X-Forwarded-For") is (200, _), "the put succeeds");
    }

    [Fact]
    public async Task The_simulator_serves_it()
    {
        await using var simulator = await RealServer.StartAsync();

        Assert.Equal(200, (await SendAsync(simulator.Address, "PUT", Key, "X-Forwarded-For")).Status);
    }

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex ParameterRegex();

    private async Task StartAsync(params string[] options)
    {
        await _nodes.StartAsync(0, "a/node-1", ["--DynamoKv:Quorum:N=1", .. options]);
        await _nodes.WaitAsync(0, node => !node.Snapshot().IsRebuilding);
    }

    private async Task<(int Status, string Body)> SendAsync(string server, string method, string path, string header)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), server + path);
        request.Content = method is "PUT" or "POST" ? new StringContent("milk") : null;
        request.Headers.Add(header, "192.0.2.7");
        using var response = await _http.SendAsync(request, Cancellation);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }
}
