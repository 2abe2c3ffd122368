// Compares samples from each latency distribution with the theoretical statistics.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class LatencyTests
{
    private const int SampleCount = 100_000;

    public static TheoryData<string, double, double> ExpectedStatistics => new()
    {
        // Each row holds a distribution name, its mean and its median, in milliseconds.
        { "constant", 5, 5 },
        { "uniform", 15, 15 },
        { "normal", 50, 50 },
        { "lognormal", 10 * Math.Exp(0.125), 10 },
        { "exponential", 5, 5 * Math.Log(2) },
        { "pareto", 3.0 / 2.0, Math.Pow(2, 1.0 / 3.0) },
        { "empirical", 4, 2 },
        { "mixture", 0.25 * 5 + 0.75 * 15, 13.333 },
    };

    [Theory]
    [MemberData(nameof(ExpectedStatistics))]
    public void Sample_mean_and_median_match_the_theoretical_values(string name, double mean, double median)
    {
        var samples = DrawSortedSamples(CreateDistribution(name));

        Assert.Equal(mean, samples.Average(), mean * 0.03);
        Assert.Equal(median, samples[SampleCount / 2], median * 0.03);
    }

    [Fact]
    public void Exponential_tail_latency_matches_the_theoretical_value() =>
        Assert.Equal(5 * Math.Log(1000), DrawSortedSamples(CreateDistribution("exponential"))[SampleCount - (SampleCount / 1000)], 2.5);

    [Fact]
    public void Normally_distributed_latency_is_never_negative() =>
        Assert.True(DrawSortedSamples(Latency.Normal(Ms(1), Ms(10)))[0] >= 0);

    [Fact]
    public void Pareto_latency_stays_between_its_scale_and_its_cap()
    {
        var samples = DrawSortedSamples(Latency.Pareto(Ms(1), 0.5, Ms(200)));

        Assert.Equal(1, samples[0], 0.01);
        Assert.Equal(200, samples[^1]);
    }

    [Fact]
    public void Same_seed_produces_the_same_latency_samples() =>
        Assert.Equal(DrawSortedSamples(CreateDistribution("mixture")), DrawSortedSamples(CreateDistribution("mixture")));

    [Theory]
    [InlineData("constant", "{ dist: constant, value: 5ms }")]
    [InlineData("uniform", "{ dist: uniform, low: 10ms, high: 20ms }")]
    [InlineData("normal", "{ dist: normal, mean: 50ms, deviation: 5ms }")]
    [InlineData("lognormal", "{ dist: lognormal, median: 10ms, sigma: 0.5 }")]
    [InlineData("exponential", "{ dist: exponential, mean: 5ms }")]
    [InlineData("pareto", "{ dist: pareto, scale: 1ms, shape: 3 }")]
    [InlineData("empirical", "{ dist: empirical, sample: [1ms, 2ms, 9ms] }")]
    [InlineData("mixture", "{ dist: mixture, of: [ { weight: 0.25, dist: constant, value: 5ms }, { weight: 0.75, dist: uniform, low: 10ms, high: 20ms } ] }")]
    public void Each_distribution_is_formatted_in_scenario_syntax(string name, string text) =>
        Assert.Equal(text, CreateDistribution(name).ToScenarioText());

    [Fact]
    public void Rejects_invalid_distribution_parameters()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Constant(Ms(-1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Uniform(Ms(2), Ms(1)));
        Assert.Throws<ArgumentOutOfRangeException>(() => Latency.Pareto(Ms(0), 1));
        Assert.Throws<ArgumentException>(() => Latency.Empirical([]));
        Assert.Throws<ArgumentException>(() => Latency.Mixture([(0, Latency.Constant(Ms(1)))]));
    }

    private static Latency CreateDistribution(string name) => name switch
    {
        "constant" => Latency.Constant(Ms(5)),
        "uniform" => Latency.Uniform(Ms(10), Ms(20)),
        "normal" => Latency.Normal(Ms(50), Ms(5)),
        "lognormal" => Latency.Lognormal(Ms(10), 0.5),
        "exponential" => Latency.Exponential(Ms(5)),
        "pareto" => Latency.Pareto(Ms(1), 3),
        "empirical" => Latency.Empirical([Ms(1), Ms(2), Ms(9)]),
        "mixture" => Latency.Mixture([(0.25, CreateDistribution("constant")), (0.75, CreateDistribution("uniform"))]),
        _ => throw new ArgumentOutOfRangeException(nameof(name), name, "No such distribution."),
    };

    private static double[] DrawSortedSamples(Latency latency)
    {
        var random = new DeterministicRandom(11);
        var samples = new double[SampleCount];
        for (var index = 0; index < SampleCount; index++)
        {
            samples[index] = latency.Draw(random).TotalMilliseconds;
        }

        Array.Sort(samples);
        return samples;
    }
}
