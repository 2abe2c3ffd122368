// Tests that a client operation is counted once, regardless of the number of retries.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class AvailabilityVerdictTests
{
    [Fact]
    public void Operation_that_succeeds_on_retry_counts_as_one_success()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: restart
            until: 8s
            cluster: { hints: { fallback_after: 100ms } }
            network: { latency: 1ms }
            workload: { clients: 8, rate: { open: 100/s }, retry: { max: 2, timeout: 500ms } }
            faults: [ { id: down, at: 2s, for: 2s, crash: { node: A } } ]
            assert:
              - { id: a1, kind: availability }
              - { id: a2, kind: latency, p: 100, max: 10s }
            """), 1);
        var metrics = RunMetrics.Of(outcome.History);

        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
        Assert.Equal((0, 0), (metrics.Failed, metrics.Unknown));
        Assert.True(metrics.Attempts > metrics.Done, $"{metrics.Attempts} attempts at {metrics.Done}");
        Assert.Contains(string.Create(CultureInfo.InvariantCulture, $" {metrics.Attempts} attempts"), outcome.Verdicts[0].Sentence, StringComparison.Ordinal);
        Assert.Contains(string.Create(CultureInfo.InvariantCulture, $"of {metrics.Done} successful operations"), outcome.Verdicts[1].Sentence, StringComparison.Ordinal);
    }

    // The simulated clients keep their own counters, while the history is derived independently from the log.
    [Theory]
    [InlineData("last_read", 1)]
    [SlowData("last_read", 2)]
    [SlowData("add_to_set", 3)]
    [SlowData("add_to_set", 4)]
    public void History_operation_counts_match_the_client_counters(string modify, int seed)
    {
        var puts = modify == "add_to_set" ? "{ modify: add_to_set }" : "{ context: last_read }";
        using var runner = new ScenarioRunner(SampleScenarios.Parse($$"""
            dynamokv: 1
            name: rough
            until: 12s
            settle: 5s
            network: { latency: 5ms, client: 5ms, loss: 2% }
            workload:
              clients: 10
              rate: { open: 60/s }
              keys: { count: 10 }
              mix: { get: 0.4, put: 0.5, delete: 0.1 }
              put: {{puts}}
              retry: { max: 2, timeout: 300ms }
            faults:
              - { id: down, at: 2s, for: 2s, crash: { node: A } }
              - { id: cut, at: 5s, for: 2s, partition: { groups: [[B], [A, C, D, E]] } }
              - { id: dark, at: 8s, for: 500ms, crash: { node: all } }
            """), (ulong)seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        var (history, counted) = (runner.Evaluate().History, runner.Run.Workload);

        var report = new Availability().Measure(history);

        Assert.Equal((counted.Asked, counted.Reads + counted.Writes), (report.Total, report.Done));
        Assert.Equal(counted.Reads, new Availability { Kinds = [HistoryKind.Read] }.Measure(history).Done);
        Assert.True(report.Failed + report.Unknown > 0, "Every operation succeeded, so the faults were too mild for this test.");
    }

    [Fact]
    public void Ttl_expiry_does_not_count_as_a_client_operation()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: brief
            until: 4s
            workload: { script: [ { at: 1s, id: w1, client: ann, put: { key: k, value: milk, ttl: 1s } } ] }
            assert: [ { id: a1, kind: availability } ]
            """), 1);

        MessageAssert.ContainsInOrder(Assert.Single(outcome.Verdicts).Sentence, "1 of 1 operation ", "(100%)");
    }
}
