using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests when a slow node only delays requests, and when it also queues them.</summary>
public sealed class SlowNodeDelayTests
{
    [Theory]
    [InlineData("", 100)]
    [InlineData(", slow_nodes_queue: true", 300)]
    [InlineData(", service: { time: 0ms }", 300)]
    public void Concurrent_requests_wait_for_each_other_only_if_the_node_queues(string cluster, int slowest) =>
        Assert.Equal(slowest, Run(cluster, "").Max(GetMilliseconds), 5.0);

    [Fact]
    public void A_crash_loses_the_delayed_requests() => Assert.DoesNotContain(
        Run("", ", { id: c, at: 1020ms, for: 20ms, crash: { node: A } }"), row => row.IsOk);

    [Fact]
    public void A_paused_node_answers_delayed_requests_after_it_resumes() => Assert.All(
        Run("", ", { id: p, at: 1020ms, for: 180ms, pause: { node: A } }"),
        row => Assert.Equal(200, GetMilliseconds(row), 5.0));

    private static double GetMilliseconds(HistoryRow row) => (row.Returned!.Value - row.Invoked).TotalMilliseconds;

    private static ImmutableArray<HistoryRow> Run(string cluster, string faults)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 2
            name: slow
            until: 2s
            settle: 0s
            cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 }, timeout: 1s{{cluster}} }
            network: { latency: 0ms }
            workload:
              clients: 0
              script:
                - { at: 1s, id: a, client: a, put: { key: a, value: x } }
                - { at: 1s, id: b, client: b, put: { key: b, value: x } }
                - { at: 1s, id: c, client: c, put: { key: c, value: x } }
            faults: [ { id: s, at: 500ms, slow: { node: A, by: 100ms } }{{faults}} ]
            """);
        var rows = ScenarioRunner.RunToEnd(file, file.Seed).History.Rows;
        Assert.Equal(3, rows.Length);
        return rows;
    }
}
