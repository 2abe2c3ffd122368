// Clusters that begin with one or two members and grow under load.
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class GrowthTests
{
    private const int Seeds = 60;

    [Fact]
    public void While_a_cluster_grows_under_load_every_read_meets_every_acknowledged_write()
    {
        var acknowledged = 0;
        var failures = new List<string>();
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var outcome = SwarmKind.Growth.Judge(seed);
            acknowledged += outcome.Verdict.AcknowledgedWrites;
            if (outcome.Report is { } report)
            {
                failures.Add(report);
            }
        }

        Problems.None(failures);
        Assert.True(acknowledged > Seeds * 40, $"Only {acknowledged} writes were acknowledged.");
    }
}
