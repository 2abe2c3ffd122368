// Runs randomized tests on clusters that start with one or two members and grow under load.
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class ClusterGrowthSwarmTests
{
    private const int SeedCount = 60;

    [Fact]
    public void Reads_see_all_acknowledged_writes_while_the_cluster_grows_under_load()
    {
        var acknowledged = 0;
        var failures = new List<string>();
        for (var seed = 1UL; seed <= SeedCount; seed++)
        {
            var outcome = SwarmKind.Growth.RunSeed(seed, SwarmProfile.Mixed);
            acknowledged += outcome.Verdict.AcknowledgedWrites;
            if (outcome.FailureReport is { } report)
            {
                failures.Add(report);
            }
        }

        ProblemAssert.None(failures);
        Assert.True(acknowledged > SeedCount * 40, $"Only {acknowledged} writes were acknowledged.");
    }
}
