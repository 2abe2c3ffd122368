// Tests how the columns, times and values of a CSV history are interpreted.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using static DynamoKv.Tests.Checking.Histories.Recorded.RecordedHistoryHelpers;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class CsvHistoryTests
{
    private const string TwoWrites = "a,put,x,1,0,1,ok; b,put,x,2,0,1,ok; ";
    private const string WriteThenDelete = "a,put,x,1,0,1,ok; b,delete,x,,2,3,ok; ";

    [Theory]
    [InlineData("200.0", HistoryOutcome.Ok)]
    [InlineData("503,00", HistoryOutcome.Info)]
    [InlineData("409.0", HistoryOutcome.Fail)]
    [InlineData("200.5", null)]
    [InlineData("200.", null)]
    public void A_status_may_have_a_zero_fraction(string status, HistoryOutcome? expected) =>
        Assert.Equal(expected, CsvHistoryVocabulary.FindHttpOutcome(status, HistoryKind.Write));

    [Theory]
    [InlineData("call,v,value,start,end,status,outcome\nput,9,1,0,1,fail,ok", "#2 Write register '1' 0-1 Ok")]
    [InlineData("call,value,start,end,status\nput,1,0,1,fail", "#2 Write register '1' 0-1 Fail")]
    [InlineData("call,value,start_uS,end (s)\nput,1,0,2", "#2 Write register '1' 0-2000 Ok")]
    [InlineData("call;value;start;end\nput;1;0,5;1.250", "#2 Write register '1' 0-1249 Ok")]
    [InlineData("call;value;start;end\nput;1;0;1,250", "#2 Write register '1' 0-1 Ok")]
    [InlineData("call,value,start,end\nput,1,0,\"1,234,567.5\"", "#2 Write register '1' 0-1234567 Ok")]
    [InlineData("client,call,value,start,end\n#7,put,\" 1\",0,1", "#7-1 Write register ' 1' 0-1 Ok")]
    [InlineData("# call,value,start,end\nput,1,0,1\n# put,2,2,3", "#2 Write register '1' 0-1 Ok")]
    [InlineData("call,value,start,end\nput,1,0,1\ncall,value,start,end", "#2 Write register '1' 0-1 Ok")]
    [InlineData("sep=|\ncall|value|start|end\nput|1,5|0|1", "#3 Write register '1,5' 0-1 Ok")]
    public void Reads_the_only_operation(string text, string expected) =>
        Assert.Equal(expected, FormatRow(Assert.Single(Parse(text).History.Rows)));

    [Theory]
    [InlineData("outcome", "result", HistoryOutcome.Fail)]
    [InlineData("outcome", "5", HistoryOutcome.Info)]
    [InlineData("outcome", "none", HistoryOutcome.Ok)]
    [InlineData("value", "result", HistoryOutcome.Info)]
    public void An_option_settles_an_ambiguous_column(string column, string requested, HistoryOutcome expected)
    {
        var columns = ImmutableDictionary<string, string>.Empty.Add(column, requested);

        var recorded = Parse(
            "call,value,start,end,status,result\nput,1,0,1,unknown,fail",
            new RecordedHistoryOptions { Columns = columns });

        Assert.Equal(expected, recorded.History.Rows[0].Outcome);
    }

    [Theory]
    [InlineData("start_ns,end_ns,outcome", "9223372036854775807,unknown")]
    [InlineData("start_s,end_s,outcome", "18446744073709551615,")]
    [InlineData("start,end", "9223372036854775807")]
    public void The_largest_64_bit_integer_means_that_an_operation_never_ended(string columns, string cells)
    {
        var row = Assert.Single(Parse($"call,value,{columns}\nput,1,1000,{cells}").History.Rows);

        Assert.Equal(HistoryOutcome.Info, row.Outcome);
        Assert.Null(row.Returned);
    }

    [Fact]
    public void Rejects_a_unit_option_that_contradicts_the_column_names() => Assert.Contains(
        "'start_us' is in us, but --unit is ms",
        Assert.Throws<RecordedHistoryException>(
            () => Parse("call,value,start_us,end_us\nput,1,0,1", new RecordedHistoryOptions { Unit = "ms" })).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("2026-03-02T10:00:00.000000001+01:00", 1)]
    [InlineData("2026-03-02 14:30:00.25 +0530 IST", 250_000_000)]
    [InlineData("2026-03-02T10:00+01:00[Europe/Paris]", 0)]
    [InlineData("2026-03-01T23:00:01\u221210", 1_000_000_000)]
    [InlineData("2026-03-02t09:53:28+00:53:28", 0)]
    public void Parses_a_timestamp_to_the_nanosecond(string text, long nanoseconds) => Assert.Equal(
        nanoseconds, IsoTimestamp.Parse(text)?.Nanoseconds - IsoTimestamp.Parse("2026-03-02T09:00:00Z")?.Nanoseconds);

    [Theory]
    [InlineData("a,put,x,NULL,0,1,ok; a,get,x,NULL,2,3,ok", "'NULL'")]
    [InlineData("a,put,y,NULL,0,1,ok; a,get,x,NULL,2,3,ok", "")]
    [InlineData(TwoWrites + "a,put,x,1|2,0,9,ok; a,get,x,1|2,2,3,ok", "'1|2'")]
    [InlineData(TwoWrites + "a,get,x,1|2,2,3,ok", "'1'+'2'")]
    [InlineData(TwoWrites + "a,get,x,\"[1, null]\",2,3,ok", "'1'+a tombstone")]
    [InlineData(TwoWrites + "a,get,x,7|8,2,3,ok", "'7|8'")]
    [InlineData(TwoWrites + "a,get,x,1 apple,2,3,ok", "'1 apple'")]
    [InlineData("a,put,x,\"a, b\",0,1,ok; b,put,x,c|d,0,1,ok; a,get,x,\"a, b | c|d\",2,3,ok", "'a, b'+'c|d'")]
    [InlineData("a,add,x,\"é, b\",0,1,ok; a,get,x,\"['\\u00e9, b', 'z']\",2,3,ok", "'é, b'+'z'")]
    [InlineData("a,add,x,[1 2],0,1,ok; a,add,x,[3 4],0,1,ok; a,get,x,#{[1 2] [3 4]},2,3,ok", "'[1 2]'+'[3 4]'")]
    public void The_written_values_determine_what_a_read_returned(string rows, string expected) =>
        Assert.Equal(expected, string.Join('+', ParseRows(rows).History.Rows[^1].Seen));

    [Theory]
    [InlineData("stale_reads", TwoWrites + "c,get,x,1|2,2,3,ok", VerdictOutcome.Pass)]
    [InlineData("regular", TwoWrites + "c,get,x,1|2,2,3,ok", VerdictOutcome.Pass)]
    [InlineData("linearizable", TwoWrites + "c,get,x,1|2,2,3,ok", VerdictOutcome.Fail)]
    [InlineData("stale_reads", TwoWrites + "a,put,x,3,2,3,ok; c,get,x,1|2,4,5,ok", VerdictOutcome.Fail)]
    [InlineData("read_your_writes", TwoWrites + "a,put,x,3,2,3,ok; a,get,x,2|3,4,5,ok", VerdictOutcome.Pass)]
    [InlineData("regular", TwoWrites + "c,get,x,1|9,2,3,ok", VerdictOutcome.Fail)]
    [InlineData("regular", TwoWrites + "a,put,x,3,2,3,fail; c,get,x,1|3,4,5,ok", VerdictOutcome.Fail)]
    [InlineData("stale_reads", WriteThenDelete + "c,get,x,1 | (tombstone),4,5,ok", VerdictOutcome.Pass)]
    [InlineData("no_resurrection", WriteThenDelete + "c,get,x,1 | (tombstone),4,5,ok", VerdictOutcome.Unknown)]
    [InlineData("no_resurrection", WriteThenDelete + "c,get,x,1,4,5,ok", VerdictOutcome.Fail)]
    public void Checks_take_siblings_into_account(string kind, string rows, VerdictOutcome expected) =>
        Assert.Equal(expected, ParseRows(rows).CheckGuarantee(kind).Verdict.Outcome);

    [Fact]
    public void Reports_the_columns_the_unit_and_everything_that_was_ignored()
    {
        var recorded = Parse("Monday\nop;value;start_us;end_us;error\n# warm\nget;NULL;0;1;\n;;;;\n;;;;");

        Assert.Equal(
            [
                "The header is on line 2, and fields are separated by semicolons.",
                "Columns: call = 'op', value = 'value', start = 'start_us', end = 'end_us'.",
                "Ignored columns: 'error'.",
                "Ignored title rows: 1 (line 1).",
                "Ignored comment lines: 1 (line 3).",
                "Ignored empty rows: 2 (first on line 5).",
                "Cells in which 'NULL' was read as no value: 1 (line 4).",
                "Time unit: us (from the column names).",
            ],
            recorded.ReadingReport.SkipLast(1));
        Assert.Matches("no 'outcome' column.*--outcome", recorded.ReadingReport[^1]);
    }

    [Fact]
    public void Reads_the_history_of_a_run_after_a_spreadsheet_saved_it()
    {
        var recorded = Parse("sep=;\nRun 4\noperation;kind;key;written;seen;invoked_ms;returned_ms;outcome\n"
            + "n1;put;x;a ;;1,5;NULL;info\nn2;get;x;;NULL;2;3,25;ok\n;;;;;;;");

        Assert.Equal(RecordedFormat.Run, recorded.Format);
        Assert.Equal(["n1 Write x 'a ' 1- Info", "n2 Read x  2-3 Ok"], recorded.History.Rows.Select(FormatRow));
    }

    [Fact]
    public void The_example_in_the_manual_has_siblings_and_no_stale_read()
    {
        var recorded = Parse(File.ReadAllText(Repository.GetPath("docs/experiment/check-a-history.md")).Split("```")[1]["csv".Length..]);

        Assert.Contains(recorded.History.Rows, row => row.Seen.Length == 2);
        Assert.Equal(VerdictOutcome.Pass, recorded.CheckGuarantee("stale_reads").Verdict.Outcome);
    }

    [Slow]
    [Theory]
    [InlineData(33)]
    [InlineData(80)]
    public void Rejects_a_field_larger_than_32_MiB(int mebibytes)
    {
        var bytes = new byte[mebibytes << 20];
        Array.Fill(bytes, (byte)'v');
        Encoding.UTF8.GetBytes(CsvHeader + "a,put,x,1,0,1,ok\na,put,x,\"two\n", bytes);

        var error = Assert.Throws<RecordedHistoryException>(() => RecordedHistory.Read(bytes));

        Assert.Matches("^line 3, .*limit of 32 MiB", error.Message);
    }

    [Fact]
    public void Rejects_a_row_with_more_than_16384_fields() => Assert.Matches(
        "^line 2, .*more than 16,384 fields",
        Assert.Throws<RecordedHistoryException>(() => ParseRows(new string(',', 16_384))).Message);

    [Theory]
    [InlineData(',', true)]
    [InlineData(',', false)]
    [InlineData(';', true)]
    public void Rejects_a_header_with_more_than_16384_fields(char separator, bool startsWithRequiredColumns)
    {
        var notes = string.Join(',', Enumerable.Range(0, 16_384).Select(number => $"note{number}"));
        var header = startsWithRequiredColumns ? $"{CsvHeader.TrimEnd()},{notes}\n" : $"{notes},{CsvHeader}";

        var error = Assert.Throws<RecordedHistoryException>(
            () => Parse((header + "a,put,x,1,0,1,ok").Replace(',', separator)));

        Assert.Matches("^line 1, .*more than 16,384 fields", error.Message);
    }

    [Fact]
    public void The_header_must_be_in_the_first_1000_lines()
    {
        var text = new string('\n', 999) + CsvHeader + "a,put,x,1,0,1,ok";

        Assert.Single(Parse(text).History.Rows);
        Assert.Matches("first 1000 lines", Assert.Throws<RecordedHistoryException>(() => Parse($"\n{text}")).Message);
    }
}
