using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Sweeps;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests that a row is overloaded if, and only if, its clients' waits keep growing.</summary>
[Slow]
public sealed class OverloadVerdictTests
{
    private const string Service = "service: { time: 10ms }";
    private const string Disk = "disk: { latency: 10ms, max_batch: 1 }";
    private const string Retry = "retry: { policy: dotnet_client, max: 2, timeout: 10s }";
    private const string SlowNode = "slow: { node: C, times: 10 }";

    // The node serves 100 requests per second.
    [Theory]
    [InlineData(Service, "clients: auto, rate: { open: 115/s }", true)]
    [InlineData(Service, "clients: 8, rate: { open: 103/s, arrivals: uniform }", true)]
    [InlineData(Service, "clients: 8, rate: { open: 300/s }, start: 4s", true)]
    [InlineData("disk: { latency: 10ms }", "clients: 1, rate: { open: 130/s }", true)]
    [InlineData(Disk, "clients: auto, rate: { open: 110/s, arrivals: uniform }", true)]
    [InlineData(Service, "clients: auto, rate: { open: 150/s, changes: [ { at: 8s, to: 140/s } ] }", true)]
    [InlineData(Service, "clients: auto, rate: { open: 150/s, changes: [ { at: 8s, to: 60/s } ] }", false)]
    [InlineData(Service, "clients: auto, rate: { open: 90/s }", false)]
    [InlineData(Service, "clients: 30, rate: { closed: true }", false)]
    [InlineData("service: { time: 10ms, queue: 30 }", "clients: auto, rate: { open: 120/s, arrivals: uniform }", false)]
    public void Growing_waits_miss_the_target_wherever_the_queue_is(string limit, string workload, bool isOverloaded)
    {
        var conclusion = RunOneNode(limit, workload).Conclude();

        Assert.Equal(isOverloaded ? 3 : 0, conclusion.Table.Rows[0].Impact!.OverloadedRuns);
        Assert.Equal(isOverloaded, conclusion.Table.Rows[0].Target!.Reasons.Contains("overload"));
        Assert.Equal(isOverloaded, HasWarning(conclusion, "keep growing"));
    }

    [Theory]
    [InlineData("r: 2", Retry, "Met")]
    [InlineData("r: 3", Retry, "Missed")]
    [InlineData("r: 2", "retry: { max: 0, timeout: 10s }", "Missed")]
    public void An_overloaded_replica_gets_only_a_warning_if_clients_can_do_without_it(
        string quorum, string retry, string outcome)
    {
        var conclusion = RunWithFault(
            $"quorum: {{ {quorum} }}, service: {{ time: 4ms }}", $"mix: {{ get: 1 }}, {retry}", SlowNode);

        Assert.Equal(outcome, conclusion.Table.Rows[0].Target!.Outcome.ToString());
        Assert.True(HasWarning(conclusion, "Node C receives"));
    }

    [Fact]
    public void A_disk_that_cannot_keep_up_is_named() => Assert.True(
        HasWarning(RunOneNode(Disk, "clients: auto, rate: { open: 130/s }").Conclude(), "Node A receives"));

    [Theory]
    [InlineData("slow: { node: C, by: 1s }")]
    [InlineData("slow: { node: C, by: 3s }")]
    [InlineData("slow: { node: C, by: 5s }")]
    [InlineData("pause: { node: C }")]
    public void A_constant_delay_or_a_pause_is_not_an_overload(string fault)
    {
        var impact = RunWithFault("slow_nodes_queue: false", "mix: { get: 1 }", fault).Table.Rows[0].Impact!;

        Assert.Equal(0, impact.OverloadedRuns);
        Assert.Null(impact.WorstOverload);
    }

    [Theory]
    [InlineData("open: 70/s", true, "Met")]
    [InlineData("open: 130/s", true, "Missed")]
    [InlineData("open: 70/s", false, "NotMeasured")]
    public void Runs_that_were_stored_without_their_waits_keep_their_verdict(string rate, bool hasNodes, string outcome)
    {
        var cell = RunOneNode(Service, $"clients: auto, rate: {{ {rate} }}").Cells[0];
        var stored = cell.Runs.Select(one => (one.Seed, SweepRun.FromLine((one.Run with
        {
            Impact = one.Run.Impact! with { WaitsGrow = null, Overloads = hasNodes ? one.Run.Impact!.Overloads : null },
        }).ToLine())));

        Assert.Equal(outcome, new CellResults(cell.Cell, [.. stored]).Report.Impact!.Target!.Outcome.ToString());
    }

    private static SweepResults RunOneNode(string limit, string workload) => Run(
        "until: 10s", "settle: 1s", "repeat: 3", "target: { success: 50% }",
        $"cluster: {{ nodes: 1, quorum: {{ n: 1, r: 1, w: 1 }}, timeout: 10s, {limit} }}",
        $"workload: {{ {workload}, keys: {{ count: 1000 }}, mix: {{ put: 1 }} }}");

    private static Conclusion RunWithFault(string cluster, string workload, string fault) => Run(
        "until: 10s", "settle: 5s", "repeat: 3", "target: { success: 95% }",
        $"cluster: {{ nodes: 3, profile: production, timeout: 10s, {cluster} }}",
        Workload(keys: 100, $"rate: {{ open: 50/s }}, {workload}"),
        $"faults: [ {{ id: f, at: 2s, {fault} }} ]").Conclude();

    private static bool HasWarning(Conclusion conclusion, string part) =>
        conclusion.Warnings.Any(text => text.Contains(part, StringComparison.Ordinal));
}
