// Checks that randomized fault runs violate no invariant and cover every tracked event.
using DynamoKv.Engine.Simulation.Swarm;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class SwarmTests(SwarmFixture fixture) : IClassFixture<SwarmFixture>
{
    [Fact]
    public void No_invariant_is_violated_in_200_random_runs() => ProblemAssert.None(fixture.Failures);

    [Theory]
    [InlineData(579)] // A coordinator crashed after its commit but before reporting the write.
    [InlineData(6721)] // A transfer omitted rows that were buffered in memory because the disk was full.
    [InlineData(7002)] // A former member delivered a hint for a key that all other nodes had already reaped.
    // A late hint reached a replica after its range had moved, and the next replica rejected the hint as too old.
    [InlineData(11789)]
    public void Previously_failing_seed_violates_no_invariant(ulong seed) =>
        Assert.Null(SwarmKind.Default.RunSeed(seed, SwarmProfile.Plain).FailureReport);

    [Fact]
    public void Random_runs_acknowledge_enough_writes_to_be_meaningful() =>
        Assert.True(fixture.AcknowledgedWriteCount > SwarmFixture.SeedCount * 40, $"Only {fixture.AcknowledgedWriteCount} writes were acknowledged.");

    [Fact]
    public void Random_runs_cover_every_tracked_event() =>
        ProblemAssert.None(fixture.Coverage.Rows.Where(row => row.Count == 0).Select(row => $"never: {row.Name}"));

    [Fact]
    public void Plain_vector_clocks_lose_no_acknowledged_writes()
    {
        for (var seed = 1UL; seed <= 25; seed++)
        {
            var outcome = SwarmKind.VectorClocks.RunSeed(seed, SwarmProfile.Mixed);
            Assert.True(outcome.Verdict.Holds, outcome.FailureReport);
        }
    }

    [Fact]
    public void Public_entry_point_reports_nothing_for_a_passing_seed() => Assert.Null(SwarmRunner.Run(1));

    [Fact]
    public void Reproduction_command_includes_the_seed() =>
        Assert.Equal("dotnet run --project DynamoKv.Benchmarks -c Release -- swarm --seed 123", SwarmRunner.LineFor(123));

    [Fact]
    public void Reproduction_command_includes_the_version_mode_and_the_profile() => Assert.EndsWith(
        " swarm --seed 1 --mode vector_clock --profile production",
        SwarmKind.VectorClocks.RunSeed(1, SwarmProfile.Production).ReproCommand,
        StringComparison.Ordinal);

    [Fact]
    public void All_faults_are_healed_before_the_quiet_phase()
    {
        for (var seed = 1UL; seed <= 10; seed++)
        {
            using var run = StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.Calm);
            Assert.Empty(run.ActiveFaults);
            Assert.All(run.Nodes, node => Assert.True(run.IsUp(node) && !run.IsPaused(node)));
        }
    }
}
