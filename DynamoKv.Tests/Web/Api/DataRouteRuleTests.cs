using DynamoKv.Client;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Api.Riak;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api;

/// <summary>
/// Tests that every route that reads or counts users' data is complete, is refused, or names the node that it reports.
/// </summary>
[Slow]
public sealed class DataRouteRuleTests(SharedServer server) : IAsyncDisposable
{
    private const int UnusedSlot = 5;

    private readonly NodeServers _nodes = new();
    private readonly HttpClient _http = new();
    private readonly List<string> _violations = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Founders => _nodes.Founders(0, 1, 2, 3);

    private string DeadSeeds => $"--seeds={_nodes.Url(UnusedSlot)}";

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _nodes.DisposeAsync();
    }

    [Fact]
    public async Task Every_route_is_classified()
    {
        var operations =
            from path in (await server.GetAsync("/openapi/v1.json"))["paths"].EnumerateObject()
            from operation in path.Value.EnumerateObject()
            select operation.Value.GetProperty("operationId").GetString()!;
        var riakRoutes =
            from route in server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let pattern = "/" + route.RoutePattern.RawText!.TrimStart('/')
            where RiakPathParser.IsRiakPath(pattern)
            select $"{route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods[0]} {pattern}";
        var routes = operations.Select(id => id.Replace("InRun", "", StringComparison.Ordinal)).Concat(riakRoutes);

        var classified = DataRouteCatalog.Probes.Select(probe => probe.Route).Concat(DataRouteCatalog.OtherRoutes);

        Assert.Empty(routes.Except(classified));
        Assert.Empty(classified.Except(routes));
    }

    // The states share one cluster, because starting the nodes takes most of the time.
    [Fact]
    public async Task No_route_gives_a_false_answer_on_a_node_that_lacks_data()
    {
        await StoreKeysOnlyOnNodes2And3Async();
        foreach (var probe in DataRouteCatalog.Probes)
        {
            await Eventually.AssertAsync(
                async () => await SendAsync(2, probe) is (200, var body) && HasEvidence(2, probe, body),
                $"a healthy member answers {probe.Path}");
        }

        await _nodes.SucceedAsync(3, "GET", "keys", "alice");
        await CheckAsync(3, "removed");

        await _nodes.StartAsync(4, "a/node-5", DeadSeeds);
        await CheckAsync(4, "unjoined");
        using var client = new DynamoKvClient(
            new DynamoKvClientOptions { Nodes = { new Uri(_nodes.Url(4)), new Uri(_nodes.Url(2)) } });
        Assert.Equal(DataRouteCatalog.Keys, await client.ListKeysAsync(null, Token).ToArrayAsync(Token));

        await _nodes.StopAsync(1, 2, 3, 4);
        await _nodes.StartAsync(2, "lost/node-3", DeadSeeds);
        await CheckAsync(2, "lost its disk");

        await _nodes.StopAsync(2);
        await _nodes.StartAsync(0, "a/node-1", Founders);
        await CheckAsync(0, "cut off");

        await _nodes.StartAsync(2, "empty/node-3", Founders);
        await _nodes.WaitAsync(2, node => node.Snapshot() is { IsRebuilding: true, Placement.Former: [_] });
        await CheckAsync(2, "rebuilding");
        await CheckAsync(0, "beside a rebuilding member");

        Assert.True(_violations.Count == 0, string.Join('\n', _violations));
    }

    private static bool HasEvidence(int slot, DataProbe probe, string body) =>
        Contains(body, probe.Evidence.Replace("NODE", $"node-{slot + 1}", StringComparison.Ordinal))
        && !Contains(body, probe.FalseClaim);

    private static bool Contains(string body, string? text) =>
        text is not null && body.Contains(text, StringComparison.Ordinal);

    // Node 4 has left and keeps running, and node 1 is down.
    private async Task StoreKeysOnlyOnNodes2And3Async()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2, 3]);
        NodeCommand[] commands = [new NodeCommand.StageLeave(0, new NodeId("node-4")), new NodeCommand.CommitPlan(0)];
        foreach (var command in commands)
        {
            Assert.IsNotType<CommandAnswer.Refused>(await _nodes.Get<INodeHost>(0).SendCommandAsync(command, Token));
        }

        for (var slot = 0; slot < 4; slot++)
        {
            await _nodes.WaitAsync(slot, node => node.Scope.Placement is { Former: [_] });
        }

        await _nodes.StopAsync(0);
        foreach (var key in DataRouteCatalog.Keys)
        {
            await _nodes.SucceedAsync(1, "PUT", $"data/{Uri.EscapeDataString(key)}?sloppy=false");
        }
    }

    private async Task CheckAsync(int slot, string state)
    {
        var responses = await Task.WhenAll(DataRouteCatalog.Probes.Select(probe => SendAsync(slot, probe)));
        foreach (var (probe, (status, body)) in DataRouteCatalog.Probes.Zip(responses))
        {
            var isTruthful = status == 200
                ? HasEvidence(slot, probe, body) || Contains(body, probe.Disclaimer)
                : probe.Refusals.Contains(status);
            if (!isTruthful)
            {
                _violations.Add($"{state}: {probe.Path} returned {status} {body}");
            }
        }
    }

    private async Task<(int Status, string Body)> SendAsync(int slot, DataProbe probe)
    {
        using var request = new HttpRequestMessage(
            probe.Body is null ? HttpMethod.Get : HttpMethod.Post, _nodes.Url(slot) + probe.Path);
        request.Content = probe.Body is null ? null : ServerFixture.CreateTextContent(probe.Body, "application/json");
        using var response = await _http.SendAsync(request, Token);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(Token));
    }
}
