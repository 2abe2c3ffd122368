using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Api;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;
using static DynamoKv.Tests.RealRuns.Workloads.ClientHostHarness;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>Tests the driver and the client library against the HTTP API.</summary>
[Slow]
public sealed class RealWorkloadDriverTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    // The driver returns when the script ends, so this only keeps a slow machine from cutting requests off.
    private const string LongEnough = "until: 5m\n";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Records_the_dots_of_writes_siblings_and_tombstones()
    {
        using var driver = await RunAsync("""
            workload:
              request: { r: 3, w: 3 }
              script:
                - { at: 0s, id: r1, client: ann, get: { key: k } }
                - { after: r1.ok, id: w1, client: ann, put: { key: k, value: milk, context: last_read } }
                - { after: w1.ok, id: w2, client: bob, put: { key: k, value: eggs, context: r1.context } }
                - { after: w2.ok, id: r2, client: bob, get: { key: k } }
                - { after: r2.ok, id: d1, client: bob, delete: { key: k, context: last_read, r: 2 } }
                - { after: d1.ok, id: r3, client: ann, get: { key: k } }
                - { after: r3.ok, id: d2, client: ann, delete: { key: k, context: none, r: 2 } }
                - { after: r3.fail, id: idle, client: ann, get: { key: k } }
            """);
        var responses = driver.Attempts.ToDictionary(attempt => attempt.Intent, attempt => attempt.Response!);

        Assert.All(driver.Attempts, attempt => Assert.Equal(ClientOutcome.Done, attempt.Outcome));
        Assert.Equal(7, responses.Values.Select(response => response.Operation!.Value).Distinct().Count());
        Assert.Empty(responses["r1"].Versions);
        Assert.Equal(
            [(responses["w2"].Written, "eggs"), (responses["w1"].Written, "milk")],
            responses["r2"].Versions.Select(one => ((Dot?)one.Dot, Text(one.Value))).OrderBy(one => one.Item2));
        var tombstone = Assert.Single(responses["r3"].Versions);
        Assert.Equal((responses["d1"].Written, true), (tombstone.Dot, tombstone.IsTombstone));
        Assert.True(responses["d2"].IsNothingToDelete);
        Assert.DoesNotContain(driver.Attempts, attempt => attempt.Intent == "idle");
    }

    [Fact]
    public async Task Adds_to_a_set_with_a_read_and_a_write()
    {
        using var driver = await RunAsync("""
            workload:
              request: { w: 3 }
              script:
                - { at: 0s, id: a1, client: ann, put: { key: k, value: milk, modify: add_to_set } }
                - { after: a1.ok, id: a2, client: bob, put: { key: k, value: eggs, modify: add_to_set } }
                - { after: a2.ok, id: r1, client: cem, get: { key: k } }
            """);

        Assert.Equal(["milk", "milk", "eggs", "eggs", null], driver.Attempts.Select(attempt => attempt.Element));
        Assert.Equal("eggs milk", Text(Assert.Single(driver.Attempts[^1].Response!.Versions).Value));
    }

    [Fact]
    public async Task A_failed_condition_and_an_invalid_quorum_are_failed_attempts()
    {
        using var driver = await RunAsync("""
            workload:
              script:
                - { at: 0s, id: w1, client: ann, put: { key: k, value: a, w: 3 } }
                - after: w1.ok
                  id: w2
                  client: ann
                  put: { key: k, value: b, only_if_absent: true, only_if_unchanged: true }
                - { after: w2.fail, id: w3, client: ann, put: { key: k, value: c, w: 4 } }
            """);

        Assert.True(driver.Attempts[1] is { Outcome: ClientOutcome.NotDone, Response.Context: null });
        Assert.True(driver.Attempts[2] is { Outcome: ClientOutcome.NotDone, MayHaveArrived: false });
        Assert.Contains("'w'", driver.Attempts[2].Response!.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_options_reach_the_node()
    {
        var root = server.CreateIsolatedRun();
        var file = Parse(LongEnough + """
            workload:
              request: { r: 3, w: 3, pr: 2, pw: 1, sloppy: true, timeout: 750ms }
              script:
                - { at: 0s, id: w1, client: ann, put: { key: options, value: a, ttl: 1h } }
                - { after: w1.ok, id: r1, client: ann, get: { key: options } }
            """);
        using var driver = CreateDriver(file, root);

        await driver.RunAsync(Token);

        var session = server.GetSession(root);
        await session.WaitUntilAsync(_ => ReadRequests(session, "options").Count == 2);
        var requests = ReadRequests(session, "options");
        var timeout = TimeSpan.FromMilliseconds(750);
        Assert.Equal(
            [new(Write: 3, PrimariesWrite: 1, Timeout: timeout, IsSloppy: true), new(3, null, 2, null, timeout, IsSloppy: true)],
            requests.Select(request => request.Options));
        Assert.Equal(TimeSpan.FromHours(1), ((ClientRequest.Put)requests[0]).Content.TimeToLive);
    }

    [Fact]
    public async Task Background_clients_and_manual_requests_are_sent()
    {
        using var driver = await RunAsync("""
            background: { clients: 2, rate: 200/s, keys: [a, b], stop: 100ms }
            by_hand:
              - { at: 1ms, put: { key: manual, value: milk, via: A } }
            """);

        Assert.Contains(driver.Attempts, attempt => attempt is { Request.Key.Text: "manual", Returned: not null });
        Assert.Contains(driver.Attempts, attempt => attempt is { Client: "c2", Returned: not null });
    }

    [Fact]
    public void The_warm_up_uses_every_node_as_entry_node_and_first_replica_on_a_few_reserved_keys()
    {
        var file = Parse("cluster: { nodes: { count: 7 } }");
        var ring = HashRing.Build(file.Cluster.Members, file.Cluster.Ring);
        var harness = new ClientHostHarness(
            file, 7 * WarmUpWorkload.AttemptsPerNode, WarmUpWorkload.For(file.ToScenario()));

        var writes = harness.Run().Where(attempt => attempt.Request is ClientRequest.Put).ToList();

        var keys = writes.Select(write => write.Request.Key).Distinct().ToList();
        Assert.Equal(14, keys.Count(WarmUpKeys.Contains));
        Assert.Equal(14, keys.Count);
        Assert.Equal(7, writes.CountBy(write => write.Entry!.Value).Count(node => node.Value > 100));
        Assert.Equal(
            7, writes.CountBy(write => ring.PreferenceListOf(write.Request.Key, 1)[0]).Count(node => node.Value > 100));
    }

    [Fact]
    public async Task The_warm_up_reports_a_node_that_answers_nothing()
    {
        using var driver = CreateDriver(Parse("cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 } }"), "/no-such-api");

        var error = await Assert.ThrowsAsync<RealRunException>(() => driver.WarmUpAsync(Token));

        Assert.StartsWith("Node A answered no request", error.Message, StringComparison.Ordinal);
        Assert.Empty(driver.Attempts);
    }

    [Theory]
    [InlineData(500, false)]
    [InlineData(1_500, true)]
    [InlineData(3_500, false)]
    public void Clients_avoid_a_crashed_node_but_not_a_paused_one(int milliseconds, bool isRunning)
    {
        var file = Parse("""
            until: 5s
            faults:
              - { id: f1, at: 1s, for: 1s, pause: { node: A } }
              - { id: f2, at: 3s, for: 1s, crash: { node: A } }
            """);
        var cluster = new SingleServerCluster(file.Cluster.Nodes, server.Client.BaseAddress!) { AreNodesUp = false };
        var nodes = new ClusterEntryNodes(cluster, FaultTimeline.Resolve(file, 1).Steps);

        Assert.Equal(isRunning, nodes.IsRunning(new NodeId("A"), new Instant(milliseconds * 1_000L)));
    }

    private static List<ClientRequest> ReadRequests(IClusterSession session, string key) =>
    [
        .. session.ReadLog(1, (int)session.LastEvent).Select(entry => entry.What).OfType<TraceEvent.RequestEntered>()
            .Select(entered => entered.Request).Where(request => request.Key.Text == key),
    ];

    private static string Text(ReadOnlyMemory<byte> value) => Encoding.UTF8.GetString(value.Span);

    private async Task<RealWorkloadDriver> RunAsync(string text)
    {
        var driver = CreateDriver(Parse(LongEnough + text), server.CreateIsolatedRun());
        await driver.RunAsync(Token);
        return driver;
    }

    private RealWorkloadDriver CreateDriver(ScenarioFile file, string root) => new(
        file,
        file.Seed,
        new SingleServerCluster(file.Cluster.Nodes, new Uri(server.Client.BaseAddress!, root)),
        FaultTimeline.Resolve(file, file.Seed),
        new RealRunClock(TimeProvider.System));
}
