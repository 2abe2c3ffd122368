using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

/// <summary>Runs membership changes during which nodes wrongly presume healthy peers lost.</summary>
[Slow]
public sealed class PresumptionSwarmTests
{
    private const int SeedCount = 25;

    [Fact]
    public void Wrong_presumptions_lose_nothing()
    {
        var outcomes = Enumerable.Range(1, SeedCount)
            .Select(seed => SwarmKind.Presumptions.RunSeed((ulong)seed, SwarmProfile.Production)).ToList();

        ProblemAssert.None(outcomes.Select(outcome => outcome.FailureReport).OfType<string>());
        Assert.All(outcomes, one => Assert.Contains(one.Log, entry => entry.What is TraceEvent.ChangeCompleted));
    }

    [Fact]
    public void Wrong_presumptions_make_a_node_replace_a_healthy_source()
    {
        var scenarios = Enumerable.Range(1, SeedCount)
            .Select(seed => SwarmKind.Presumptions.CreatePlan((ulong)seed, SwarmProfile.Production).Scenario)
            .Where(scenario => !scenario.Timeline.Any(one => one.Action is PartitionAction or CrashAction));

        Assert.Contains(scenarios, one => ReplacesSource(one) && !ReplacesSource(one with { WrongPresumptions = [] }));
    }

    private static bool ReplacesSource(Scenario scenario)
    {
        using var run = SimulationTestHelpers.StartRun(scenario);
        run.RunFor(5_000);
        return run.GetEvents<TraceEvent.TransferSourceReplaced>().Any();
    }
}
