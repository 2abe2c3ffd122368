// Tests running a scenario and evaluating its assertions.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class ScenarioRunnerTests
{
    [Fact]
    public void Runner_returns_a_verdict_for_every_assertion()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario), 7);

        Assert.Null(outcome.StopReason);
        Assert.Equal(12, outcome.Verdicts.Length);
        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
    }

    [Fact]
    public void Partial_history_is_evaluated_when_the_run_reaches_the_event_limit()
    {
        using var runner = new ScenarioRunner(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario), 7, new MemoryStoreFactory(), new RunOptions { MaxLogEntries = 4_000 });
        runner.Advance(runner.End.SinceStart);
        var outcome = runner.Evaluate();

        Assert.True(runner.IsFinished);
        Assert.Contains("limit of 4,000 events", outcome.StopReason, StringComparison.Ordinal);
        Assert.True(outcome.History.Rows.Length > 50, $"{outcome.History.Rows.Length} rows.");
        Assert.Equal(12, outcome.Verdicts.Length);
        Assert.NotEqual(true, outcome.IsAsExpected);
    }

    [Slow]
    [Fact]
    public void Evaluation_uses_a_snapshot_even_if_the_run_continues()
    {
        using var runner = new ScenarioRunner(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario), 7, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart / 2);
        var (now, later) = (runner.Evaluate(), runner.BeginEvaluation());

        runner.Advance(runner.End.SinceStart);
        var then = later.RunToEnd();

        Assert.Equal((now.Hash, now.Lines, now.Ran), (then.Hash, then.Lines, then.Ran));
        Assert.Equal(now.Verdicts.Select(verdict => verdict.ToString()), then.Verdicts.Select(verdict => verdict.ToString()));
        Assert.Equal(now.History.Rows.Length, then.History.Rows.Length);
    }

    [Slow]
    [Fact]
    public void Incremental_evaluation_matches_a_full_evaluation()
    {
        using var runner = new ScenarioRunner(SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario), 7, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        var judging = runner.BeginEvaluation();
        List<double> progressValues = [judging.Progress];

        while (judging.Step())
        {
            Assert.Null(judging.Outcome);
            progressValues.Add(judging.Progress);
        }

        Assert.Equal((0, 1), (progressValues[0], judging.Progress));
        Assert.True(progressValues.Count > runner.File.Assertions.Length, $"{progressValues.Count} steps.");
        Assert.Equal(progressValues.Order(), progressValues);
        Assert.Equal(runner.Evaluate().Verdicts.Select(verdict => verdict.ToString()), judging.Outcome!.Verdicts.Select(verdict => verdict.ToString()));
        Assert.False(judging.Step());
    }

    [Theory]
    [InlineData("converged, within: 20s", true)]
    [InlineData("converged, within: 100ms", false)]
    public void Convergence_time_is_measured_from_when_the_last_fault_heals(string kind, bool shouldPass)
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse($$"""
            dynamokv: 1
            name: calm-early
            until: 60s
            cluster: { hints: off, read_repair: off, anti_entropy: { every: 2s } }
            workload: { clients: 2, stop: 5s, rate: { open: 30/s }, mix: { put: 1 } }
            faults: [ { id: cut, at: 1s, for: 6s, partition: { groups: [[C], [A, B, D, E]] } } ]
            assert: [ { id: a1, kind: {{kind}}, after: all_faults_healed } ]
            """), 1);

        var verdict = Assert.Single(outcome.Verdicts);
        Assert.Equal(shouldPass, verdict.Outcome == VerdictOutcome.Pass);
        var converged = Regex.Match(verdict.Sentence, @"identical\D+([0-9.]+) ms after the last fault");
        Assert.True(converged.Success, verdict.Sentence);
        var took = double.Parse(converged.Groups[1].Value, CultureInfo.InvariantCulture);
        // Measuring from the end of the scenario, 53 s later, would give a convergence time of zero.
        Assert.True(took > 0, verdict.Sentence);
    }

    [Fact]
    public void Fault_that_outlasts_the_scenario_is_healed_when_the_scenario_ends()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: lasting
            until: 3s
            settle: 5s
            workload: { script: [ { at: 1s, id: w1, client: ann, put: { key: k, value: milk } } ] }
            faults: [ { id: p1, at: 2s, for: 30s, pause: { node: A } } ]
            assert: [ { id: a1, kind: converged } ]
            """), 1);

        Assert.Equal(VerdictOutcome.Pass, Assert.Single(outcome.Verdicts).Outcome);
    }
}
