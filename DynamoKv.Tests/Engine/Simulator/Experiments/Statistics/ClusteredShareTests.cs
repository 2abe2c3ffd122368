// Tests the confidence interval for a proportion whose trials are clustered by run.
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

public sealed class ClusteredShareTests
{
    [Fact]
    public void Interval_covers_the_true_proportion_when_trials_are_correlated()
    {
        var random = new DeterministicRandom(5);
        var (clustered, single) = (0, 0);
        for (var round = 0; round < 1000; round++)
        {
            // Each run has its own rate, 10% on average, as if a fault affected a varying number of reads.
            Proportion[] runs = [.. Enumerable.Range(0, 12).Select(_ => SimulateRun(random, 0.2 * random.NextDouble(), 200))];
            clustered += ClusteredShare.Of(runs).Contains(0.1) ? 1 : 0;
            single += runs.Aggregate(default(Proportion), (sum, run) => sum + run).Wilson().Contains(0.1) ? 1 : 0;
        }

        Assert.InRange(clustered / 1000.0, 0.92, 0.98);
        Assert.InRange(single / 1000.0, 0, 0.75);
    }

    [Fact]
    public void Interval_is_never_narrower_than_the_Wilson_interval()
    {
        Proportion[] none = [new(0, 100), new(0, 100), new(0, 100)];

        Assert.Equal(new Proportion(0, 300).Wilson(), ClusteredShare.Of(none));
        Assert.Equal(new Proportion(3, 10).Wilson(), ClusteredShare.Of([new(3, 10)]));
        Assert.Equal(new Interval(0, 1), ClusteredShare.Of([]));
    }

    private static Proportion SimulateRun(DeterministicRandom random, double probability, int trials) =>
        new(Enumerable.Range(0, trials).Count(_ => random.NextBool(probability)), trials);
}
