using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting.Networking;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Cluster;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Tests the routes of a real node whose capacity is all in use.</summary>
public sealed class OverloadedNodeTests : IClassFixture<LiveServerFixture>, IDisposable
{
    private const int AllCapacity = 100_000;
    private const string Data = "/api/v1/data";

    private readonly LiveServerFixture _server;
    private readonly WorkLimiter _limiter;
    private readonly List<WorkLane> _fullLanes = [.. Enum.GetValues<WorkLane>()];

    public OverloadedNodeTests(LiveServerFixture server)
    {
        _server = server;
        _limiter = server.Cluster[LiveClusterHarness.N2].LocalNode.Limiter;
        _fullLanes.ForEach(lane => _limiter.AcquireImmediately(lane, AllCapacity));
    }

    public void Dispose() => ReleaseCapacity();

    [Fact]
    public async Task A_put_that_cannot_start_within_its_timeout_gets_503_and_has_no_effect()
    {
        var reply = await _server.PutAsync($"{Data}/refused?timeout_ms=20", new { value = "v" });

        reply.AssertProblem(503, "n2 is overloaded");
        Assert.Equal(("1", "no"), (reply.Headers["Retry-After"], reply["applied"].GetString()));
        ReleaseCapacity();
        Assert.Equal(404, (await _server.GetAsync($"{Data}/refused")).Status);
    }

    [Fact]
    public async Task A_large_put_waits_at_most_for_the_timeout_that_it_states()
    {
        var value = new string('v', WorkWeights.LargeValueBytes);

        var reply = await _server.PutAsync($"{Data}/late?timeout_ms=20", new { value });

        reply.AssertProblem(503, "n2 is overloaded");
        ReleaseCapacity();
        Assert.Equal(404, (await _server.GetAsync($"{Data}/late")).Status);
    }

    [Fact]
    public async Task The_reads_before_a_Riak_put_wait_at_most_for_the_timeout_of_the_put()
    {
        using var value = ServerFixture.CreateTextContent("v", "text/plain");

        Assert.Equal(503, (await _server.SendAsync(HttpMethod.Put, "/buckets/new/keys/k?timeout=20", value)).Status);

        ReleaseCapacity();
        Assert.Equal(404, (await _server.GetAsync("/buckets/new/keys/k")).Status);
    }

    [Fact]
    public async Task A_failed_import_withdraws_its_waiting_lines()
    {
        // The invalid line widens the import's window. The last line does not fit beside the unit that stays in use.
        using var lines = ServerFixture.CreateTextContent($$"""
            invalid
            {"key":"fails","value":"v"}
            {"key":"waits","value":"{{new string('v', 1 << 20)}}"}
            """, "application/x-ndjson");
        _server.Cluster.GetHost(LiveClusterHarness.N2).NextRequestFailure = new NodeBusyException("The node is busy.");
        _limiter.Release(WorkLane.Stream, AllCapacity - 1);

        var reply = await _server.SendAsync(HttpMethod.Post, "/api/v1/import", lines);
        var waiting = _limiter.Status.WaitingStreams;
        _limiter.AcquireImmediately(WorkLane.Stream, AllCapacity - 1);

        Assert.Equal((503, 0), (reply.Status, waiting));
    }

