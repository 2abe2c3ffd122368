// Compares the WARS model with published and independently computed values.
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Staleness;

public sealed class WarsModelTests
{
    private const int Trials = 400_000;

    // The expected values come from an independent simulation of ten million trials with N = 3 and R = W = 1.
    [Slow]
    [Theory]
    [InlineData("LNKD-SSD", 0, .9735)]
    [InlineData("LNKD-DISK", 0, .4365)]
    [InlineData("LNKD-DISK", 10, .9263)]
    [InlineData("LNKD-DISK", 20, .9860)]
    [InlineData("LNKD-DISK", 45.5, .9987)]
    [InlineData("YMMR", 0, .8873)]
    [InlineData("WAN", 0, .3334)]
    [InlineData("WAN", 113, .9988)]
    public void Fresh_read_rate_matches_an_independent_simulation(string set, double milliseconds, double expected)
    {
        var fresh = Simulate(GetLatencySet(set), 1, 1).FreshAfter(milliseconds);

        Assert.True(fresh.StandardErrorsFrom(expected) < 3.5, $"{fresh.Share} of {expected}");
    }

    // The paper reports the 99.9th percentile of only 50,000 trials, so the comparison uses probabilities. Where the
    // tail is flat, the difference in milliseconds can be much larger (55.12 versus 52.7).
    [Slow]
    [Fact]
    public void Latencies_match_the_published_table()
    {
        const double Tolerance = 6e-4; // 3.5 standard errors at 0.999, for 50,000 published and 100,000 local trials.
        const double RoundingError = 0.005;
        var mismatches = new List<string>();
        foreach (var cell in PublishedTable.Cells)
        {
            var result = Simulate(cell.Set, cell.R, cell.W, 100_000);
            Compare(cell, "read", cell.Read, result.Reads);
            Compare(cell, "write", cell.Write, result.Writes);
        }

        Assert.True(mismatches.Count == 0, string.Join(Environment.NewLine, mismatches));

        void Compare(PublishedCell cell, string what, double published, Sample ours)
        {
            if (ours.AtMost(published + RoundingError).Share < 0.999 - Tolerance || ours.AtMost(published - RoundingError).Share > 0.999 + Tolerance)
            {
                mismatches.Add($"{cell.Set.Name} R={cell.R} W={cell.W} {what}: {published} published, {ours.Quantile(0.999):0.###} here");
            }
        }
    }

    [Slow]
    [Fact]
    public void Every_read_is_fresh_when_the_quorums_overlap()
    {
        foreach (var (r, w) in new[] { (2, 2), (3, 1), (1, 3) })
        {
            Assert.Equal(Trials, Simulate(LatencySet.LinkedInDisk, r, w).FreshAfter(0).Hits);
        }
    }

    [Slow]
    [Fact]
    public void Staleness_matches_the_analytical_solution_when_only_writes_have_latency()
    {
        var set = new LatencySet("only W", LegDistribution.Exponential(0.1), LegDistribution.None, LegDistribution.None, LegDistribution.None);
        foreach (var (r, w) in new[] { (1, 1), (2, 1) })
        {
            var result = Simulate(set, r, w);
            for (var point = 0; point < 20; point++)
            {
                var expected = 1 - ClosedForms.StaleAfter(3, r, w, 0.1, 2 * point);
                Assert.True(result.FreshAfter(2 * point).StandardErrorsFrom(expected) < 4, $"R={r} W={w} t={2 * point}");
            }
        }
    }

    [Slow]
    [Fact]
    public void Write_latency_is_determined_by_the_W_fastest_replicas()
    {
        var set = new LatencySet("only W", LatencySet.LinkedInDisk.Write, LegDistribution.None, LegDistribution.None, LegDistribution.None);
        for (var w = 1; w <= 3; w++)
        {
            var writes = Simulate(set, 1, w).Writes;
            foreach (var bound in new[] { 1.5, 4, 12, 30 })
            {
                Assert.True(writes.AtMost(bound).StandardErrorsFrom(ClosedForms.OrderStatistic(3, w, set.Write.AtMost(bound))) < 4, $"W={w} {bound} ms");
            }
        }
    }

    [Fact]
    public void Analytical_formulas_match_the_values_in_the_PBS_paper()
    {
        Assert.Equal(2.0 / 3, ClosedForms.StaleAfter(3, 1, 1, rate: 0.3, milliseconds: 0), 12);
        Assert.Equal(0, ClosedForms.StaleAfter(3, 2, 2, rate: 0.3, milliseconds: 0));
        Assert.Equal(6.0 / 10, ClosedForms.StaleAfter(5, 2, 1, rate: 0.3, milliseconds: 0), 12);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 4)]
    public void Rejects_a_quorum_size_outside_1_to_N(int r, int w) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => WarsModel.Simulate(LatencySet.LinkedInSsd, 3, r, w, 1, new DeterministicRandom(1)));

    private static LatencySet GetLatencySet(string name) => LatencySet.Published.Single(set => set.Name == name);

    private static WarsResult Simulate(LatencySet set, int r, int w, int trials = Trials) =>
        WarsModel.Simulate(set, 3, r, w, trials, new DeterministicRandom(42));
}
