// Tests the WARS staleness model when the coordinator is also a replica.
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Staleness;

public sealed class WarsTrialsTests
{
    private const int Trials = 100_000;

    // Writes take 1 s on average and all other messages are nearly instant, so the coordinator's own copy determines
    // the read result.
    [Theory]
    [InlineData(CoordinatorChoice.FirstReachable, 5, 0, 1)]
    [InlineData(CoordinatorChoice.AnyReplica, 5, 0, 1 / 3.0)]
    [InlineData(CoordinatorChoice.AnyReplica, 5, 1000, 1 - (2 / 3.0 / Math.E))]
    [InlineData(CoordinatorChoice.EntryNode, 3, 0, 1 / 3.0)]
    public void Read_is_fresh_when_the_coordinating_replica_has_the_write(CoordinatorChoice choice, int nodes, double milliseconds, double expected)
    {
        var random = new DeterministicRandom(3);
        double[] writes = [.. Enumerable.Range(0, 10_000).Select(index => -1000 * Math.Log(1 - ((index + 0.5) / 10_000)))];
        var model = new WarsByMeasurement(writes, [0.001], [0.001], [0.001]);

        var fresh = model.Draw(new WarsTrials(new Quorum(3, 1, 1), choice, nodes), Trials, random).AtMost(milliseconds);

        Assert.True(fresh.StandardErrorsFrom(expected) < 4, $"{fresh.Share} of {expected}");
    }

    // Only the first replica has the write. Of the five entry nodes, only the two other replicas do not ask it.
    [Fact]
    public void Read_without_hedging_asks_itself_or_the_first_replica()
    {
        var cluster = new WarsTrials(new Quorum(3, 1, 1), CoordinatorChoice.FirstReachable, 5)
        {
            ReadCoordinator = CoordinatorChoice.EntryNode,
            HedgeAfter = TimeSpan.MaxValue,
        };
        var model = new WarsByMeasurement([1000], [1], [1, 2, 3, 4], [1, 2, 3, 4]);

        var fresh = model.Draw(cluster, Trials, new DeterministicRandom(3)).AtMost(0);

        Assert.InRange(fresh.StandardErrorsFrom(3 / 5.0), 0, 4);
    }

    [Slow]
    [Fact]
    public void Staleness_approaches_the_published_model_as_the_cluster_grows()
    {
        var network = new Engine.Simulation.NetworkOptions { Legs = LatencySet.LinkedInDisk.ToLegs() };
        var published = WarsModel.Simulate(LatencySet.LinkedInDisk, 3, 1, 1, Trials, new DeterministicRandom(1)).FreshAfter(0).Share;

        Assert.True(FreshWith(10_000).StandardErrorsFrom(published) < 4);
        Assert.True(FreshWith(5).StandardErrorsFrom(published) > 10);

        Proportion FreshWith(int nodes) =>
            WarsByLatency.Draw(network, new WarsTrials(new Quorum(3, 1, 1), CoordinatorChoice.EntryNode, nodes), Trials, new DeterministicRandom(2)).AtMost(0);
    }
}
