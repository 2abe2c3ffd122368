// Tests confidence intervals and standard errors of a measured proportion.
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

public sealed class ProportionTests
{
    // The expected bounds solve (p - x)^2 = z^2 x (1 - x) / n and were computed independently.
    [Theory]
    [InlineData(5, 10, 0.2366, 0.7634)]
    [InlineData(0, 20, 0, 0.1611)]
    [InlineData(20, 20, 0.8389, 1)]
    [InlineData(999, 1000, 0.9944, 0.9998)]
    public void Wilson_interval_matches_reference_values(long hits, long trials, double low, double high)
    {
        var interval = new Proportion(hits, trials).Wilson(1.959964);

        Assert.Equal(low, interval.Low, 4);
        Assert.Equal(high, interval.High, 4);
    }

    [Fact]
    public void Wilson_interval_achieves_its_nominal_coverage()
    {
        var random = new DeterministicRandom(5);
        var covered = Enumerable.Range(0, 2000).Count(_ => RunBernoulliTrials(random, 0.03, 400).Wilson().Contains(0.03));

        Assert.InRange(covered / 2000.0, 0.93, 0.975);
    }

    [Fact]
    public void Zero_trials_give_an_undefined_proportion_and_the_widest_interval()
    {
        var empty = new Proportion(0, 0);

        Assert.True(double.IsNaN(empty.Share));
        Assert.Equal(new Interval(0, 1), empty.Wilson());
        Assert.Equal(0, empty.StandardErrorsFrom(0.5));
    }

    [Fact]
    public void Distance_between_proportions_is_measured_in_standard_errors()
    {
        Assert.Equal(2, new Proportion(60, 100).StandardErrorsFrom(0.5), 9);
        Assert.Equal(0, new Proportion(100, 100).StandardErrorsFrom(1));
        Assert.Equal(double.PositiveInfinity, new Proportion(99, 100).StandardErrorsFrom(1));
        Assert.Equal(new Proportion(3, 30), new Proportion(1, 10) + new Proportion(2, 20));
    }

    private static Proportion RunBernoulliTrials(DeterministicRandom random, double probability, int trials) =>
        new(Enumerable.Range(0, trials).Count(_ => random.NextBool(probability)), trials);
}
