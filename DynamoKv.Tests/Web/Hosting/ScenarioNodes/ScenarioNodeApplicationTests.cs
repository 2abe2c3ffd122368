using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

/// <summary>Runs scenario nodes inside the test process.</summary>
public sealed class ScenarioNodeApplicationTests : IAsyncDisposable
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    private static readonly ScenarioFile Scenario = ScenarioReader.Require("""
        dynamokv: 1
        name: test
        cluster:
          nodes: [A, B]
          racks: { east: [A], west: [B] }
          weights: { A: 3 }
          ring: { tokens: 5, strategy: 2, partitions: 16 }
          quorum: { n: 2, r: 2, w: 2 }
          timeout: 10s
          hints: off
          gossip: { every: 50ms }
          failure_detector: { kind: timeout, after: 60s }
          disk: { latency: 3ms }
        network: { latency: 1ms, legs: { write: 20ms } }
        """);

    private readonly TemporaryFolder _folder = new();
    private readonly int[] _ports = FreePorts.FindConsecutive(3);
    private readonly Dictionary<NodeId, WebApplication> _nodes = [];

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_nodes.Keys.ToList().Select(StopAsync));
        _folder.Dispose();
    }

    [Fact]
    public async Task Nodes_follow_the_scenario_and_record_their_events_and_timings()
    {
        await StartFoundersAsync();
        var ring = GetHost(A).Ring;
        Assert.IsType<ClientResponse.Written>(await WithTimeout(GetHost(A).PutAsync("cart", "milk")));
        await Task.WhenAll(StopAsync(A), StopAsync(B));

        NodeTrace[] traces = [NodeTraceFile.Read(GetTracePath(A)), NodeTraceFile.Read(GetTracePath(B))];
        Assert.Equal(Scenario.Cluster.Ring, ring.Options);
        Assert.Equal(Scenario.Cluster.Members.ToList(), ring.Members);
        Assert.All(traces, trace => Assert.Contains(trace.Events, one => one.Event is TraceEvent.VersionsStored));
        Assert.InRange(traces[0].Commits.Min(commit => commit.Duration.TotalMilliseconds), 3, double.MaxValue);
        var write = MessageTransit.Match(traces).First(transit => transit.Leg == MessageLeg.Write);
        Assert.InRange(write.Duration.TotalMilliseconds, 19.99, double.MaxValue);
    }

    [Slow]
    [Fact]
    public async Task Nodes_join_leave_and_restart_with_an_empty_disk()
    {
        await StartFoundersAsync();
        await WithTimeout(GetHost(A).PutAsync("cart", "milk"));

        await StartAsync(Describe(C) with { Seeds = [GetAddress(A)], Tokens = 4, Rack = "north" });
        await WaitUntilRingIsAsync(A, B, C);
        Assert.Contains(new RingMember(C, 4, "north"), GetHost(A).Ring.Members);

        var cancellation = TestContext.Current.CancellationToken;
        using var http = new HttpClient { BaseAddress = new Uri(GetAddress(A)) };
        using var staged = await http.PostAsJsonAsync("/api/v1/cluster/leave", new { node_id = "B" }, cancellation);
        using var committed = await http.PostAsync("/api/v1/cluster/commit", null, cancellation);
        Assert.True(committed.IsSuccessStatusCode, await staged.Content.ReadAsStringAsync(cancellation));
        await WaitUntilRingIsAsync(A, C);

        await StopAsync(A);
        Directory.Delete(Path.Combine(_folder.Path, "A"), recursive: true);
        await StartAsync(DescribeFounder(A));
        await WaitUntilRingIsAsync(A, C);
        await WaitUntilAsync(
            () => GetHost(A).LookAsync(node => node.Snapshot().Store.Keys == 1, CancellationToken.None),
            "A has rebuilt its replica");
    }

    [Slow]
    [Fact]
    public async Task Every_route_refuses_a_foreign_page()
    {
        await StartAsync(DescribeFounder(A));
        using var http = new HttpClient { BaseAddress = new Uri(GetAddress(A)) };

        var (all, admitted) = await CrossOriginPosts.SendToEveryRouteAsync(_nodes[A].Services, http, "https://example.com");

        Assert.Contains("/api/v1/cluster/commit", all);
        Assert.Empty(admitted);
    }

    [Fact]
    public async Task A_forwarded_request_is_refused()
    {
        await StartAsync(DescribeFounder(A));
        using var http = new HttpClient { DefaultRequestHeaders = { { "X-Forwarded-For", "192.0.2.7" } } };

        using var response = await http.GetAsync(
            new Uri(GetAddress(A) + "/api/v1/data/cart"), TestContext.Current.CancellationToken);

        Assert.Equal(403, (int)response.StatusCode);
    }

    private async Task StartFoundersAsync()
    {
        await StartAsync(DescribeFounder(A));
        await StartAsync(DescribeFounder(B));
        await WaitUntilAsync(() => IsConnected(A, B) && IsConnected(B, A), "the founders are connected");

        bool IsConnected(NodeId from, NodeId to) =>
            _nodes[from].Services.GetRequiredService<Engine.Networking.ITransport>().GetWireVersion(to) is not null;
    }

    private Task WaitUntilRingIsAsync(params NodeId[] members) => WaitUntilAsync(
        async () => (await Task.WhenAll(members.Select(member => GetHost(member).LookAsync(
            node => node.Scope.Placement is { Next: null } placement && node.MembershipSnapshot().WaitingFor.IsEmpty
                && placement.Current.Members.Select(one => one.Id).SequenceEqual(members),
            CancellationToken.None)))).All(agrees => agrees),
        $"the ring is {string.Join(", ", members)}");

    private async Task StartAsync(ScenarioNodeArguments node)
    {
        var settings = ScenarioNodeSettings.Create(node, Scenario.Cluster) with
        {
            StopsWithParent = false,
            SyncsEveryCommit = false,
        };
        _nodes[node.Node] = ScenarioNodeApplication.Build(node, Scenario, settings, logsToConsole: false);
        await _nodes[node.Node].StartAsync();
    }

    private async Task StopAsync(NodeId node)
    {
        _nodes.Remove(node, out var app);
        await app!.StopAsync();
        await app.DisposeAsync();
    }

    private ScenarioNodeArguments DescribeFounder(NodeId node) =>
        Describe(node) with { Founders = [(A, GetAddress(A)), (B, GetAddress(B))] };

    private ScenarioNodeArguments Describe(NodeId node) =>
        new("", 1, node, GetPort(node), NodePort: 0, _folder.Path, GetTracePath(node));

    private NodeHost GetHost(NodeId node) => _nodes[node].Services.GetRequiredService<NodeHost>();

    private int GetPort(NodeId node) => _ports[node.Value[0] - 'A'];

    private string GetAddress(NodeId node) => $"http://127.0.0.1:{GetPort(node)}";

    private string GetTracePath(NodeId node) => Path.Combine(_folder.Path, $"{node}.trace");
}
