// Tests the confidence intervals and the charts of latency percentiles.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.Experiments.Timelines;

public sealed class PercentileTests
{
    [Fact]
    public void An_interval_contains_its_estimate_when_latencies_are_almost_tied()
    {
        var random = new DeterministicRandom(1).Stream("latencies");
        for (var trial = 0; trial < 200; trial++)
        {
            var (pool, levels) = (new PooledLatencies(), 1 + random.NextInt32(3));
            for (var runs = 2 + random.NextInt32(20); runs > 0; runs--)
            {
                var offset = random.NextInt32(8);
                var times = Enumerable.Range(0, 100).Select(_ => (3000L << random.NextInt32(levels)) + offset);
                pool.Add(PackedLatencies.Create([.. times]).ToNumbers());
            }

            Assert.All(
                [0.5, 0.99], share => Assert.True(pool.GetInterval(share)!.Value.Contains(pool.GetQuantile(share))));
        }
    }

    [Theory]
    [InlineData(183, true)]
    [InlineData(184, false)]
    public void The_upper_bound_of_p99_is_open_below_368_samples(int perRun, bool isOpen) =>
        Assert.Equal(isOpen, CreateInterval(0, perRun, runs: 2).Estimate()[MetricCatalog.GetP99]!.Interval?.IsOpen);

    [Fact]
    public void A_plot_shows_an_open_bound()
    {
        var line = new PlotLine("p99", [(1, 5)]) { Spreads = [new(3, double.PositiveInfinity)] };
        var plot = new Plot { Title = "", XLabel = "", YLabel = "", Lines = [line] };

        Assert.Equal("5 (3 or more)", PlotTable.Of(plot).Rows[0][1]);
        Assert.DoesNotMatch("Infinity|NaN", plot.ToSvg());
    }

    [Theory]
    [InlineData(100, 1, 12)]
    [InlineData(40, 1, 4)]
    [InlineData(20, 1, 2)]
    [InlineData(8, 1, 0)]
    [InlineData(100, 2, 6)]
    [InlineData(5, 2, 1)]
    public void A_chart_widens_its_intervals_until_they_have_enough_samples(int gets, int runs, int points)
    {
        SlicePool[] intervals = [.. Enumerable.Range(0, 12).Select(second => CreateInterval(second, gets, runs))];

        var values = PercentileSeries.Estimate(intervals, MetricCatalog.GetP99).Select(point => point.Value?.Value);

        Assert.Equal(Enumerable.Repeat(Math.Ceiling(0.99 * gets), points), values.OfType<double>());
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(5, true)]
    public void A_widened_interval_has_a_gap_only_where_every_request_failed(int failed, bool hasGap)
    {
        SlicePool[] intervals = [CreateInterval(0, 60), CreateInterval(1, 0, failed: failed), CreateInterval(2, 60)];

        var points = PercentileSeries.Estimate(intervals, MetricCatalog.GetP99);

        Assert.Equal(hasGap, points.Contains(new TimedValue(1.5, null)));
        Assert.Single(points, point => point.Value is not null);
    }

    // The successful gets take 1 ms, 2 ms, and so on.
    private static SlicePool CreateInterval(long second, int gets, int runs = 1, int failed = 0)
    {
        var latencies = PackedLatencies.Create([.. Enumerable.Range(1, gets).Select(time => time * 1000L)]);
        var pool = new SlicePool();
        for (var run = 0; run < runs; run++)
        {
            pool.Add(new RunSlice(second * 1_000_000, (second + 1) * 1_000_000, latencies, PackedLatencies.Empty)
            {
                ReadRequests = new RequestCounts { Total = gets + failed, Timeout = failed },
            });
        }

        return pool;
    }
}
