// Tests which operations of a recorded history are ordered, and how repeated values are matched with writes.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Checking.Histories.Registers;
using static DynamoKv.Tests.Checking.Histories.Recorded.RecordedHistoryHelpers;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class RecordedOrderTests
{
    private static readonly string[] RegisterChecks = ["linearizable", "regular", "stale_reads"];

    [Theory]
    [InlineData("ns", "a,put,x,1,7001,7002,ok\nb,get,x,,7003,7004,ok")]
    [InlineData("ns", "b,get,x,,1767225600000000003,1767225600000000004,ok\n"
        + "a,put,x,1,1767225600000000001,1767225600000000002,ok")]
    [InlineData("s", "a,put,x,1,0.000000001,0.000000002,ok\nb,get,x,,0.000000003,0.000000004,ok")]
    public void Operations_within_one_microsecond_are_ordered(string unit, string rows)
    {
        var recorded = Parse(CsvHeader + rows, new RecordedHistoryOptions { Unit = unit });

        Assert.All(RegisterChecks, kind => Assert.Contains(
            "acknowledged less than 0.001 ms before the read", recorded.CheckGuarantee(kind).Verdict.Sentence,
            StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("a,put,x,1,5,5,ok; a,get,x,,5,5,ok", VerdictOutcome.Fail)]
    [InlineData("a,put,x,1,0,5,ok; a,get,x,,5,9,ok", VerdictOutcome.Fail)]
    [InlineData("a,get,x,,5,9,ok; a,put,x,1,0,5,ok", VerdictOutcome.Fail)]
    [InlineData("a,put,x,1,5,5,ok; a,get,y,,5,5,ok; a,put,x,2,5,5,fail; a,get,x,,5,5,ok", VerdictOutcome.Fail)]
    [InlineData("a,get,x,,5,5,ok; a,put,x,1,5,5,ok", VerdictOutcome.Pass)]
    [InlineData("a,put,x,1,5,5,unknown; a,get,x,,5,5,ok", VerdictOutcome.Pass)]
    [InlineData("a,put,x,1,5,5,ok; b,get,x,,5,5,ok", VerdictOutcome.Pass)]
    [InlineData(",put,x,1,5,5,ok; ,get,x,,5,5,ok", VerdictOutcome.Pass)]
    [InlineData("a,put,x,1,0,5,ok; a,get,x,1,5,9,ok; b,get,x,,0,5,ok; b,get,x,,5,9,ok", VerdictOutcome.Pass)]
    public void Equal_times_are_ordered_only_within_one_client(string rows, VerdictOutcome outcome) =>
        Assert.All(RegisterChecks, kind => Assert.Equal(outcome, ParseRows(rows).CheckGuarantee(kind).Verdict.Outcome));

    [Theory]
    [InlineData("a,put,x,1,0,5,ok; a,get,y,,2,7,ok; a,get,x,,5,9,ok", "overlapping operations (lines 2, 3)")]
    [InlineData("a,get,x,1,9,9,ok; a,get,x,1,5,5,ok; a,put,x,1,5,5,ok", "not in time order (lines 2, 3)")]
    public void Reports_equal_times_that_it_cannot_order(string rows, string note)
    {
        var recorded = ParseRows(rows);

        Assert.Equal(VerdictOutcome.Pass, recorded.CheckGuarantee("linearizable").Verdict.Outcome);
        Assert.Contains(recorded.Notes, text => text.Contains(note, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(5, "\n")]
    [InlineData(5, " ")]
    [InlineData(4, "\n")]
    public void Jepsen_entries_are_ordered_even_if_their_times_are_not(int readTime, string separator)
    {
        var recorded = Parse(string.Join(
            separator,
            "{:process 0 :type :invoke :f :write :value 1 :time 5}",
            "{:process 0 :type :ok :f :write :value 1 :time 5}",
            $"{{:process 1 :type :invoke :f :read :value nil :time {readTime}}}",
            "{:process 1 :type :ok :f :read :value nil :time 5}"));

        Assert.Equal(VerdictOutcome.Fail, recorded.CheckGuarantee("linearizable").Verdict.Outcome);
    }

    [Fact]
    public void Ordering_equal_times_does_not_change_the_reported_times()
    {
        var recorded = ParseRows("a,put,x,1,0,0,ok; a,put,x,2,0,0,ok; a,get,x,1,0,0,ok; b,get,x,1,3,3,ok");

        Assert.Equal([0L, 0L, 0L, 3_000L], recorded.History.Rows.Select(row => row.Returned!.Value.Microseconds));
        Assert.Matches(
            "less than one clock tick earlier", recorded.CheckGuarantee("read_your_writes").Verdict.Sentence);
        Assert.Matches(@" 3\.0 ms before", recorded.CheckGuarantee("no_lost_acked_writes").Verdict.Sentence);
    }

    [Fact]
    public void The_search_takes_a_few_steps_per_operation_if_the_clock_never_ticks()
    {
        var rows = Enumerable.Range(1, 2_000).Select(value => $"a,put,x,{value},0,0,ok; a,get,x,{value},0,0,ok; ");
        var recorded = ParseRows(string.Concat(rows) + "a,get,x,1,0,0,ok");

        var result = Assert.Single(new RecordedJudge { Only = ["linearizable"], MaxSteps = 20_000 }.Check(recorded));

        Assert.Equal((VerdictOutcome.Fail, 1), (result.Verdict.Outcome, result.Verdict.ViolationCount));
    }

    [Theory]
    [InlineData("b,put,x,1,3,4,ok", VerdictOutcome.Pass)]
    [InlineData("b,put,x,1,7,8,ok", VerdictOutcome.Pass)]
    [InlineData("b,put,x,1,0,1,unknown", VerdictOutcome.Pass)]
    [InlineData("b,put,x,1,0,1,ok", VerdictOutcome.Fail)]
    [InlineData("b,put,x,1,7,8,fail", VerdictOutcome.Fail)]
    [InlineData("b,put,x,1,12,13,ok", VerdictOutcome.Fail)]
    public void A_value_is_resurrected_only_if_no_other_write_explains_it(string otherWrite, VerdictOutcome outcome)
    {
        var recorded = ParseRows($"a,put,x,1,0,1,ok; a,delete,x,,2,6,ok; a,get,x,1,10,11,ok; {otherWrite}");

        Assert.Equal(outcome, recorded.CheckGuarantee("no_resurrection").Verdict.Outcome);
    }

    [Fact]
    public void A_write_is_not_lost_if_an_earlier_value_was_written_again()
    {
        var recorded = ParseRows("a,put,x,1,0,0,ok; a,put,x,2,0,0,ok; a,put,x,1,0,0,ok; a,get,x,1,0,0,ok");

        Assert.Equal(VerdictOutcome.Pass, new LostWrites().Check(recorded.History).Outcome);
    }

    [Fact]
    public void A_compare_and_set_to_nil_removes_the_value()
    {
        var recorded = Parse("""
            {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
            {:process 0 :type :invoke :f :cas :value [1 nil]} {:process 0 :type :ok :f :cas :value [1 nil]}
            {:process 0 :type :invoke :f :read :value nil} {:process 0 :type :ok :f :read :value nil}
            """);

        Assert.DoesNotContain(new RecordedJudge().Check(recorded), one => one.Verdict.Outcome == VerdictOutcome.Fail);
    }

    [Fact]
    public void The_zone_check_does_not_pass_a_read_from_an_impossible_compare_and_set()
    {
        var recorded = Parse("call,value,expected,start,end,outcome\ncas,1,2,0,1,unknown\nread,1,,2,3,ok");

        Assert.Equal(VerdictOutcome.Unknown, new ZonedRegister().Check(recorded.History).Outcome);
    }

    [Fact]
    public void An_element_of_a_deleted_set_is_not_reported_as_lost()
    {
        var result = ParseRows("a,add,x,1,0,1,ok; a,delete,x,,2,3,ok; a,get,x,,4,5,ok").CheckGuarantee("set_complete");

        Assert.Equal((VerdictOutcome.Unknown, true), (result.Verdict.Outcome, result.IsAnswerable));
        Assert.Contains("delete a-2 (line 3)", result.Verdict.Sentence, StringComparison.Ordinal);
    }
}
