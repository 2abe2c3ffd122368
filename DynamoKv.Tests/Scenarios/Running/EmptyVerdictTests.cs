// A promise about nothing is neither kept nor broken.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class EmptyVerdictTests
{
    [Theory]
    [InlineData("stale_reads, max: 0, key: \"cart:alcie\"", "Nobody asked for 'cart:alcie': did you mean 'cart:alice'?")]
    [InlineData("stale_reads, max: 0, window: [3s, 4s]", "No read in that window was answered.")]
    [InlineData("linearizable, key: \"cart:alcie\"", "Nobody asked for 'cart:alcie': did you mean 'cart:alice'?")]
    [InlineData("linearizable, key: \"cart:alice\"", "No read of 'cart:alice' was answered.")]
    [InlineData("regular, key: \"cart:alcie\"", "Nobody asked for 'cart:alcie': did you mean 'cart:alice'?")]
    [InlineData("session, guarantee: read_your_writes", "No client has read a key that it had written before.")]
    [InlineData("session, guarantee: monotonic_reads", "No client has read a key that it had read before.")]
    [InlineData("session, guarantee: monotonic_writes", "No client has written a key that it had written before.")]
    [InlineData("session, guarantee: writes_follow_reads", "No client has written a key that it had read before.")]
    [InlineData("siblings, max: 1", "Nobody read anything.")]
    [InlineData("no_false_siblings", "No read was answered.")]
    [InlineData("no_resurrection", "No delete was acknowledged.")]
    [InlineData("set_complete", "No add was acknowledged.")]
    [InlineData("availability, window: [3s, 4s]", "Nothing was asked in that window.")]
    [InlineData("latency, max: 1ms, window: [3s, 4s]", "Nothing was done in that window: nobody waited for an answer.")]
    [InlineData("eventually, state: \"D.lacks('cart:alcie')\"", "Nobody wrote 'cart:alcie': did you mean 'cart:alice'?")]
    [InlineData("eventually, state: \"D.has('cart:alcie')\"", "Nobody wrote 'cart:alcie': did you mean 'cart:alice'?")]
    public void What_nothing_in_the_run_speaks_of_is_unknown_whatever_is_expected(string kind, string sentence)
    {
        var outcome = ScenarioRunner.RunToEnd(Texts.Read($$"""
            dynamokv: 1
            name: vacuous
            until: 5s
            settle: 1s
            workload: { script: [ { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk } } ] }
            assert:
              - { id: kept, kind: {{kind}} }
              - { id: broken, kind: {{kind}}, expect: fail }
            """), 1);

        Assert.All(outcome.Verdicts, verdict => Assert.Equal((VerdictOutcome.Unknown, sentence), (verdict.Outcome, verdict.Sentence)));
        Assert.Null(outcome.IsAsExpected);
    }

    [Fact]
    public void Steps_that_never_ran_are_told_with_what_they_waited_for()
    {
        var outcome = ScenarioRunner.RunToEnd(Texts.Read("""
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

        Assert.Equal("3 steps never ran: r1 and r2 waited for w1.fail; r3 waited for r2.done.", outcome.IdleSteps);
    }

    [Theory]
    [InlineData("[[A, B], [B, C]]", "'p1' has B in two groups, and only the first counted: leave a node out of all groups if it is to reach both sides.")]
    [InlineData("[[A], [C]]", null)]
    public void A_node_in_two_groups_of_a_partition_is_told_with_how_to_write_a_bridge(string groups, string? sentence)
    {
        var outcome = ScenarioRunner.RunToEnd(Texts.Read($$"""
            {{Texts.Smallest}}
            until: 3s
            settle: 1s
            faults: [ { id: p1, at: 1s, for: 1s, partition: { groups: {{groups}} } } ]
            """), 1);

        Assert.Equal(sentence, outcome.IdleSteps);
    }

    [Theory]
    [InlineData("faults: [ { id: x, on: { event: hint.stored }, crash: { node: C } } ]", "'x' never began: the event or the time for that did not come before 'until'.")]
    [InlineData("by_hand: [ { at: 100s, crash: { node: C } } ]", "What 'by_hand' has after 4s was not done: the run ended then.")]
    [InlineData("workload: { clients: 1, request: { r: 5 } }", "Nodes refuse 'workload.request': r is 5: use 1 to 3.")]
    public void What_a_file_asks_for_in_vain_is_told(string line, string sentence) =>
        Assert.Equal(sentence, ScenarioRunner.RunToEnd(Texts.Read($"{Texts.Smallest}\nuntil: 3s\nsettle: 1s\n{line}"), 1).IdleSteps);

    [Theory]
    [InlineData("background: { rate: 50/s, keys: [a, b], stop: 10s }")]
    [InlineData("workload: { clients: 5, rate: { open: 50/s } }")]
    public void What_is_wanted_while_all_nodes_are_down_is_not_done(string clients)
    {
        var outcome = ScenarioRunner.RunToEnd(Outage(clients), 1);

        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
        Assert.DoesNotContain(outcome.History.Rows, row => row.Written is { IsTombstone: true });
    }

    [Theory]
    [InlineData("background: { rate: 50/s, keys: [a, b], stop: 10s }")]
    [InlineData("workload: { clients: 5, rate: { open: 50/s } }")]
    public void A_run_says_how_many_of_those_it_had_no_room_for(string clients)
    {
        using var runner = new ScenarioRunner(Outage(clients), 1, new MemoryStoreFactory(), new RunOptions { MaxClientRecords = 200 });
        runner.Advance(runner.End.SinceStart);

        var (cut, whole) = (runner.Judge(), ScenarioRunner.RunToEnd(Outage(clients), 1));

        var missing = whole.History.Rows.Length - cut.History.Rows.Length;
        Assert.Contains($"limit of 200, and no figure counts the {missing} later attempts", cut.StoppedBecause, StringComparison.Ordinal);
        Assert.NotEqual(true, cut.IsAsExpected);
    }

    private static ScenarioFile Outage(string clients) => Texts.Read($$"""
        {{Texts.Smallest}}
        until: 10s
        settle: 1s
        {{clients}}
        faults: [ { id: x, at: 3s, for: 5s, crash: { node: all } } ]
        assert: [ { id: a1, kind: availability, min: 60%, expect: fail }, { id: a2, kind: availability, min: 40% }, { id: a3, kind: no_lost_acked_writes } ]
        """);
}
