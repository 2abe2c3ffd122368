using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests the 'times' field of the slow fault.</summary>
public sealed class SlowFactorTests
{
    private const string Service = "service: { time: 2ms, background: 3ms }";

    [Theory]
    [InlineData("times: 10", 20)]
    [InlineData("times: 2.5", 5)]
    [InlineData("times: 10, by: 7ms", 27)]
    public void Requests_take_the_multiplied_time_until_the_fault_ends(string amounts, double milliseconds)
    {
        using var run = StartRun(ScenarioReader.Require(Text(Service, Planned(amounts)) + """

            network: { client: 0ms }
            workload: { clients: 20, rate: { open: 25/s }, mix: { get: 1 } }
            """).ToScenario());
        run.RunFor(5000);

        var free = Instant.Zero;
        foreach (var record in run.ClientRecords)
        {
            var start = record.Invoked > free ? record.Invoked : free;
            free = start + Ms(start >= AtMs(1000) && start < AtMs(3000) ? milliseconds : 2);
            Assert.Equal(free, record.Returned);
        }

        Assert.InRange(run.ClientRecords.Count, 70, 130);
    }

    [Theory]
    [InlineData("times: 10", "10 times the service time")]
    [InlineData("by: 5ms, times: 1.5", "1.5 times the service time, plus 5ms per request")]
    public void Fault_is_written_back_and_described(string amounts, string description)
    {
        var file = ScenarioReader.Require(Text(Service, $"{Planned(amounts)}\n{Manual(amounts)}"));
        var copy = ScenarioReader.Require(ScenarioWriter.Write(file));

        Assert.Equal(Latency.Constant(Ms(3)), copy.Cluster.Service!.Background);
        Assert.Equal(file.Faults[0].What, copy.Faults[0].What);
        Assert.Equal(file.ManualActions[0].Action, copy.ManualActions[0].Action);
        Assert.Equal($"a slowdown of node A: {description}", ((FaultAction)copy.ManualActions[0].Action).Description);
    }

    [Theory]
    [InlineData("hints: on", "times: 10", "Set cluster.service.time")]
    [InlineData("service: { time: 0ms }", "times: 10", "Set cluster.service.time")]
    [InlineData(Service, "times: 0.5", "between 1 and 1,000")]
    [InlineData(Service, "times: 1001", "between 1 and 1,000")]
    [InlineData(Service, "", "needs 'by', 'times' or both")]
    public void Invalid_fault_is_rejected(string cluster, string amounts, string advice) => Assert.All(
        [Planned(amounts), Manual(amounts)],
        fault => Assert.Contains(
            advice, Assert.Single(ScenarioReader.Read(Text(cluster, fault)).Problems).ToString(),
            StringComparison.Ordinal));

    [Fact]
    public void Running_cluster_without_a_service_time_rejects_the_fault()
    {
        using var run = StartRun(FiveNodeScenario);

        var problem = run.Validate(new SlowNodeAction("s", run.Nodes[0], Latency.Constant(Ms(0))) { Times = 10 });

        Assert.Contains("cluster.service.time", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Hunt_story_names_the_factor()
    {
        using var run = StartRun(ScenarioReader.Require(Text(Service, Planned("times: 10"))).ToScenario());
        run.RunFor(4000);

        Assert.Equal(
            ["Node A slows down to 10 times the service time.", "Node A is back to normal speed."],
            FailureStory.DescribeFaults(run.Log).Select(line => line.Text));
    }

    [Fact]
    public void Shrinking_proposes_only_smaller_factors()
    {
        var fault = ScenarioReader.Require(Text(Service, Planned("times: 12.5"))).Faults[0];

        var simpler = FaultSimplifier.SimplifyEffect(fault).Select(one => ((PlannedAction.SlowNode)one.What).Times);

        Assert.Equal([2, 5, 10], simpler);
    }

    private static string Planned(string amounts) =>
        $"faults: [{{ id: f, at: 1s, for: 2s, slow: {{ node: A, {amounts} }} }}]";

    private static string Manual(string amounts) => $"by_hand: [{{ at: 1s, id: m, slow: {{ node: A, {amounts} }} }}]";

    private static string Text(string cluster, string rest) => $$"""
        dynamokv: 1
        name: slow
        until: 4s
        cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 }, {{cluster}} }
        {{rest}}
        """;
}
