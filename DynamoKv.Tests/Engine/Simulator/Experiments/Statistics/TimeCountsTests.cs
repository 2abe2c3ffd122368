// Tests latency histograms that are recorded per run and then merged.
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Statistics;

public sealed class TimeCountsTests
{
    [Fact]
    public void Merged_percentiles_are_accurate_to_half_a_percent()
    {
        var random = new DeterministicRandom(4);
        double[][] runs = [.. Enumerable.Range(0, 40).Select(_ => GenerateLatencies(random, 1, 50))];
        var whole = new Sample([.. runs.SelectMany(run => run)]);
        var counted = TimeCounts.Sum(runs.Select(run => TimeCounts.FromNumbers(CreateHistogram(run).ToNumbers())));

        Assert.Equal(2000, counted.Total);
        Assert.All([0.001, 0.5, 0.99, 0.999, 1], share => Assert.InRange(counted.Quantile(share) / whole.Quantile(share), 1, 1.005));
        Assert.True(double.IsNaN(TimeCounts.Sum([]).Quantile(0.5)));
    }

    [Slow]
    [Fact]
    public void Interval_covers_the_true_percentile_when_slow_samples_are_correlated()
    {
        var random = new DeterministicRandom(6);
        var truth = new Sample([.. Enumerable.Range(0, 4000).SelectMany(_ => GenerateLatencies(random, 0.5 + random.NextDouble(), 100))]).Quantile(0.9);
        var covered = 0;
        for (var round = 0; round < 500; round++)
        {
            TimeCounts[] runs = [.. Enumerable.Range(0, 12).Select(_ => CreateHistogram(GenerateLatencies(random, 0.5 + random.NextDouble(), 100)))];
            covered += GetPooledInterval(runs, 0.9)!.Value.Contains(truth) ? 1 : 0;
        }

        Assert.InRange(covered / 500.0, 0.91, 0.99);
        Assert.Null(GetPooledInterval([CreateHistogram([1, 2, 3])], 0.5));
    }

    [Theory]
    [InlineData(0, 995, 2, 2)]
    [InlineData(495, 500, 1, 2)]
    [InlineData(0, 505, 2, 300)]
    public void Median_confidence_interval_accounts_for_tied_samples(int shorter, int equal, double low, double high)
    {
        TimeCounts[] runs = [.. Enumerable.Range(0, 3).Select(
            run => TimeCounts.FromNumbers([1_000, shorter, 2_000, equal + (2 * run), 300_000, 1_000 - shorter - equal - (2 * run)]))];
        Assert.Equal(new Interval(low, high), GetPooledInterval(runs, 0.5));
    }

    [Theory]
    [InlineData(0.5, 1)]
    [InlineData(0.99, 100)]
    [InlineData(0.999, 1000)]
    public void High_percentiles_require_a_minimum_sample_count(double share, int needed) =>
        Assert.Equal(needed, TimeCounts.NeededFor(share));

    private static Interval? GetPooledInterval(TimeCounts[] runs, double share)
    {
        var pool = new PooledLatencies();
        Array.ForEach(runs, run => pool.Add(run.ToNumbers()));
        return pool.GetObservedInterval(share);
    }

    // Generates long-tailed latencies in milliseconds.
    private static double[] GenerateLatencies(DeterministicRandom random, double scale, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => Math.Round(scale * 10 / (0.005 + random.NextDouble()), 3))];

    private static TimeCounts CreateHistogram(IEnumerable<double> milliseconds) =>
        TestHistograms.Create(milliseconds.Select(TimeSpan.FromMilliseconds));
}
