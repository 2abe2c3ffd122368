using System.Text.Json;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

/// <summary>Tests the values that assertions measure, on a script whose results can be counted by hand.</summary>
public sealed class MeasurementTests
{
    [Theory]
    [InlineData("stale_reads", "share", 0.25)]
    [InlineData("stale_reads, window: [1s, 2s]", "share", 0.5)]
    [InlineData("stale_reads, window: [5s, 6s]", "share", null)]
    [InlineData("no_worse, figure: stale_reads, window: [1s, 2s], than: [0s, 1s]", "share", 0.5)]
    [InlineData("availability", "share", 0.875)]
    [InlineData("availability, window: [1s, 2s]", "share", 0.8)]
    [InlineData("recovered, within: 100ms, max: 1s", "share", 1.0)]
    [InlineData("fresh_probability", "share", 0.75)]
    [InlineData("latency, op: put, p: 100, max: 1s", "ms", 2.0)]
    [InlineData("siblings, max: 3", "count", 2.0)] // Both w2 and w3 use the context of r1.
    [InlineData("regular", "count", 1.0)]
    [InlineData("no_lost_acked_writes", "count", 0.0)]
    [InlineData("durable", "count", 0.0)]
    [InlineData("hints_drained, by: 3s", "count", 0.0)]
    [InlineData("no_resurrection", "count", null)]
    [InlineData("converged, within: 1s", "s", null)]
    public void Verdict_has_the_measured_value(string kind, string unit, double? value)
    {
        var file = CreateScenario($"{{ id: a, kind: {kind} }}");

        var measured = Assert.Single(ScenarioRunner.RunToEnd(file, 1).Verdicts).Measured!;

        Assert.Equal(($"assert_a_{unit}", value), (measured.Metric, measured.Value));
        Assert.Equal(unit == "share" && value is not null, measured.Low <= value && value <= measured.High);
    }

    [Fact]
    public void K_staleness_counts_the_writes_that_reads_missed()
    {
        var metrics = SweepCellRunner.Run(CreateScenario(""), 1, TestContext.Current.CancellationToken).Figures;
        Assert.Equal((2, 0.5), (metrics[MetricCatalog.MaxVersionStaleness.Name], metrics[MetricCatalog.MeanVersionStaleness.Name]));
    }

    [Fact]
    public void Latency_assertion_has_no_pooled_percentile_from_too_few_operations()
    {
        var file = CreateScenario("{ id: a, kind: latency, max: 1s }, { id: b, kind: latency, p: 100, max: 1s }");

        var run = SweepCellRunner.Run(file, 1, TestContext.Current.CancellationToken);

        var metrics = SweepReportBuilder.BuildCell(cell: null, [(1, run)]).Figures[^2..];
        Assert.Equal([SweepMetrics.TooFewSamplesText, "2"], metrics.Select(one => one.Text));
        Assert.Null(metrics[0].Value);
    }

    [Fact]
    public void Metric_names_are_unique_and_safe_in_file_names()
    {
        string[] ids = ["No-Loss", "no loss", "../x", "\u65E5"];
        var file = CreateScenario(string.Join(", ", ids.Select(id => $"{{ id: \"{id}\", kind: durable }}")));

        Assert.Equal(
            ["assert_no_loss_count", "assert_no_loss_2_count", "assert_x_count", "assert_4_count"],
            AssertionMetrics.GetNames(file));
    }

    [Fact]
    public void Serialized_verdict_keeps_the_measured_value()
    {
        var verdict = ScenarioRunner.RunToEnd(CreateScenario("{ id: a, kind: stale_reads, max: 100% }"), 1).Verdicts[0];
        var stored = JsonSerializer.Deserialize<AssertionVerdict>(JsonSerializer.Serialize(verdict))!;
        Assert.Equal(verdict.Measured! with { Share = null }, stored.Measured);
    }

    // C misses two writes during the partition and is never repaired. Read r2 is stale, and r4 fails.
    private static ScenarioFile CreateScenario(string assertions) => SampleScenarios.Parse($$"""
        dynamokv: 1
        name: counted
        until: 6s
        settle: 1s
        cluster:
          nodes: [A, B, C]
          quorum: { n: 3, r: 1, w: 2, sloppy: false }
          hints: off
          read_repair: off
          anti_entropy: off
        workload:
          script:
            - { at: 100ms, id: w1, client: ann, via: A, put: { key: k, value: one } }
            - { at: 200ms, id: r1, client: ann, via: A, get: { key: k } }
            - { at: 1100ms, id: w2, client: ann, via: A, put: { key: k, value: two } }
            - { at: 1200ms, id: w3, client: ann, via: A, put: { key: k, value: three } }
            - { at: 1300ms, id: r2, client: bob, via: C, get: { key: k } }
            - { at: 1400ms, id: r3, client: ann, via: A, get: { key: k } }
            - { at: 1500ms, id: r4, client: eve, via: C, get: { key: k, r: 3 } }
            - { at: 4s, id: r5, client: ann, via: A, get: { key: k } }
        faults: [ { id: cut, at: 1s, for: 1s, partition: { groups: [[A, B], [C]] } } ]
        assert: [ {{assertions}} ]
        """);
}
