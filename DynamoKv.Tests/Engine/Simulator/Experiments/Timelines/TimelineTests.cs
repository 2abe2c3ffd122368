using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Experiments.Timelines;

/// <summary>Tests the metrics over time, and before, during and after the faults.</summary>
public sealed class TimelineTests
{
    private const string Cluster = """
        dynamokv: 1
        name: timeline
        until: 3s
        settle: 1s
        cluster: { quorum: { n: 3, r: 1, w: 3, sloppy: false }, timeout: 100ms }
        network: { latency: { dist: exponential, mean: 5ms } }

        """;

    private const string Load = "workload: { clients: auto, rate: { open: 200/s }, keys: { count: 5 } }\n";

    [Theory]
    [InlineData("[1s, 2s]", null)]
    [InlineData("[1100ms, 1200ms]", 11)]
    public void The_timeline_agrees_with_windowed_assertions_on_the_same_runs(string window, int? interval)
    {
        var cell = Run(Cluster.Replace("w: 3", "w: 1", StringComparison.Ordinal) + Load + $$"""
            faults: [ { id: split, at: 1s, for: 1s, partition: { groups: [[A, B], [C, D, E]] } } ]
            repeat: 3
            assert:
              - { id: ok, kind: availability, window: {{window}}, expect: any }
              - { id: stale, kind: stale_reads, window: {{window}}, expect: any }
              - { id: put, kind: latency, op: put, p: 50, window: {{window}}, expect: any }
              - { id: get, kind: latency, op: get, p: {{(interval is null ? 99 : 50)}}, window: {{window}}, expect: any }
            """).Cells[0];

        var slice = interval is { } index ? cell.Timeline.Intervals[index] : cell.Timeline.Find(RunPeriod.During)!;

        Assert.InRange(slice[MetricCatalog.SuccessRate]!.Value, 0.1, 0.99);
        AssertSame("assert_ok_share", "operations_done");
        AssertSame("assert_stale_share", "stale_reads");
        AssertSame("assert_put_ms", "put_p50_ms");
        AssertSame("assert_get_ms", interval is null ? "get_p99_ms" : "get_p50_ms");

        void AssertSame(string assertion, string word) => Assert.Equal(
            new MetricValue(cell.Find(assertion)!.Value!.Value, cell.Find(assertion)!.Interval), slice[Find(word)]);
    }

    [Theory]
    [InlineData("", "All 0-3")]
    [InlineData("{ id: a, at: 1s, for: 1s, crash: { node: C } }", "Before 0-1, During 1-2, After 2-3")]
    [InlineData("{ id: a, at: 0s, crash: { node: C } }", "During 0-3")]
    [InlineData("{ id: a, at: 1s, join: { node: F } }", "Before 0-1, After 1-3")]
    [InlineData(
        "{ id: a, at: 500ms, for: 100ms, pause: { node: A } }, { id: b, at: 2s, for: 500ms, crash: { node: C } }",
        "Before 0-0.5, During 0.5-2.5, After 2.5-3")]
    public void During_lasts_from_the_start_of_the_first_fault_to_the_end_of_the_last(string faults, string expected)
    {
        var timeline = Run($"{Cluster}workload: {{ clients: 2 }}\nfaults: [ {faults} ]").Cells[0].Timeline;

        Assert.Equal(expected, string.Join(", ", timeline.Periods.Select(
            slice => FormattableString.Invariant($"{slice.Period} {slice.From:0.#}-{slice.Until:0.#}"))));
        Assert.Equal(timeline.Intervals.Sum(slice => slice.Operations), timeline.Periods.Sum(slice => slice.Operations));
    }

    [Theory]
    [InlineData("30s", 1_000_000, 30)]
    [InlineData("29s", 500_000, 58)]
    [InlineData("14900ms", 200_000, 75)]
    [InlineData("61s", 2_000_000, 31)]
    public void A_timeline_has_at_least_30_intervals_of_a_round_width(string until, long width, int count)
    {
        var grid = ScenarioTimeline.CreateGrid(ScenarioReader.Require($"dynamokv: 1\nname: grid\nuntil: {until}"));

        Assert.Equal((width, count), (grid.Width, grid.Count));
    }

