// Tests discovering a server's node-to-node port from its HTTP address.
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Networking;

public sealed class NodePortFinderTests
{
    [Fact]
    public async Task Uses_the_advertised_node_port_but_not_the_advertised_host()
    {
        await using var server = await StartServerAsync("""{"node_port":7777,"node_host":"evil.example"}""");
        using var finder = CreateFinderWithLongTimeout();

        Assert.Equal("http://127.0.0.1:7777", await finder.FindAsync(server.Urls.Single(), CancellationToken.None));
    }

    [Theory]
    [InlineData("{}")]
    [SlowData("[]")]
    [SlowData("""{"node_port":"x"}""")]
    [SlowData("""{"node_port":0}""")]
    [SlowData("no json")]
    public async Task Defaults_to_the_http_port_plus_1000(string info)
    {
        await using var server = await StartServerAsync(info);
        using var finder = CreateFinderWithLongTimeout();
        var port = new Uri(server.Urls.Single()).Port;

        Assert.Equal($"http://127.0.0.1:{port + 1_000}", await finder.FindAsync(server.Urls.Single(), CancellationToken.None));
    }

    [Fact]
    public async Task Probes_the_http_port_plus_1000_when_the_http_port_is_closed()
    {
        await using var node = await StartServerAsync("{}");
        using var finder = CreateFinderWithLongTimeout();
        var port = new Uri(node.Urls.Single()).Port;

        Assert.Equal($"http://127.0.0.1:{port}", await finder.FindAsync($"http://127.0.0.1:{port - 1_000}", CancellationToken.None));
    }

    [Fact]
    public async Task Reports_a_specific_error_for_each_kind_of_wrong_address()
    {
        await using var server = await StartServerAsync("{}");
        // An HTTP/2-only server imitates a node port.
        await using var nodes = await StartServerAsync("{}", HttpProtocols.Http2);
        using var finder = CreateFinderWithLongTimeout();

        Assert.Contains("Cannot connect to http://127.0.0.1:1.", await GetErrorAsync("http://127.0.0.1:1"), StringComparison.Ordinal);
        Assert.Matches("TLS handshake.*Use http://", await GetErrorAsync(server.Urls.Single().Replace("http:", "https:", StringComparison.Ordinal)));
        Assert.Contains("not a DynamoKv node", await GetErrorAsync(nodes.Urls.Single()), StringComparison.Ordinal);

        async Task<string> GetErrorAsync(string address) => (await Assert.ThrowsAsync<IOException>(() => finder.FindAsync(address, CancellationToken.None))).Message;
    }

    // On a busy machine, the first handshake can exceed the default timeout.
    private static NodePortFinder CreateFinderWithLongTimeout() => new() { ResponseTimeout = TimeSpan.FromMinutes(1) };

    private static async Task<WebApplication> StartServerAsync(string info, HttpProtocols protocols = HttpProtocols.Http1)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0").ConfigureKestrel(options => options.ConfigureEndpointDefaults(one => one.Protocols = protocols));
        var app = builder.Build();
        app.MapGet("/api/v1/info", () => Results.Text(info, "application/json"));
        await app.StartAsync();
        return app;
    }
}
