using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the sentence and the charts that the experiment page derives from results.</summary>
public sealed class ExperimentOutcomeTests
{
    private const string Crash = "faults: [ { id: out, at: 1s, for: 1s, crash: { node: C } } ]\n";

    [Fact]
    public void One_setting_gives_lines_over_time()
    {
        var outcome = Run(Crash + "sweep: { cluster.quorum.w: [1, 3] }");

        Assert.True(outcome.IsOverTime);
        Assert.All(outcome.Plots, plot => Assert.Equal(["W = 1", "W = 3"], plot.Lines.Select(line => line.Name)));
        Assert.Equal(1.5, outcome.FindTypicalRun(chart: 0, line: 1, time: 1.55).Interval.From);
    }

    [Theory]
    [InlineData("sweep: { cluster.quorum.w: [1, 3], cluster.nodes: [3, 4] }", "cluster.quorum.w")]
    [SlowData("sweep: { cluster.nodes: [3, 4, 5, 6, 7, 8, 9] }", "cluster.nodes")]
    [SlowData("sweep: { cluster.nodes: [3, 5] }\ncharts: [load_balance]", "cluster.nodes")]
    public void Other_sweeps_show_each_metric_against_the_swept_value(string question, string axis)
    {
        var outcome = Run(question, seeds: 1);

        Assert.False(outcome.IsOverTime);
        Assert.Equal(axis, outcome.Plots[0].XLabel);
    }

    [Theory]
    [InlineData(Crash, "operations_done")]
    [SlowData("faults: [ { id: slow, at: 1s, for: 1s, link: { delay: 20ms } } ]", "put_p99_ms")]
    [SlowData(Crash + "charts: [stale_reads]", "stale_reads")]
    public void The_first_chart_shows_the_worst_harm_unless_the_file_chooses(string question, string metric) =>
        Assert.Equal(metric, Run(question, seeds: 6).Metrics[0].Word);

    [Fact]
    public void A_rate_of_zero_has_no_band() => Assert.Equal(
        0, Run("charts: [stale_reads]").Plots[0].Lines[0].Spreads.Max(band => band.High));

    [Fact]
    public void A_grid_of_quorums_draws_the_selected_rows_and_ignores_those_that_do_not_exist()
    {
        var results = Run("sweep: { cluster.quorum.r: [1, 2], cluster.quorum.w: [1, 3] }", seeds: 1).Results;

        var outcome = new ExperimentOutcome(results, DrawnRowChoice.Parse("4-x-2-99-0-2"));

        Assert.Equal(["R = 2, W = 3", "R = 1, W = 3"], outcome.Plots[0].Lines.Select(line => line.Name));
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
