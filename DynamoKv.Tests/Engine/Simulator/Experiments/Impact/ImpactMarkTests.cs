using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests what a cell's mark is compared with, and when lost writes are a lower bound.</summary>
public sealed class ImpactMarkTests
{
    private static readonly string Timestamps = Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }");

    [Theory]
    [InlineData(0.39, false)]
    [InlineData(0.4, true)]
    [InlineData(0.9, true)]
    public void A_cell_is_gray_if_its_baseline_is_80_percent_of_it_unless_data_was_lost(double baseline, bool isGray)
    {
        Assert.Equal(isGray, Create(Harm.FailedWrites).MatchesBaseline);
        Assert.False(Create(Harm.LostWrites).MatchesBaseline);

        ImpactValue Create(Harm harm) => new(harm) { Value = 0.5, WithoutFaults = new(harm) { Value = baseline } };
    }

    [Theory]
    [InlineData(0.25, 0.4, true)]
    [InlineData(0.25, 0.39, false)]
    [InlineData(0.24, 0.4, false)]
    public void A_cell_is_also_gray_if_its_baseline_is_half_of_it_and_the_intervals_overlap(
        double baseline, double high, bool isGray)
    {
        var without = new ImpactValue(Harm.StaleReads) { Value = baseline, Interval = new Interval(0.1, high) };

        var value = without with { Value = 0.5, Interval = new Interval(0.4, 0.6), WithoutFaults = without };

        Assert.Equal(isGray, value.MatchesBaseline);
    }

    [Theory]
    [InlineData(0.0009, 5, true)]
    [InlineData(0.02, 0.7, true)]
    [InlineData(0.001, 1, false)]
    public void A_rare_failure_is_an_unmarked_count(double share, double perRun, bool isRare)
    {
        var value = new ImpactValue(Harm.FailedWrites) { Value = share, PerRun = perRun };

        Assert.Equal((isRare, !isRare), (value.IsRare, value.IsMarked));
    }

    [Theory]
    [InlineData(0, 1, 20.0, false)]
    [InlineData(0, 4.9, null, false)]
    [InlineData(0, 5, 20.0, true)]
    [InlineData(1, 3, 3.0, false)]
    [InlineData(1, 3, 2.9, true)]
    [InlineData(10, 19, 12.0, false)]
    public void A_doubled_median_is_marked_only_if_it_rose_by_5_ms_or_exceeds_the_earlier_p99(
        double earlier, double median, double? earlierP99, bool isMarked)
    {
        var value = new ImpactValue(Harm.ReadMedian) { Value = median };

        Assert.Equal(isMarked, (value with { Before = earlier, P99Before = earlierP99 }).IsMarked);
        Assert.Equal(
            isMarked, (value with { WithoutFaults = value with { Value = earlier, P99 = earlierP99 } }).IsMarked);
    }

    [Fact, Slow]
    public void A_median_that_rises_little_is_marked_if_it_exceeds_the_measured_p99_before_the_fault()
    {
        var median = Run("network: { latency: 100us }", "faults: [ { id: f, at: 1s, for: 1s, link: { delay: 1ms } } ]")
            .Reports[0].Impact![Harm.WriteMedian];

        Assert.InRange(median.Value!.Value, 1, 5);
        Assert.True(median.IsMarked);
    }

    [Fact, Slow]
    public void The_median_shows_the_cost_of_a_slow_disk_that_the_p99_hides()
    {
        var rows = Run(
            Cluster("n: 3, r: 2, w: 2").Replace("200ms", "2s", StringComparison.Ordinal), "until: 5s",
            "faults: [ { id: f, at: 1s, for: 3s, disk: { node: C, slow: 100ms } } ]", "sweep: { cluster.quorum.w: [2, 3] }")
            .Conclude().Table.Rows;

        Assert.All(rows, row => Assert.True(row[Harm.WriteLatency].IsMarked));
        Assert.True(rows[1][Harm.WriteMedian].IsMarked);
        Assert.InRange(rows[1][Harm.WriteMedian].Value!.Value, 5 * rows[0][Harm.WriteMedian].Value!.Value, 1_000);
    }

    [Theory, Slow]
    [InlineData("repeat: 1", false)]
    [InlineData("charts: [reads_with_one_version]", true)]
    [InlineData("sweep: { cluster.versions.mode: [dotted, last_write_wins] }", true)]
    public void Siblings_are_shown_for_a_chart_or_for_kinds_of_versions(string field, bool isShown) =>
        Assert.Equal(isShown, Run("repeat: 1", field).Conclude().Table.Columns.Contains(Harm.Siblings));

    [Theory, Slow]
    [InlineData("workload.put.context: [none, last_read]", 2, true)]
    [InlineData("workload.put.context: [none, last_read]", 5, true)]
    [InlineData("settle: [1s, 2s]", 2, false)]
    public void Siblings_are_shown_if_the_rows_differ_in_them(string sweep, int seeds, bool isShown) => Assert.Equal(
        isShown,
        Run(Workload(keys: 2), $"repeat: {seeds}", $"sweep: {{ {sweep} }}").Conclude().Table.Columns
            .Contains(Harm.Siblings));

    [Fact, Slow]
    public void Harm_that_the_fault_does_not_cause_is_said_to_occur_without_it_and_always_shows_its_baseline()
    {
        var conclusion = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 1"), Workload(keys: 2), "network: { latency: { dist: exponential, mean: 10ms } }",
            "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: 1ms } } ]");

        var row = conclusion.Table.Rows[0];
        var baseline = row[Harm.StaleReads].BaselineText;
        Assert.Equal("No request failed, and no lost write was seen.", conclusion.Headline);
        Assert.Equal(
            $"{row[Harm.StaleReads].Amount} of reads are stale ({baseline} without the fault).",
            Assert.Single(conclusion.Findings));
        Assert.Equal($"normally {baseline}", new ImpactCell(row, Harm.StaleReads).Lines[1].Text);
    }

    [Theory, Slow]
    [InlineData("0s")]
    [InlineData("1s")]
    public void A_p99_is_compared_with_its_earlier_value_or_else_its_baseline(string start)
    {
        var conclusion = ConcludeWithBaseline($"faults: [ {{ id: f, at: {start}, link: {{ delay: 30ms }} }} ]");

        Assert.True(conclusion.Table.Rows[0][Harm.ReadLatency].IsRed);
        Assert.Contains("read p99 reaches", conclusion.Headline, StringComparison.Ordinal);
        Assert.Empty(conclusion.Notes);
    }

    [Fact, Slow]
    public void Clients_that_a_pause_adds_hide_losses_so_the_count_is_a_lower_bound()
    {
        var row = ConcludeWithBaseline(
            Timestamps, Workload(keys: 100), "until: 20s", "repeat: 1",
            "faults: [ { id: f, at: 5s, for: 10s, pause: { node: C } } ]").Table.Rows[0];

        var lost = row[Harm.LostWrites];
        Assert.True(row.Impact!.Clients.Final > 3 * row.Baseline!.Clients.Final);
        Assert.True(lost.Value < lost.Baseline / 2);
        Assert.StartsWith("at least ", lost.Amount, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void The_count_is_exact_if_every_write_has_a_context()
    {
        var row = Run(Timestamps, Workload(keys: 2, "rate: { open: 200/s }, put: { modify: replace }"))
            .Reports[0].Impact!;

        Assert.True(row[Harm.LostWrites].IsMarked);
        Assert.False(row[Harm.LostWrites].IsLowerBound);
    }
}