    [Fact]
    public async Task The_status_of_another_member_says_that_the_node_is_refusing_requests()
    {
        (await _server.GetAsync($"{Data}/any?timeout_ms=1")).AssertProblem(503);

        var viewer = _server.Cluster[LiveClusterHarness.N1];
        await viewer.RefreshAsync(TestContext.Current.CancellationToken);

        Assert.Single(
            ClusterStatusText.GetLines(viewer, viewer.Current.Head, LiveClusterHarness.N1),
            line => line.StartsWith("n2 is overloaded, and is refusing requests", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_Cluster_page_names_the_node_and_does_not_say_that_a_node_can_be_stopped()
    {
        (await _server.GetAsync($"{Data}/any?timeout_ms=1")).AssertProblem(503);
        var viewer = _server.Cluster[LiveClusterHarness.N1];
        await viewer.RefreshAsync(TestContext.Current.CancellationToken);
        var dashboard = new DashboardModel(viewer);

        dashboard.Update(viewer.Current);

        Assert.StartsWith("n2 is overloaded", dashboard.Health.Text, StringComparison.Ordinal);
        Assert.Contains(HealthText.WarningOverload, dashboard.Nodes[1].Warnings);
        Assert.DoesNotContain("Stopping a node", dashboard.Health.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("can be", dashboard.Health.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/health/live")]
    [InlineData("/api/v1/status")]
    [InlineData("/gossip/status")]
    [InlineData($"{Data}/elsewhere?via=n1&timeout_ms=60000")]
    public async Task Other_routes_and_other_entry_nodes_do_not_wait(string path)
    {
        var inFlight = _limiter.Status.InFlight;

        var reply = await _server.GetAsync(path);

        Assert.Equal(path.StartsWith(Data, StringComparison.Ordinal) ? 404 : 200, reply.Status);
        Assert.Equal(inFlight, _limiter.Status.InFlight);
    }

    [Theory]
    [InlineData($"{Data}/gone")]
    [InlineData("/buckets/b/keys/gone")]
    public async Task A_waiting_put_whose_client_has_gone_never_starts(string path)
    {
        using var disconnect = new CancellationTokenSource();
        using var value = ServerFixture.CreateTextContent(new string('v', WorkWeights.LargeValueBytes), "text/plain");
        ReleaseCapacity(except: WorkLane.LargePut);
        var put = _server.Client.PutAsync(path, value, disconnect.Token);
        await TransportTestNode.WaitUntilAsync(() => _limiter.Status.WaitingRequests == 1, "the put waits");

        await disconnect.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => put);
        await TransportTestNode.WaitUntilAsync(() => _limiter.Status.WaitingRequests == 0, "the put has left");
        ReleaseCapacity();

        Assert.Equal(404, (await _server.GetAsync(path)).Status);
    }

    [Fact]
    public async Task Only_the_first_step_of_a_conditional_write_waits()
    {
        ReleaseCapacity();
        Assert.Equal(200, (await _server.PutAsync($"{Data}/steps", new { value = "first" })).Status);
        var client = _server.Cluster[LiveClusterHarness.N2].GetClient(null).ForSteps(timeout: null);
        var cancellation = TestContext.Current.CancellationToken;
        Assert.IsType<ClientResponse.Read>(await client.SubmitAsync(LiveClusterHarness.Get("steps"), cancellation));
        _fullLanes.Add(WorkLane.Small);
        _limiter.AcquireImmediately(WorkLane.Small, AllCapacity);

        var put = client.SubmitAsync(LiveClusterHarness.Put("steps", "second"), cancellation);

        Assert.Equal(0, _limiter.Status.WaitingRequests);
        Assert.IsType<ClientResponse.Written>(await put);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_put_that_has_waited_releases_its_capacity_when_it_ends(bool fails)
    {
        var client = _server.Cluster[LiveClusterHarness.N2].GetClient(null);
        var request = LiveClusterHarness.Put($"waited-{fails}", "v");
        var put = client.SubmitAsync(request, TestContext.Current.CancellationToken);
        Assert.Equal(1, _limiter.Status.WaitingRequests);
        var failure = fails ? new NodeBusyException("The node is busy.") : null;
        _server.Cluster.GetHost(LiveClusterHarness.N2).NextRequestFailure = failure;

        ReleaseCapacity();

        Assert.Same(failure, await Record.ExceptionAsync(() => put));
        Assert.Equal(0, _limiter.Status.InFlight);
        Assert.Equal(fails ? 404 : 200, (await _server.GetAsync($"{Data}/waited-{fails}")).Status);
    }

    private void ReleaseCapacity(WorkLane? except = null)
    {
        foreach (var lane in _fullLanes.Where(lane => lane != except).ToList())
        {
            _fullLanes.Remove(lane);
            _limiter.Release(lane, AllCapacity);
        }
    }
}
