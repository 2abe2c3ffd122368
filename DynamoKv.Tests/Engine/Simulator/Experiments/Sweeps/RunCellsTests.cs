// Tests the aggregation of individual runs into a sweep cell.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Sweeps;

public sealed class RunCellsTests
{
    /// <summary>
    /// Regression test: averaging per-run percentiles reported about 1 ms even though 1% of the gets took a second.
    /// </summary>
    [Fact]
    public void Percentiles_are_computed_over_all_operations_of_all_runs()
    {
        var cell = CreateCell([.. Enumerable.Range(0, 20).Select(run => CreateRun((ulong)run, gets: 50, slow: run == 0 ? 20 : 0, puts: 4))]);

        Assert.Equal(1, cell.Find("get p50, ms")!.Value);
        Assert.Equal(1000.25, cell.Find("get p99, ms")!.Value);
        Assert.Equal((null, SweepMetrics.TooFewSamplesText), (cell.Find("put p99, ms")!.Value, cell.Find("put p99, ms")!.Text));
        Assert.Equal(1, cell.Find("put p50, ms")!.Value);
    }

    [Fact]
    public void Percentile_is_exact_for_one_run_and_unknown_without_a_histogram()
    {
        var run = CreateRun(1, gets: 200, slow: 10, puts: 0);

        Assert.Equal("1000.25", CreateCell([run]).Find("get p99, ms")!.Text);
        var older = CreateCell([run with { Histograms = null }]).Find("get p99, ms")!;
        Assert.Equal((null, "unknown"), (older.Value, older.Text));
        Assert.Null(CreateCell([run]).Find("put p50, ms"));
    }

    [Fact]
    public void Confidence_intervals_are_clamped_at_zero()
    {
        var cell = CreateCell([CreateRun(1, 100, 0, 100) with { Siblings = 1 }, CreateRun(2, 100, 100, 100) with { Siblings = 9 }]);

        Assert.Equal("5 (0 to 55.824)", cell.Find("most siblings")!.Text);
        Assert.All(cell.Figures, figure => Assert.True(figure.Interval is not { Low: < 0 }, figure.Text));
        Assert.True(cell.Find("get p99, ms")!.Interval is not null);
    }

    private static SweepCellReport CreateCell(IEnumerable<RunStub> runs) =>
        SweepReportBuilder.BuildCell(null, [.. runs.Select(run => (run.Seed, ToSweepRun(run)))]);

    private static SweepRun ToSweepRun(RunStub run) =>
        new(true, RunCells.GetAveragedMetrics(run.Metrics), RunCells.GetProportions(run.Metrics), [], [], [])
        {
            Waits = run.Histograms,
        };

    private static RunStub CreateRun(ulong seed, int gets, int slow, int puts) => new(
        seed, slow == 0 ? 1 : 1000.25, new SortedDictionary<string, long[]>
        {
            ["get"] = TestHistograms.Create(RepeatLatency(1, gets - slow).Concat(RepeatLatency(1000.25, slow)))
                .ToNumbers(),
            ["put"] = TestHistograms.Create(RepeatLatency(1, puts)).ToNumbers(),
        });

    private static IEnumerable<TimeSpan> RepeatLatency(double milliseconds, int count) =>
        Enumerable.Repeat(TimeSpan.FromMilliseconds(milliseconds), count);

    private sealed record RunStub(ulong Seed, double P99, SortedDictionary<string, long[]>? Histograms)
    {
        public int Siblings { get; init; }

        public RunMetrics Metrics => new() { Done = 1, Failed = 0, Unknown = 0, Reads = 0, Stale = 0, MostSiblings = Siblings, GetP99 = P99 };
    }
}
