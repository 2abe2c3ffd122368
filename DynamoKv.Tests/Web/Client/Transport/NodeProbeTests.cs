using System.Net;
using DynamoKv.Client.Transport;
using DynamoKv.Tests.Hosting.Security;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests the requests with which the client probes a node.</summary>
public sealed class NodeProbeTests(AuthenticatedServer server) : IClassFixture<AuthenticatedServer>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("reader", "GET 404")]
    [InlineData("writer", "GET 403, DELETE 404")]
    [InlineData("administrator", "GET 403, DELETE 403")]
    [InlineData("revoked", "GET 401")]
    public async Task A_healthy_node_passes_with_any_token(string token, string exchanges)
    {
        using var handler = new ProbedNode(server.Server.CreateHandler());

        Assert.True(await ProbeAsync(handler, token));
        Assert.Equal(exchanges, string.Join(", ", handler.Exchanges));
    }

    [Theory]
    [InlineData("reader", 503)]
    [InlineData("reader", 504)]
    [InlineData("writer", 503)]
    [InlineData("writer", 504)]
    public async Task A_node_that_misses_the_quorum_fails(string token, int status)
    {
        using var handler = new ProbedNode(server.Server.CreateHandler()) { ReadFailure = status };

        Assert.False(await ProbeAsync(handler, token));
    }

    [Fact]
    public async Task Each_probe_reads_another_key_from_two_replicas()
    {
        using var handler = new ProbedNode(server.Server.CreateHandler());

        await ProbeAsync(handler, "reader");
        await ProbeAsync(handler, "reader");

        Assert.Equal(2, handler.Targets.Count);
        Assert.All(handler.Targets, target => Assert.Matches(@"[?&]r=2\b", target));
    }

    private async Task<bool> ProbeAsync(ProbedNode handler, string token)
    {
        using var http = new HttpClient(handler, disposeHandler: false);
        return await new HttpNodeTransport(http, new() { Token = token }).ProbeAsync(server.Client.BaseAddress!, Token);
    }

    private sealed class ProbedNode(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        /// <summary>The status that replaces the result of the server's read.</summary>
        public int? ReadFailure { get; init; }

        public List<string> Exchanges { get; } = [];

        public HashSet<string> Targets { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            // The in-memory server cannot take apart an address whose path is exempt from canonicalization.
            request.RequestUri = new Uri(request.RequestUri!.OriginalString);
            var response = await base.SendAsync(request, cancellationToken);
            Exchanges.Add($"{request.Method} {(int)response.StatusCode}");
            Targets.Add(request.RequestUri.PathAndQuery);
            if (ReadFailure is { } status && response.StatusCode == HttpStatusCode.NotFound)
            {
                response.StatusCode = (HttpStatusCode)status;
                response.Content = new StringContent($$"""{"status":{{status}},"error":"Failed.","detail":"None."}""");
            }

            return response;
        }
    }
}
