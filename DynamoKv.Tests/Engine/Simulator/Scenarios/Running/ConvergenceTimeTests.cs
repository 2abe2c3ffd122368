using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

/// <summary>Tests that convergence is timed by the event that completes it, not by a periodic sample.</summary>
public sealed class ConvergenceTimeTests
{
    private const string Converged = "assert: [ { id: c, kind: converged, within: 3s } ]";

    [Theory]
    [InlineData(1_013)]
    [InlineData(1_987)]
    public void Metric_and_assertions_report_the_time_of_the_repairing_event(int faultMilliseconds)
    {
        var file = CreateScenario(faultMilliseconds, """
            assert:
              - { id: c, kind: converged, within: 3s }
              - { id: e, kind: eventually, state: "C.has('k')", within: 3s }
            """);
        using var runner = ScenarioRunner.CreateMeasured(file, 1);

        var metrics = SweepCellRunner.Run(runner, null, TestContext.Current.CancellationToken).Metrics.Figures;

        var repair = runner.Run.Log
            .Single(entry => entry.What is TraceEvent.VersionsStored && entry.Node?.Value == "C");
        var expected = (repair.At.SinceStart - TimeSpan.FromMilliseconds(500 + faultMilliseconds)).TotalSeconds;
        Assert.InRange(expected, 0.001, 1);
        Assert.All(
            [MetricCatalog.ConvergenceTime.Name, "assert_c_s", "assert_e_s"], name => Assert.Equal(expected, metrics[name]));
    }

    [Fact]
    public void Metric_does_not_depend_on_the_assertions_or_on_later_writes()
    {
        const string LaterWrite = ", { at: 3s, id: w2, client: ann, via: A, put: { key: other, value: tea } }";

        var expected = Measure(CreateScenario(1_013, Converged));

        Assert.Equal(expected, Measure(CreateScenario(1_013, "")));
        Assert.Equal(expected, Measure(CreateScenario(1_013, Converged, LaterWrite)));
    }

    [Fact]
    public void Measuring_does_not_change_the_log()
    {
        var file = CreateScenario(1_013, "");
        using var runner = ScenarioRunner.CreateMeasured(file, 1);

        var outcome = SweepCellRunner.Run(runner, null, TestContext.Current.CancellationToken).Outcome;

        Assert.Equal(ScenarioRunner.RunToEnd(file, 1).Hash, outcome.Hash);
    }

    private static double Measure(ScenarioFile file) =>
        SweepCellRunner.Run(file, 1, TestContext.Current.CancellationToken).Figures[MetricCatalog.ConvergenceTime.Name];

    private static ScenarioFile CreateScenario(int faultMilliseconds, string assertions, string laterSteps = "") =>
        SampleScenarios.Parse($$"""
            dynamokv: 1
            name: repair
            until: 4s
            settle: 3s
            cluster:
              nodes: [A, B, C]
              quorum: { n: 3, r: 1, w: 1, sloppy: false }
              hints: off
              read_repair: off
              anti_entropy: { every: 300ms }
            workload:
              script: [ { at: 700ms, id: w1, client: ann, via: A, put: { key: k, value: milk } }{{laterSteps}} ]
            faults: [ { id: down, at: 500ms, for: {{faultMilliseconds}}ms, crash: { node: C } } ]
            {{assertions}}
            """);
}
