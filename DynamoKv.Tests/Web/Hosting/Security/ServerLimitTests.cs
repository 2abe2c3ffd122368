using System.Net.Sockets;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Simulation;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Security;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>
/// Tests the server's resource limits. KeyFuzzTests covers the limits on request lines, headers, keys and bodies.
/// DataEndpointTests and WebSocketTests cover the limits on values and /ws readers.
/// </summary>
public sealed class ServerLimitTests(SharedServer server)
{
    [Theory]
    [InlineData(15, 400, "'value' must be a string")]
    [InlineData(16, 400, "not valid JSON")]
    [Limit("JSON nesting depth")]
    public async Task Rejects_JSON_nested_deeper_than_16_levels(int arrays, int status, string expected)
    {
        var body = "{\"value\":" + new string('[', arrays) + new string(']', arrays) + "}";

        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/deep", ServerFixture.CreateTextContent(body, "application/json"))).AssertProblem(status, expected);
    }

    [Fact]
    [Limit("Entries per scan page")]
    public async Task Rejects_a_scan_page_size_above_1000() =>
        (await server.GetAsync("/api/v1/keys?limit=1001")).AssertProblem(400, "from 1 to 1000");

    [Fact]
    [Limit("Entries per context")]
    public async Task Rejects_a_context_longer_than_the_maximum_length()
    {
        var context = "AQ" + new string('A', CausalContext.MaxTextLength);

        var reply = await server.SendAsync(HttpMethod.Put, "/api/v1/data/k", ServerFixture.CreateTextContent("v", "text/plain"), ("X-Dynamo-Context", context));

        reply.AssertProblem(400, "longer than");
    }

    [Fact]
    public void Configures_Kestrel_with_header_timeout_connection_and_body_size_limits()
    {
        using var app = DynamoKvServer.Build(["--DynamoKv:Storage:Kind=memory", "--DynamoKv:Limits:MaxConnections=7"]) as IDisposable;

        var limits = ((WebApplication)app!).Services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits;
        Assert.Equal((TimeSpan.FromSeconds(10), 7L, 4 * 1024 * 1024L), (limits.RequestHeadersTimeout, limits.MaxConcurrentConnections, limits.MaxRequestBodySize));
    }

    [Slow]
    [Fact]
    [Limit("DynamoKv:Limits:MaxConnections")]
    public async Task Closes_connections_above_the_connection_limit()
    {
        using var limited = new LowLimitServer();
        limited.UseKestrel(0);
        limited.StartServer();
        using var first = await ConnectAsync(limited.ClientOptions.BaseAddress);
        using var second = await ConnectAsync(limited.ClientOptions.BaseAddress);
        Assert.StartsWith("HTTP/1.1 200", await SendLivenessRequestAsync(first), StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 200", await SendLivenessRequestAsync(second), StringComparison.Ordinal);

        using var third = await ConnectAsync(limited.ClientOptions.BaseAddress);

        Assert.Equal("", await SendLivenessRequestAsync(third));
    }

    [Slow]
    [Fact]
    [Limit("DynamoKv:Limits:MaxCircuits")]
    public async Task Page_request_returns_503_at_the_Blazor_circuit_limit()
    {
        using var limited = new LowLimitServer();
        var limit = limited.Services.GetRequiredService<CircuitLimit>();
        await limit.OnCircuitOpenedAsync(null!, TestContext.Current.CancellationToken);

        var page = (await limited.GetAsync("/", ("Accept", "text/html"))).AssertProblem(503, "limit of 1 open page.");
        Assert.Equal("10", page.Headers["Retry-After"]);
        Assert.Equal(503, (await limited.SendAsync(HttpMethod.Post, "/_blazor/negotiate?negotiateVersion=1")).Status);
        Assert.Equal(StatusCodes.Status200OK, (await limited.GetAsync("/api/v1/status")).Status);

        await limit.OnCircuitClosedAsync(null!, TestContext.Current.CancellationToken);
        Assert.Equal(200, (await limited.GetAsync("/", ("Accept", "text/html"))).Status);
    }

    [Fact]
    [Limit("Nodes per run when joining over HTTP")]
    public async Task Rejects_adding_a_node_to_a_run_with_100_nodes()
    {
        var run = server.Runs.Create(null);
        run.Controls!.SetSpeed(1);
        for (var number = run.Current.Head.Nodes.Count; number < 100; number++)
        {
            run.Controls.Apply(new StartNodeAction(new NodeId($"node-{number}")));
        }

        await run.WaitUntilAsync(tick => tick.Head.Nodes.Count == 100); // Wait until every node has started.

        (await server.PostAsync($"/api/v1/runs/{run.Name}/cluster/join", new { node_id = "one-more", address = "http://one-more" })).AssertProblem(409, "100 nodes");
    }

    [Fact]
    [Limit("Pending events per run")]
    public void Run_stops_when_too_many_events_are_pending()
    {
        using var run = SimulationTestHelpers.StartRun(DemoScenario.Create(), new RunOptions { MaxWaitingEvents = 3 });
        run.RunFor(60_000);

        Assert.False(run.Step());
        Assert.Contains("3 pending events", run.StopReason, StringComparison.Ordinal);
        Assert.Equal(1_000_000, new RunOptions().MaxWaitingEvents);
    }

    private static async Task<TcpClient> ConnectAsync(Uri address)
    {
        var connection = new TcpClient();
        await connection.ConnectAsync(address.Host, address.Port, TestContext.Current.CancellationToken);
        return connection;
    }

    /// <summary>Returns the start of the HTTP response, or an empty string if the connection was closed.</summary>
    private static async Task<string> SendLivenessRequestAsync(TcpClient connection)
    {
        try
        {
            var stream = connection.GetStream();
            await stream.WriteAsync("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray(), TestContext.Current.CancellationToken);
            var buffer = new byte[1_024];
            var read = await stream.ReadAsync(buffer, TestContext.Current.CancellationToken).AsTask().WaitAsync(Eventually.Timeout);
            return Encoding.ASCII.GetString(buffer, 0, read);
        }
        catch (IOException)
        {
            return "";
        }
    }

    private sealed class LowLimitServer : ServerFixture
    {
        protected override void ConfigureWebHost(Microsoft.AspNetCore.Hosting.IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Limits:MaxConnections", "2").UseSetting("DynamoKv:Limits:MaxCircuits", "1");
        }
    }
}
