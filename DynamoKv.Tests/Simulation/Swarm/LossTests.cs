// Clusters that lose a machine for good.
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class LossTests
{
    private const int Seeds = 40;

    [Fact]
    public void A_machine_that_is_forgotten_or_replaced_takes_no_acknowledged_write_with_it()
    {
        var acknowledged = 0;
        var failures = new List<string>();
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var outcome = SwarmKind.Loss.Judge(seed);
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
