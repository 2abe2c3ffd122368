// Tests that an assertion with no matching operations neither passes nor fails.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class VacuousAssertionTests
{
    [Theory]
    [InlineData("stale_reads, max: 0, key: \"cart:alcie\"", "requested 'cart:alcie'", "Did you mean 'cart:alice'?")]
    [InlineData("stale_reads, max: 0, window: [3s, 4s]", "No read", "window")]
    [InlineData("linearizable, key: \"cart:alcie\"", "requested 'cart:alcie'", "Did you mean 'cart:alice'?")]
    [InlineData("linearizable, key: \"cart:alice\"", "No read of 'cart:alice'")]
    [InlineData("regular, key: \"cart:alcie\"", "requested 'cart:alcie'", "Did you mean 'cart:alice'?")]
    [InlineData("session, guarantee: read_your_writes", "No client read", "previously written")]
    [InlineData("session, guarantee: monotonic_reads", "No client read", "previously read")]
    [InlineData("session, guarantee: monotonic_writes", "No client wrote", "previously written")]
    [InlineData("session, guarantee: writes_follow_reads", "No client wrote", "previously read")]
    [InlineData("siblings, max: 1", "No read succeeded")]
    [InlineData("no_false_siblings", "No read succeeded")]
    [InlineData("no_resurrection", "No delete")]
    [InlineData("set_complete", "No add")]
    [InlineData("availability, window: [3s, 4s]", "No operations", "window")]
    [InlineData("latency, max: 1ms, window: [3s, 4s]", "window", "no latency")]
    [InlineData("eventually, state: \"D.lacks('cart:alcie')\"", "wrote to 'cart:alcie'", "Did you mean 'cart:alice'?")]
    [InlineData("eventually, state: \"D.has('cart:alcie')\"", "wrote to 'cart:alcie'", "Did you mean 'cart:alice'?")]
    public void Verdict_is_unknown_when_no_operation_matches_the_assertion(string kind, params string[] parts)
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse($$"""
            dynamokv: 1
            name: vacuous
            until: 5s
            settle: 1s
            workload: { script: [ { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk } } ] }
            assert:
              - { id: kept, kind: {{kind}} }
              - { id: broken, kind: {{kind}}, expect: fail }
            """), 1);

        Assert.All(outcome.Verdicts, verdict => Assert.Equal(VerdictOutcome.Unknown, verdict.Outcome));
        Assert.All(outcome.Verdicts, verdict => MessageAssert.ContainsInOrder(verdict.Sentence, parts));
        Assert.Null(outcome.IsAsExpected);
    }

    [Fact]
    public void Reports_script_steps_that_never_ran()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: idle
            until: 4s
            workload:
              script:
                - { at: 1s, id: w1, client: ann, via: A, put: { key: k, value: milk } }
                - { after: w1.fail, id: r1, client: ann, get: { key: k } }
                - { after: w1.fail, id: r2, client: ann, get: { key: k } }
                - { after: r2.done, id: r3, client: ann, get: { key: k } }
            """), 1);

        Assert.Equal("3 steps never ran: r1 and r2 waited for w1.fail; r3 waited for r2.done.", outcome.SkippedStepsWarning);
    }

    [Theory]
    [InlineData("[[A, B], [B, C]]", true)]
    [InlineData("[[A], [C]]", false)]
    public void Warns_when_a_node_is_in_two_partition_groups(string groups, bool isReported)
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse($$"""
            {{SampleScenarios.MinimalScenario}}
            until: 3s
            settle: 1s
            faults: [ { id: p1, at: 1s, for: 1s, partition: { groups: {{groups}} } } ]
            """), 1);

        if (isReported)
        {
            MessageAssert.ContainsInOrder(outcome.SkippedStepsWarning, "'p1'", " B in more than one group", "omit it from all groups");
        }
        else
        {
            Assert.Null(outcome.SkippedStepsWarning);
        }
    }

    [Theory]
    [InlineData("faults: [ { id: x, on: { event: hint.stored }, crash: { node: C } } ]", "'x' never started", "'until'")]
    [InlineData("by_hand: [ { at: 100s, crash: { node: C } } ]", "4s", "'by_hand'", "not performed")]
    [InlineData("workload: { clients: 1, request: { r: 5 } }", "'workload.request'", "'r'", "1 and 3", "5")]
    public void Warns_about_scenario_entries_that_had_no_effect(string line, params string[] parts) =>
        MessageAssert.ContainsInOrder(ScenarioRunner.RunToEnd(SampleScenarios.Parse($"{SampleScenarios.MinimalScenario}\nuntil: 3s\nsettle: 1s\n{line}"), 1).SkippedStepsWarning, parts);

    [Theory]
    [InlineData("background: { rate: 50/s, keys: [a, b], stop: 10s }")]
    [InlineData("workload: { clients: 5, rate: { open: 50/s } }")]
    public void Requests_during_a_full_outage_count_against_availability(string clients)
    {
        var outcome = ScenarioRunner.RunToEnd(CreateOutageScenario(clients), 1);

        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
        Assert.DoesNotContain(outcome.History.Rows, row => row.Written is { IsTombstone: true });
    }

    [Theory]
    [InlineData("background: { rate: 50/s, keys: [a, b], stop: 10s }")]
    [InlineData("workload: { clients: 5, rate: { open: 50/s } }")]
    public void Reports_how_many_client_attempts_were_not_recorded(string clients)
    {
        using var runner = new ScenarioRunner(CreateOutageScenario(clients), 1, new MemoryStoreFactory(), new RunOptions { MaxClientRecords = 200 });
        runner.Advance(runner.End.SinceStart);

        var (cut, whole) = (runner.Evaluate(), ScenarioRunner.RunToEnd(CreateOutageScenario(clients), 1));

        var missing = whole.History.Rows.Length - cut.History.Rows.Length;
        MessageAssert.ContainsInOrder(cut.StopReason, "limit of 200 ", $" {missing} later attempts");
        Assert.NotEqual(true, cut.IsAsExpected);
    }

    private static ScenarioFile CreateOutageScenario(string clients) => SampleScenarios.Parse($$"""
        {{SampleScenarios.MinimalScenario}}
        until: 10s
        settle: 1s
        {{clients}}
        faults: [ { id: x, at: 3s, for: 5s, crash: { node: all } } ]
        assert: [ { id: a1, kind: availability, min: 60%, expect: fail }, { id: a2, kind: availability, min: 40% }, { id: a3, kind: no_lost_acked_writes } ]
        """);
}
