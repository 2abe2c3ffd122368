// Tests each guarantee against recorded histories that satisfy or violate it.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class RecordedJudgeTests
{
    private const string ValidRows = "a,put,x,1,0,1,ok; b,get,x,1,2,3,ok; a,put,x,2,4,5,ok; a,get,x,2,6,7,ok; b,get,x,2,8,9,ok";

    /// <summary>In the expected sentence, an asterisk is a wildcard for any text.</summary>
    [Theory]
    [InlineData("linearizable", "a,put,x,1,0,9,ok; b,get,x,1,1,2,ok; c,get,x,,3,4,ok", "Read c-1 * no value for 'x' 1.0 ms after read b-1 * '1', * newer * (lines 3, 4).")]
    [InlineData("regular", "a,put,x,1,0,1,ok; b,get,x,,2,3,ok", "Read b-1 * no value for 'x', * put a-1 ('1') * 1.0 ms before * (lines 2, 3).")]
    [InlineData(
        "stale_reads", "a,put,x,1,0,1,ok; b,get,x,,2,3,ok; b,get,x,1,4,5,ok",
        "1 of 2 reads was stale (50%), * 0%. Read b-1 * no value for 'x', * put a-1 ('1') * 1.0 ms before * (lines 2, 3).")]
    [InlineData("read_your_writes", "a,put,x,1,0,1,ok; a,get,x,,2,3,ok", "Read a-2 * no value for 'x', * same client's put a-1 ('1') * 1.0 ms earlier (lines 2, 3).")]
    [InlineData(
        "monotonic_reads", "a,put,x,1,0,1,ok; a,put,x,2,2,3,ok; b,get,x,2,4,5,ok; b,get,x,1,7,8,ok",
        "Read b-2 * '1' for 'x', * same client's read b-1 * ('2') 2.0 ms earlier (lines 4, 5).")]
    [InlineData(
        "no_lost_acked_writes", "a,put,x,1,0,1,ok; a,put,x,2,2,3,ok; b,get,x,2,4,5,ok; b,get,x,1,7,8,ok",
        "Put a-2 ('2') on 'x' * 4.0 ms before the final read (b-2) * '1' (lines 3, 5).")]
    [InlineData(
        "no_resurrection", "a,put,x,1,0,1,ok; a,delete,x,,2,3,ok; b,get,x,1,7,8,ok",
        "Read b-1 * '1' for 'x' 4.0 ms after delete a-2 * put a-1 ('1') (lines 2, 3, 4).")]
    [InlineData(
        "set_complete", "a,add,x,1,0,1,ok; a,add,x,2,2,3,ok; b,get,x,2|1,4,5,ok; b,get,x,2,7,8,ok",
        "Add a-1 ('1') to 'x' * missing from the final read (b-2) at 7.0 ms. * 3.0 ms (lines 2, 5).")]
    public void A_violation_is_reported_with_line_numbers_from_the_file(string kind, string rows, string sentence)
    {
        var violation = RecordedHistoryHelpers.ParseRows(rows).CheckGuarantee(kind);

        Assert.Equal(VerdictOutcome.Fail, violation.Verdict.Outcome);
        Assert.Matches($"^{string.Join(".+", sentence.Split('*').Select(Regex.Escape))}$", violation.Verdict.Sentence);
        Assert.NotEmpty(violation.Verdict.Lines);
    }

    [Fact]
    public void A_valid_history_passes_every_applicable_check()
    {
        var results = new RecordedJudge().Check(RecordedHistoryHelpers.ParseRows(ValidRows));

        Assert.Equal(
            ["linearizable", "regular", "stale_reads", "read_your_writes", "monotonic_reads", "no_lost_acked_writes"],
            results.Where(one => one.Verdict.Outcome == VerdictOutcome.Pass).Select(one => one.Kind));
        Assert.Equal(
            ["monotonic_writes", "writes_follow_reads"], results.Where(one => !one.IsAnswerable).Select(one => one.Kind));
        Assert.Equal(
            VerdictOutcome.Pass, RecordedHistoryHelpers.ParseRows("a,put,x,1,0,1,ok; a,delete,x,,2,3,ok; b,get,x,,7,8,ok").CheckGuarantee("no_resurrection").Verdict.Outcome);
        Assert.Equal(
            VerdictOutcome.Pass, RecordedHistoryHelpers.ParseRows("a,add,x,1,0,1,ok; b,get,x,1,7,8,ok").CheckGuarantee("set_complete").Verdict.Outcome);
    }

    [Theory]
    [InlineData("linearizable", "a,put,x,1,0,1,ok", "no successful reads")]
    [InlineData("read_your_writes", ",put,x,1,0,1,ok; ,get,x,1,2,3,ok", "which client")]
    [InlineData("read_your_writes", ValidRows, null)]
    [InlineData("monotonic_writes", ValidRows, "causal contexts")]
    [InlineData("no_false_siblings", ValidRows, "causal contexts")]
    [InlineData("no_lost_acked_writes", "b,get,x,,0,1,ok; a,put,x,1,2,3,ok", "Read every key at the end")]
    [InlineData("no_resurrection", ValidRows, "No delete")]
    [InlineData("set_complete", ValidRows, "no operations that add")]
    public void An_inapplicable_check_returns_unknown_with_a_reason(string kind, string rows, string? reason)
    {
        var results = RecordedHistoryHelpers.ParseRows(rows).CheckGuarantee(kind);

        Assert.Equal(reason is null, results.IsAnswerable);
        Assert.Contains(reason ?? "", results.Verdict.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_that_was_never_written_is_not_reported_as_stale()
    {
        var recorded = RecordedHistoryHelpers.ParseRows("a,put,x,1,0,1,ok; a,get,x,0,2,3,ok; a,get,x,1,4,5,ok; a,get,x,0,6,7,ok");

        Assert.Equal(VerdictOutcome.Fail, recorded.CheckGuarantee("linearizable").Verdict.Outcome);
        Assert.All(
            ["read_your_writes", "monotonic_reads", "no_lost_acked_writes"], kind => Assert.NotEqual(VerdictOutcome.Fail, recorded.CheckGuarantee(kind).Verdict.Outcome));
        Assert.Matches("'0'.*--initial", recorded.Notes[1]);
    }

    /// <summary>
    /// A read could have come from either of two identical writes, so it is stale only if both were overwritten.
    /// </summary>
    [Theory]
    [InlineData("a,put,x,1,0,1,ok; a,put,x,2,2,3,ok; a,put,x,1,4,5,ok; b,get,x,1,6,7,ok", VerdictOutcome.Pass)]
    [InlineData("a,put,x,1,0,1,ok; a,put,x,1,2,3,ok; a,put,x,2,4,5,ok; b,get,x,1,6,7,ok", VerdictOutcome.Fail)]
    public void A_value_written_twice_is_stale_only_if_both_writes_were_overwritten(string rows, VerdictOutcome outcome) =>
        Assert.All(
            ["linearizable", "regular", "stale_reads", "no_lost_acked_writes"],
            kind => Assert.Equal(outcome, RecordedHistoryHelpers.ParseRows(rows).CheckGuarantee(kind).Verdict.Outcome));

    [Fact]
    public void An_exported_history_gets_the_same_verdicts_as_its_run()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: busy
            until: 2s
            cluster: { nodes: { count: 3 }, quorum: { n: 3, r: 1, w: 1 }, read_repair: off }
            network: { latency: { dist: exponential, mean: 20ms } }
            workload: { clients: 3, rate: { open: 90/s }, keys: { count: 2 }, mix: { get: 0.5, put: 0.4, delete: 0.1 } }
            assert:
              - { id: a1, kind: linearizable }
              - { id: a2, kind: regular }
              - { id: a3, kind: stale_reads, max: 0% }
              - { id: a4, kind: session, guarantee: read_your_writes }
              - { id: a5, kind: session, guarantee: monotonic_reads }
              - { id: a6, kind: session, guarantee: monotonic_writes }
              - { id: a7, kind: session, guarantee: writes_follow_reads }
              - { id: a8, kind: no_lost_acked_writes }
              - { id: a9, kind: no_resurrection }
              - { id: a10, kind: no_false_siblings }
            """);
        var outcome = ScenarioRunner.RunToEnd(file, 5);

        var results =
            new RecordedJudge().Check(
                RecordedHistoryHelpers.Parse(
                    HistoryText.ToCsv(outcome.History),
                    new RecordedHistoryOptions { AtRest = HistoryText.RestToCsv(outcome) }));

        Assert.Equal(
            outcome.Verdicts.Select(verdict => (verdict.Outcome, StripReferences(verdict.Sentence))),
            results.Select(one => (one.Verdict.Outcome, StripReferences(one.Verdict.Sentence))));
        Assert.Contains(results, one => one.Verdict.Outcome == VerdictOutcome.Fail);
        Assert.Contains(results, one => one.Verdict.Outcome == VerdictOutcome.Pass);
    }

    // Verdicts cite log events for a run but file lines for a recorded history, so remove the references.
    private static string StripReferences(string sentence) => sentence.Split(" (event")[0].Split(" (line")[0];
}
