// Compares computed latency percentiles with published values, simulation and closed forms.
using DynamoKv.Engine.Experiments.Staleness;

namespace DynamoKv.Tests.Experiments.Staleness;

public sealed class ExactLatencyTests
{
    private const double TailQuantile = 0.999;
    private const double RelativeTolerance = 0.02;

    // The PBS paper gives 3.35 as the shape parameter for Yammer writes, but the authors' code uses 3.5. The remaining
    // outlier is sampling noise in a flat part of the tail.
    [Slow]
    [Fact]
    public void Published_latencies_are_within_two_percent_except_for_four_known_outliers()
    {
        string[] outliers = [.. ComputeDeviations(cell => cell.Set).Where(one => one.Off > RelativeTolerance).Select(one => one.What)];
        Assert.Equal(["YMMR R=1 W=1 write", "YMMR R=2 W=1 write", "WAN R=2 W=1 write", "YMMR R=3 W=1 write"], outliers);

        var yammer = LatencySet.Yammer with { Write = LatencySet.Yammer.Write with { Shape = 3.5 } };
        outliers = [.. ComputeDeviations(cell => cell.Set == LatencySet.Yammer ? yammer : cell.Set).Where(one => one.Off > RelativeTolerance).Select(one => one.What)];
        Assert.Equal(["WAN R=2 W=1 write"], outliers);
    }

    [Slow]
    [Fact]
    public void Exact_percentiles_match_Monte_Carlo_samples()
    {
        foreach (var set in LatencySet.Published)
        {
            for (var quorum = 1; quorum <= 3; quorum++)
            {
                var sampled = WarsModel.Simulate(set, 3, quorum, quorum, 100_000, new DeterministicRandom(9));
                foreach (var share in new[] { 0.5, 0.9, TailQuantile })
                {
                    Assert.True(sampled.Reads.AtMost(ExactLatency.OfReads(set, 3, quorum, share)).StandardErrorsFrom(share) < 4, $"{set.Name} R={quorum} {share}");
                    Assert.True(sampled.Writes.AtMost(ExactLatency.OfWrites(set, 3, quorum, share)).StandardErrorsFrom(share) < 4, $"{set.Name} W={quorum} {share}");
                }
            }
        }
    }

    // The minimum of three exponential delays is exponential with three times the rate. The sum of two has the tail
    // probability (1 + x) e^-x.
    [Fact]
    public void Exponential_delays_match_the_closed_form_percentiles()
    {
        var oneWay = new LatencySet("one way", LegDistribution.Exponential(1), LegDistribution.None, LegDistribution.None, LegDistribution.Exponential(2));
        Assert.Equal(-Math.Log(1 - TailQuantile) / 3, ExactLatency.OfWrites(oneWay, 3, 1, TailQuantile), 1e-5);
        Assert.Equal(-Math.Log(1 - Math.Pow(TailQuantile, 1.0 / 3)) / 2, ExactLatency.OfReads(oneWay, 3, 3, TailQuantile), 0.01);

        var bothWays = LatencySet.Exponential("both ways", 1, 1);
        var x = ExactLatency.OfWrites(bothWays, 1, 1, TailQuantile);
        Assert.Equal(1 - TailQuantile, (1 + x) * Math.Exp(-x), 1e-5);
    }

    private static IEnumerable<(string What, double Off)> ComputeDeviations(Func<PublishedCell, LatencySet> getLatencySet) => PublishedTable.Cells.SelectMany(cell => new[]
    {
        ($"{cell.Set.Name} R={cell.R} W={cell.W} read", RelativeError(cell.Read, ExactLatency.OfReads(getLatencySet(cell), 3, cell.R, TailQuantile))),
        ($"{cell.Set.Name} R={cell.R} W={cell.W} write", RelativeError(cell.Write, ExactLatency.OfWrites(getLatencySet(cell), 3, cell.W, TailQuantile))),
    });

    private static double RelativeError(double published, double exact) => Math.Abs(published - exact) / exact;
}
