// Runs randomized tests on clusters that permanently lose a node.
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class NodeLossSwarmTests
{
    private const int SeedCount = 40;

    [Fact]
    public void No_acknowledged_write_is_lost_when_a_failed_node_is_forgotten_or_replaced()
    {
        var acknowledged = 0;
        var failures = new List<string>();
        for (var seed = 1UL; seed <= SeedCount; seed++)
        {
            var outcome = SwarmKind.NodeLoss.RunSeed(seed, SwarmProfile.Mixed);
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
