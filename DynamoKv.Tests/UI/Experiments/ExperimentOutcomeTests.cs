using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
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
