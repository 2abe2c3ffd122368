// Tests how the entries and values of a Jepsen history are interpreted.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using static DynamoKv.Tests.Checking.Histories.Recorded.RecordedHistoryHelpers;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class JepsenHistoryTests
{
    [Theory]
    [InlineData("[", "] [", "]")]
    [InlineData("(", ")\n", "")]
    [InlineData("", "#my/history [", "]")]
    public void Reads_the_entries_of_every_top_level_collection(string before, string between, string after)
    {
        var recorded = Parse(before + Edn("write 1; write 2") + between + Edn("read nil > 1") + after);

        Assert.Equal(3, recorded.History.Rows.Length);
        Assert.Equal(VerdictOutcome.Fail, CheckLinearizable(recorded));
    }

    [Fact]
    public void A_process_named_by_a_keyword_is_a_client()
    {
        var recorded = Parse(Edn("add 7") + Edn("read nil > #{}", process: ":final"));

        Assert.Equal("final", recorded.History.Rows[1].Process);
        Assert.Equal(VerdictOutcome.Fail, recorded.CheckGuarantee("set_complete").Verdict.Outcome);
    }

    [Theory]
    [InlineData("{:a 1, :b #{2 3}}", "{ :b #{3,2}  :a 1 }", true)]
    [InlineData("[1 2 3]", "(1, 2, 3)", true)]
    [InlineData("12", "+12N", true)]
    [InlineData("1.50", "15e-1", true)]
    [InlineData("0.001", "1.0E-3", true)]
    [InlineData("\"A\"", "\"\\u0041\"", true)]
    [InlineData("[1 2 3]", "[3 2 1]", false)]
    [InlineData("{:a 1, :b 2}", "{:a 2, :b 1}", false)]
    [InlineData("[\"a b\" c d]", "[a \"b c\" d]", false)]
    [InlineData("[#{1}]", "[[1]]", false)]
    [InlineData("3", "\"3\"", false)]
    [InlineData("3", "3.0", false)]
    [InlineData("#a 3", "#b 3", false)]
    [InlineData("0.10000000000000000000000000000001", "0.1", false)]
    public void Values_are_compared_as_values(string written, string read, bool areEqual) => Assert.Equal(
        areEqual ? VerdictOutcome.Pass : VerdictOutcome.Fail,
        CheckLinearizable(Parse(Edn($"write {written}; read nil > {read}"))));

    [Theory]
    [InlineData("{:b 2, :a 1}", "{:a 1 :b 2}")]
    [InlineData("\"0\"", "0")]
    [InlineData("\"[1,2]\"", "[1,2]")]
    public void The_initial_value_is_compared_as_a_value(string read, string initial) => Assert.Equal(
        VerdictOutcome.Pass,
        CheckLinearizable(Parse(Edn($"read nil > {read}"), new RecordedHistoryOptions { Initial = initial })));

    [Theory]
    [InlineData("write nil > 4", "Write '4'")]
    [InlineData("write 3 > 4", "Write '4'")]
    [InlineData("write 3 > nil", "Write '3'")]
    [InlineData("write 3 > :ok", "Write '3'")]
    [InlineData("write [k [nil 4]] > [k [2 4]]", "Write '[2 4]'")]
    [InlineData("cas [1 nil] > [1 4]", "Write '4'")]
    [InlineData("add nil > 4", "Add '4'")]
    [InlineData("write nil", "Delete a tombstone")]
    public void The_completion_determines_the_written_value(string operation, string expected)
    {
        var row = Assert.Single(Parse(Edn(operation)).History.Rows);

        Assert.Equal(expected, $"{row.Kind} {row.Written}");
    }

    [Theory]
    [InlineData("read [[:r 1 nil] [:r 2 nil]]", "transaction")]
    [InlineData("write [[:append 1 5]]", "transaction")]
    [InlineData("write [k [[:w 1 5] [:r 2 nil]]]", "transaction")]
    [InlineData("write 1; write 2; read nil > [1 2]", "a list or a queue")]
    [InlineData("write [1]; write [2]; read nil > [1 2]", "a list or a queue")]
    [InlineData("read nil > {0 50, 1 50}", "bank")]
    [InlineData("write {:from 0, :to 1, :amount 5}; read nil > {0 45, 1 55}", "bank")]
    [InlineData("write {:x 1}; write {:y 2}; read nil > {:x 1, :y 2}", "multi-key")]
    [InlineData("add 1; add 1; get nil > 2", "a counter or a queue")]
    [InlineData("add 1; read nil > {:n1 1}", "a counter or a queue")]
    [InlineData("add 1; delete 1", "a set can only grow")]
    [InlineData("enqueue 1", "Unsupported function ':enqueue'")]
    public void Refuses_other_workloads_however_they_are_labeled(string operations, string cause)
    {
        var error = Assert.Throws<RecordedHistoryException>(() => Parse(Edn(operations)));

        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
        Assert.Contains("Only registers and sets", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_set_that_was_never_added_to_may_be_empty()
    {
        var recorded = Parse(Edn("add [a 1]; read [a nil] > [a #{1}]; read [b nil] > [b #{}]"));

        Assert.DoesNotContain(new RecordedJudge().Check(recorded), one => one.Verdict.Outcome == VerdictOutcome.Fail);
    }

    [Theory]
    [InlineData("5", "5", "5", "5")]
    [InlineData("9000", "8000", "2000", "-1000")]
    [InlineData("nil", "9000000", "nil", "1")]
    [InlineData("-7e28", "7e28", "1e20", "0")]
    public void The_order_of_entries_overrides_their_times(string first, string second, string third, string fourth)
    {
        var recorded = Parse($$"""
            {:process 0, :type :invoke, :f :write, :value 1, :time {{first}}}
            {:process 0, :type :ok, :f :write, :value 1, :time {{second}}}
            {:process 1, :type :invoke, :f :read, :value nil, :time {{third}}}
            {:process 1, :type :ok, :f :read, :value nil, :time {{fourth}}}
            """);

        Assert.Equal(VerdictOutcome.Fail, CheckLinearizable(recorded));
    }

    [Theory]
    [InlineData("# exported today\n")]
    [InlineData("#exported\n")]
    [InlineData("[Run 5] results\n")]
    [InlineData("(draft)\n")]
    [InlineData(";;;;\n")]
    public void A_csv_comment_or_title_is_not_mistaken_for_jepsen(string firstLine) =>
        Assert.Null(JepsenSyntax.Detect($"{firstLine}{CsvHeader}a,put,x,:invoke,0,1,ok\n"));

    [Fact]
    public void Rejects_json_that_is_nested_too_deeply()
    {
        var error = Assert.Throws<RecordedHistoryException>(() => Parse("{\"value\": " + new string('[', 100_000)));

        Assert.Contains("nested more than", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_reading_report_lists_what_was_interpreted_and_ignored()
    {
        var recorded = Parse("""
            {"process": 0, "type": "invoke", "f": "write", "value": ["k", null], "time": 9, "node": "n1"}
            {"process": "nemesis", "type": "info", "f": "kill"}
            {"process": 0, "type": "ok", "f": "write", "value": ["k", 4], "time": 8}
            {"process": 1, "type": "invoke", "f": "read", "value": ["k", null], "time": 10}
            """);

        Assert.Equal(
            [
                "Fields: client from process, call from f, outcome from type, value from value, "
                    + "key from the first item of each [key value] pair.",
                "Times: from time, in nanoseconds. The order of the entries determines the order of operations.",
                "Value taken from the completion instead of the invocation: 1 write (first on line 3).",
                "Outcome unknown: 1 invocation without a completion (first on line 4).",
                "Kept in file order: 1 entry whose time goes backward (first on line 3).",
                "Ignored: 1 entry of the nemesis (first on line 2).",
                "Ignored fields: node.",
            ],
            recorded.ReadingReport);
    }

    [Fact]
    public void A_text_log_reports_the_lines_without_an_operation()
    {
        var recorded = Parse("""
            INFO  jepsen.core - Worker 0 starting
            INFO  jepsen.util - 0   :invoke :write  1
            INFO  jepsen.util - 0   :info   :write  :timed-out
            INFO  jepsen.core - {:valid? true,
             :type :ok :f :read}
            """);

        Assert.Equal(["p0-1 Write register '1' 0-1 Info"], recorded.History.Rows.Select(FormatRow));
        Assert.Contains("Ignored: 3 lines without an operation (first on line 1).", recorded.ReadingReport);
    }

    private static VerdictOutcome CheckLinearizable(RecordedHistory recorded) =>
        recorded.CheckGuarantee("linearizable").Verdict.Outcome;

    // Expands successful operations such as "write 1; read nil > 1". The value of the completion follows the ">".
    private static string Edn(string operations, string process = "0") => string.Concat(
        from operation in operations.Split("; ")
        let parts = operation.Split(' ', 2)
        let values = parts[1].Split(" > ")
        select $"{{:process {process}, :type :invoke, :f :{parts[0]}, :value {values[0]}}}\n"
            + $"{{:process {process}, :type :ok, :f :{parts[0]}, :value {values[^1]}}}\n");
}
