using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

/// <summary>Runs randomized tests of recovery and reaping over slow links.</summary>
[Slow]
public sealed class SlowLinkSwarmTests
{
    private const int FirstSeed = 31;
    private const int SeedCount = 35;

    [Fact]
    public void Recovery_over_slow_links_resends_little_and_revives_no_deleted_key()
    {
        var outcomes = Enumerable.Range(FirstSeed, SeedCount)
            .Select(seed => SwarmKind.SlowLinks.RunSeed((ulong)seed, SwarmProfile.Production))
            .Select(outcome => (outcome.FailureReport, outcome.Verdict.AcknowledgedWrites)).ToList();

        ProblemAssert.None([.. outcomes.Select(outcome => outcome.FailureReport).OfType<string>()]);
        Assert.All(outcomes, outcome => Assert.InRange(outcome.AcknowledgedWrites, 60, int.MaxValue));
    }
}
