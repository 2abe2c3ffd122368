using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the sentence and the charts that the experiment page derives from results.</summary>
public sealed class ExperimentOutcomeTests
{
    private const string Crash = "faults: [ { id: out, at: 1s, for: 1s, crash: { node: C } } ]\n";

    [Theory]
    [InlineData(
        Crash + "sweep: { cluster.quorum.w: [1, 2, 3] }",
        @"^While C is down, \d+(\.\d)?% of requests succeed with W = 3, and [\d.%to ]+ with W = 1 or W = 2\.$")]
    [InlineData(Crash, @"^While C is down, \d+(\.\d)?% of requests succeed, compared with [\d.]+% before\.$")]
    [InlineData(
        Crash + "sweep: { cluster.max_siblings: [100, 200] }",
        @"^No difference was found between max_siblings = 100 and max_siblings = 200 in successful requests, p99 put latency or stale reads\.$")]
    [InlineData(
        "sweep: { network.latency: [1ms, 5ms] }\ncharts: [operations_done, put_p50_ms]",
        @"^Over the whole run, p50 put latency is 10 ms with a latency of 5 ms, constant, and 2 ms with a latency of 1 ms, constant\.$")]
    [InlineData("", @"^Over the whole run, 100% of requests succeed\.$")]
    public void The_sentence_states_the_main_result(string question, string pattern) => Assert.Matches(pattern, Run(question).Headline);

    [Fact]
    public void One_seed_supports_no_claim() =>
        Assert.Equal(ResultText.NeedsSeeds, Run(Crash + "sweep: { cluster.quorum.w: [1, 3] }", seeds: 1).Headline);

    [Theory]
    [InlineData(new[] { 0.5, 0.9, 0.4 }, false)]
    [InlineData(new[] { 0.5, 0.52, 0.48 }, true)]
    public void A_difference_counts_only_if_its_paired_interval_excludes_zero(double[] worse, bool isFound)
    {
        SeedEstimate Create(int line, double[] values) => new(line, values.Average(), [.. values.Select((value, seed) => ((ulong)seed, value))]);

        var finding = ExperimentFinding.Find(ChartMetric.All[0], RunPeriod.During, [Create(0, [0.8, 0.8, 0.8]), Create(1, worse)]);

        Assert.Equal(isFound ? 1 : null, finding?.Groups[0][0].Line);
    }

    [Fact]
    public void One_setting_gives_lines_over_time_and_marks_the_value_that_the_fault_harmed()
    {
        var outcome = Run(Crash + "sweep: { cluster.quorum.w: [1, 3] }");

        Assert.True(outcome.IsOverTime);
        Assert.All(outcome.Plots, plot => Assert.Equal(["W = 1", "W = 3"], plot.Lines.Select(line => line.Name)));
        Assert.Equal([("operations_done", RunPeriod.During, 1)], outcome.Harmed.Where(one => one.Metric == "operations_done"));
        Assert.Equal(1.5, outcome.FindTypicalRun(chart: 0, line: 1, time: 1.55).Interval.From);
    }

    [Theory]
    [InlineData("sweep: { cluster.quorum.w: [1, 3], cluster.quorum.r: [1, 2] }", "cluster.quorum.w")]
    [InlineData("sweep: { cluster.nodes: [3, 4, 5, 6, 7, 8, 9] }", "cluster.nodes")]
    [InlineData("sweep: { cluster.nodes: [3, 5] }\ncharts: [load_balance]", "cluster.nodes")]
    public void Other_sweeps_show_each_metric_against_the_swept_value(string question, string axis)
    {
        var outcome = Run(question, seeds: 1);

        Assert.False(outcome.IsOverTime);
        Assert.Equal(axis, outcome.Plots[0].XLabel);
    }

    private static ExperimentOutcome Run(string question, int seeds = 4) => new(SweepResults.Run(
        ScenarioReader.Require($$"""
            dynamokv: 1
            name: question
            until: 3s
            settle: 200ms
            cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 3, sloppy: false }, timeout: 100ms, coordinator: entry_node }
            workload: { clients: auto, rate: { open: 50/s }, keys: { count: 20, placement: per_seed } }
            repeat: {{seeds}}
            {{question}}
            """),
        TestContext.Current.CancellationToken));
}
