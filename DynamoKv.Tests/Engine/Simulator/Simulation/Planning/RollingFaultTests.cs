using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Simulation.Planning;

/// <summary>Tests rolling faults, which affect one node after another.</summary>
public sealed class RollingFaultTests
{
    [Fact]
    public void Rolling_crash_takes_down_one_node_at_a_time()
    {
        using var run = RunWithFault("{ id: roll, at: 1s, for: 2s, in_turn: 1s, crash: { node: all } }");
        var crashed = run.Log.Where(entry => entry.What is WorldEvent.NodeCrashed)
            .Select(entry => (((WorldEvent.NodeCrashed)entry.What).Node.Value, entry.At.SinceStart.TotalSeconds));
        var restarted = run.Log.Where(entry => entry.What is WorldEvent.NodeRestarted)
            .Select(entry => (((WorldEvent.NodeRestarted)entry.What).Node.Value, entry.At.SinceStart.TotalSeconds));

        Assert.Equal([("A", 1), ("B", 4), ("C", 7), ("D", 10), ("E", 13)], crashed);
        Assert.Equal([("A", 3), ("B", 6), ("C", 9), ("D", 12), ("E", 15)], restarted);
    }

    [Theory]
    [InlineData("{ id: roll, at: 1s, for: 2s, in_turn: 3s, partition: { shape: halves } }", "'in_turn' applies only to")]
    [InlineData("{ id: roll, at: 1s, in_turn: -3s, crash: { node: all } }", "but found '-3s'")]
    public void Rejects_a_rolling_fault_with_an_unsupported_type_or_a_negative_gap(string fault, string problem) =>
        Assert.Contains(
            problem,
            Scenarios.SampleScenarios.GetParseErrors(
                $"{Scenarios.SampleScenarios.MinimalScenario}\nuntil: 20s\nfaults: [ {fault} ]"),
            StringComparison.Ordinal);

    [Fact]
    public void Reports_the_nodes_that_a_rolling_fault_never_reached()
    {
        var outcome = ScenarioRunner.RunToEnd(
            Scenarios.SampleScenarios.Parse(
                $"{Scenarios.SampleScenarios.MinimalScenario}\nuntil: 15s\nfaults: [ {{ id: roll, at: 1s, for: 2s, in_turn: 3s, crash: {{ node: all }} }} ]"),
            1);

        Assert.Matches(@"^Fault 'roll'.* 2 nodes .*'until'\): D and E\.$", outcome.SkippedStepsWarning);
    }

    private static SimulationRun RunWithFault(string fault)
    {
        var run = new SimulationRun(
            Scenarios.SampleScenarios.Parse(
                    $"{Scenarios.SampleScenarios.MinimalScenario}\nuntil: 20s\nfaults: [ {fault} ]")
                .ToScenario(),
            new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(21)));
        return run;
    }
}