    [Fact]
    public void Constant_delays_give_the_exact_mean_latency_throughput_and_balance()
    {
        var cell = Run("""
            dynamokv: 1
            name: exact
            until: 3s
            cluster: { nodes: 3, quorum: { n: 3, r: 3, w: 3 }, coordinator: entry_node }
            network: { latency: 2ms }
            workload: { clients: 1, rate: { open: 50/s, arrivals: uniform }, keys: { count: 3 }, put: { context: none } }
            """).Cells[0];

        var all = cell.Timeline.Find(RunPeriod.All)!;
        Assert.Equal(4, all[Find("get_mean_ms")]!.Value, 6);
        Assert.Equal(4, cell.Find("put mean, ms")!.Value!.Value, 6);
        Assert.Equal(50, all[MetricCatalog.Throughput]!.Value, 0.5);
        Assert.Equal((0, 0), (all[Find("nodes_out_of_balance")]!.Value, cell.Find(MetricCatalog.Imbalance.Name)!.Value));
        Assert.Equal((1, 1), (all[Find("reads_with_one_version")]!.Value, cell.Find(MetricCatalog.SingleVersionReads.Name)!.Value));
    }

    [Fact]
    public void One_key_puts_every_node_out_of_balance_and_an_outage_leaves_hints_and_divergent_keys()
    {
        var timeline = Run("""
            dynamokv: 1
            name: hot
            until: 3s
            workload: { clients: auto, rate: { open: 50/s }, keys: { names: [cart] }, put: { context: none } }
            faults: [ { id: out, at: 1s, crash: { node: 'replica(cart, 3)' } } ]
            """).Cells[0].Timeline;

        var (before, last) = (timeline.Find(RunPeriod.Before)!, timeline.Intervals[^2]);
        Assert.Equal(1, before[Find("nodes_out_of_balance")]!.Value);
        Assert.Equal(0, before[MetricCatalog.PendingHints]!.Value);
        Assert.Equal((1, 1), (last[MetricCatalog.PendingHints]!.Value, last[MetricCatalog.DivergentKeys]!.Value));
    }

    [Fact]
    public void The_balance_of_a_period_is_the_mean_of_its_intervals()
    {
        var cell = Run(Cluster + "workload: { clients: auto, rate: { open: 120/s }, keys: { count: 200 } }").Cells[0];

        var line = cell.Timeline.Intervals.Select(slice => slice[MetricCatalog.Imbalance]?.Value).Average()!.Value;
        Assert.InRange(line, 0.1, 1);
        Assert.Equal(line, cell.Timeline.Find(RunPeriod.All)![MetricCatalog.Imbalance]!.Value, 9);
        Assert.Equal(line, Assert.Single(cell.Impact!.Impact!.Periods).Estimates[MetricCatalog.Imbalance]!.Value, 9);
    }

    [Fact]
    public void Packed_latencies_keep_every_bucket() =>
        Assert.Equal([0, 1, 7, 2, 1_000_001, 2], PackedLatencies.Create([1_000_001, 7, 0, 1_000_000, 7]).ToNumbers().ToArray());

    [Fact]
    public void Plots_have_a_line_per_cell_and_mark_the_faults()
    {
        var report = Run(Cluster + Load + """
            faults: [ { id: out, at: 1s, for: 1s, crash: { node: C } } ]
            sweep: { cluster.hints.enabled: [true, false] }
            """);

        var plot = Assert.Single(report.Plots, plot => plot.Name == "timeline-operations_done");
        Assert.Equal(["hints.enabled = true", "hints.enabled = false"], plot.Lines.Select(line => line.Name));
        Assert.Equal([(1.0, 2.0)], plot.Bands.Select(band => (band.From, band.Until)));
        Assert.Contains("fill-opacity", plot.ToSvg(), StringComparison.Ordinal);
    }

    internal static ExperimentReport Run(string text)
    {
        var sweep = new SweepExperiment(ScenarioReader.Require(text));
        return sweep.Conclude(sweep.Parts.ToDictionary(part => part.Number, part => sweep.Run(part, CancellationToken.None)));
    }

    private static MetricDefinition Find(string word) => MetricCatalog.OverTime.Single(metric => metric.Word == word);
}
