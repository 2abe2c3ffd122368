// Tests parsing histories that were recorded by other systems or written by hand.
using CsCheck;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class RecordedHistoryTests
{
    /// <summary>The invalid histories from refused.txt, each with its expected error.</summary>
    public static TheoryData<string, string> InvalidHistories { get; } = LoadInvalidHistories();

    [Fact]
    public void Csv_columns_are_mapped_by_name()
    {
        var columns = ImmutableDictionary<string, string>.Empty.Add("call", "what").Add("start", "begun").Add("end", "over").Add("client", "who");
        var recorded = RecordedHistoryHelpers.Parse(
            "who;what;key;value;begun;over\nann;PUT;\"a;b\";\"say \"\"hi\"\"\";7.5;8\n\nbob;get;a;;8;9\nbob;delete;a;;10;\n",
            new RecordedHistoryOptions { Columns = columns, Unit = "s" });

        Assert.Equal(
            ["ann-1 Write a;b 'say \"hi\"' 0-500 Ok", "bob-1 Read a  500-1500 Ok", "bob-2 Delete a a tombstone 2500- Info"],
            recorded.History.Rows.Select(RecordedHistoryHelpers.FormatRow));
        Assert.Equal([2L, 4L, 5L], recorded.History.Rows.Select(row => row.BeginLine));
    }

    [Fact]
    public void Rejects_the_unit_option_for_a_format_that_defines_its_own_unit()
    {
        const string Edn = "{:process 0, :type :invoke, :f :read, :value nil}";

        var error = Assert.Throws<RecordedHistoryException>(() => RecordedHistoryHelpers.Parse(Edn, new RecordedHistoryOptions { Unit = "ns" }));

        Assert.Contains("--unit does not apply", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Parses_dates_as_operation_times()
    {
        var recorded =
            RecordedHistoryHelpers.ParseRows(
                "a,put,x,1,2026-02-28T23:59:59.999Z,2026-03-01T00:00:00.004Z,ok; a,get,x,1,2026-03-01T01:00:00.010+01:00,2026-02-28 23:30:00.020999999-00:30,ok");

        Assert.Equal(
            ["a-1 Write x '1' 0-5 Ok", "a-2 Read x '1' 11-21 Ok"], recorded.History.Rows.Select(RecordedHistoryHelpers.FormatRow));
    }

    [Fact]
    public void Parses_jepsen_operations_and_skips_nemesis_entries()
    {
        var recorded = RecordedHistoryHelpers.Parse("""
            ; a comment
            [{:process 0, :type :invoke, :f :write, :value [x 1], :time 5000000, :index 0}
             {:process :nemesis, :type :info, :f :partition, :value {:a #{"b"}}, :time 5000000}
             #jepsen.history.Op{:process 1, :type :invoke, :f :read, :value [x nil], :time 6000000}
             {:process 0, :type :info, :f :write, :value [x 1], :time 7000000, :error #error {:via [{:message "a } \"b\""}]}}
             {:process 1, :type :ok, :f :read, :value [x 1] :time 8000000} #_{:not "read"}
             {:process 1, :type :invoke, :f :cas, :value [x [1 2]], :time 9000000}]
            """);

        Assert.Equal(
            ["p0-1 Write x '1' 0-2 Info", "p1-1 Read x '1' 1-3 Ok", "p1-2 Write x '2' 4- Info"], recorded.History.Rows.Select(RecordedHistoryHelpers.FormatRow));
        Assert.Equal([(2L, 5L), (4L, 6L), (7L, 0L)], recorded.History.Rows.Select(row => (row.BeginLine, row.EndLine)));
        Assert.Equal("1", recorded.History.Rows[2].Compared?.Text);
    }

    [Fact]
    public void Parses_a_maelstrom_set_into_its_elements()
    {
        var recorded = RecordedHistoryHelpers.Parse("""
            {:process 0, :type :invoke, :f :add, :value 1}
            {:process 0, :type :ok, :f :add, :value 1}
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value #{1 2}}
            """);

        Assert.Equal("p0-2 Read register '1'+'2' 2-3 Ok", RecordedHistoryHelpers.FormatRow(recorded.History.Rows[1]));
        Assert.Contains("1 ms apart", Assert.Single(recorded.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void Parser_options_control_the_initial_value_and_empty_reads()
    {
        const string Rows = "a,get,x,0,0,1,ok\na,get,x,,2,3,ok\n";

        Assert.Equal(VerdictOutcome.Fail, RecordedHistoryHelpers.ParseRows(Rows).CheckGuarantee("linearizable").Verdict.Outcome);
        var withOptions = RecordedHistoryHelpers.Parse(RecordedHistoryHelpers.CsvHeader + Rows, new RecordedHistoryOptions { Initial = "0", NothingIsUnknown = true });
        Assert.Equal(VerdictOutcome.Pass, withOptions.CheckGuarantee("linearizable").Verdict.Outcome);
    }

    [Theory]
    [MemberData(nameof(InvalidHistories))]
    public void A_parse_error_reports_the_line_the_column_and_a_fix(string text, string expected)
    {
        var parts = expected.Split(" | ");

        var error = Assert.Throws<RecordedHistoryException>(() => RecordedHistoryHelpers.Parse(text));

        Assert.Equal(parts[0], $"{error.Format} {error.Line}:{error.Column}");
        Assert.StartsWith($"line {error.Line}, column {error.Column} ", error.Message, StringComparison.Ordinal);
        var formatName = parts.FirstOrDefault(part => part.StartsWith("as Jepsen", StringComparison.Ordinal))
            ?? (error.Format == RecordedFormat.Csv ? "as CSV" : "as Jepsen EDN");
        Assert.Contains(formatName, error.Message, StringComparison.Ordinal);
        Assert.All(parts.Skip(1), part => Assert.Contains(part, error.Message, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("[")]
    [InlineData("#_ ")]
    [InlineData("#a ")]
    [InlineData("#{")]
    public void Rejects_values_that_are_nested_too_deeply(string opening)
    {
        var error = Assert.Throws<RecordedHistoryException>(() => RecordedHistoryHelpers.Parse("{:process " + string.Concat(Enumerable.Repeat(opening, 100_000))));

        Assert.Contains("nested more than", error.Message, StringComparison.Ordinal);
    }

    /// <summary>Generates a few clients that take turns starting and completing operations.</summary>
    [Slow]
    [Fact]
    public void A_history_gets_the_same_verdicts_in_all_three_formats() =>
        Gen.Select(Gen.Int[0, 2], Gen.Int[0, 5], (client, choice) => (client, choice)).Array[1, 40].ForAll(
            steps =>
            {
                var written = new MultiFormatHistory(steps);
                var verdicts = new[] { written.Csv, written.RunCsv, written.Edn }.Select(text => FormatVerdicts(RecordedHistoryHelpers.Parse(text))).ToArray();
                Assert.Equal(verdicts[0], verdicts[1]);
                Assert.Equal(verdicts[0], verdicts[2]);
            },
            iter: 500);

    private static TheoryData<string, string> LoadInvalidHistories()
    {
        var (data, text) = (new TheoryData<string, string>(), new List<string>());
        foreach (var line in File.ReadLines(Repository.GetPath("DynamoKv.Tests/Engine/Analysis/Checking/Histories/Recorded/refused.txt")).Skip(1))
        {
            if (!line.StartsWith("=> ", StringComparison.Ordinal))
            {
                text.Add(line == "H" ? RecordedHistoryHelpers.CsvHeader.TrimEnd() : line);
                continue;
            }

            data.Add(string.Join('\n', text), line[3..]);
            text.Clear();
        }

        return data;
    }

    private static string FormatVerdicts(RecordedHistory recorded) => string.Join(
        '\n',
        new RecordedJudge().Check(recorded)
            .Select(
                one =>
                    $"{one.Kind} {one.IsAnswerable} {one.Verdict.Outcome} {one.Verdict.ViolationCount} {one.Verdict.Sentence.Split(" (line")[0]}"));

    /// <summary>
    /// Writes the same history in three formats. Each input step starts or completes a client's operation.
    /// </summary>
    private sealed class MultiFormatHistory
    {
        private readonly StringBuilder _csv = new(RecordedHistoryHelpers.CsvHeader);
        private readonly StringBuilder _runCsv = new("number,process,operation,kind,key,written,seen,intended_ms,invoked_ms,returned_ms,outcome,begin_line,end_line\n");
        private readonly StringBuilder _edn = new();
        private readonly Dictionary<int, (int StartTime, int Choice, string Value)> _pendingOperations = [];
        private readonly int[] _operationCounts = new int[3];

        public MultiFormatHistory((int Client, int Choice)[] steps)
        {
            foreach (var (at, (client, choice)) in steps.Index())
            {
                if (_pendingOperations.Remove(client, out var pending))
                {
                    CompleteOperation(client, pending, at);
                }
                else
                {
                    _pendingOperations.Add(client, (at, choice, choice < 3 ? $"v{at}" : at == 0 || choice == 3 ? "" : $"v{at - choice}"));
                    var (f, value) = choice < 3 ? ("write", $"v{at}") : ("read", "nil");
                    _edn.Append(CultureInfo.InvariantCulture, $"{{:process {client} :type :invoke :f :{f} :value [x {value}] :time {at}000000}}\n");
                }
            }

            foreach (var (client, pending) in _pendingOperations.OrderBy(pair => pair.Value.StartTime))
            {
                CompleteOperation(client, pending, null);
            }
        }

        public string Csv => _csv.ToString();

        public string RunCsv => _runCsv.ToString();

        public string Edn => _edn.ToString();

        private void CompleteOperation(int client, (int StartTime, int Choice, string Value) pending, int? at)
        {
            var (isWrite, outcome) = (pending.Choice < 3, at is null ? "info" : pending.Choice == 2 ? "fail" : "ok");
            var (written, seen) = (isWrite ? pending.Value : "", isWrite || at is null ? "" : pending.Value);
            _csv.Append(CultureInfo.InvariantCulture, $"p{client},{(isWrite ? "write" : "read")},x,{written}{seen},{pending.StartTime},{at},{outcome}\n");
            _runCsv.Append(
                CultureInfo.InvariantCulture,
                $"1,p{client},p{client}-{++_operationCounts[client]},{(isWrite ? "put" : "get")},x,{written},{seen},0,{pending.StartTime},{at},{outcome},0,0\n");
            if (at is not null)
            {
                _edn.Append(
                    CultureInfo.InvariantCulture,
                    $"{{:process {client} :type :{outcome} :f :any :value [x {(pending.Value.Length == 0 ? "nil" : pending.Value)}] :time {at}000000}}\n");
            }
        }
    }
}
