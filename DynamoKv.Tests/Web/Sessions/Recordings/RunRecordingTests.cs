// Tests the file format of recordings: round trips, limits and damaged files.
using System.IO.Compression;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Protocol;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Tests.Sessions.Recordings;

public sealed class RunRecordingTests
{
    private static readonly RunRecording Sample = SampleRecording.Default;
    private static readonly byte[] SampleBytes = Sample.ToBytes();
    private static readonly string SampleText = Decompress(SampleBytes);

    [Fact]
    public async Task A_recording_round_trips()
    {
        var read = await ReadAsync(SampleBytes);

        Assert.Equal(ScenarioWriter.Write(Sample.Scenario), ScenarioWriter.Write(read.Scenario));
        Assert.Equal(Sample.Record.ToJsonLine(), read.Record.ToJsonLine());
        Assert.Equal(
            Sample.Outcome.Verdicts.Select(one => one.ToString()),
            read.Outcome.Verdicts.Select(one => one.ToString()));
        Assert.Equal(Assert.Single(Sample.Outcome.Faults), Assert.Single(read.Outcome.Faults));
        Assert.NotEmpty(read.Outcome.History.Rows);
        Assert.Equal(HistoryText.ToCsv(Sample.Outcome.History), HistoryText.ToCsv(read.Outcome.History));
        Assert.Equal(Sample.Log.Select(LogLine.Format), read.Log.Select(LogLine.Format));
        Assert.False(read.IsTruncated);
    }

    [Fact]
    public async Task Every_event_that_a_real_node_traces_round_trips()
    {
        LogEntry[] log =
        [
            .. JsonPolymorphism.GetDerivedTypes(typeof(TraceEvent)).Append(typeof(WorldEvent.MessageSeen)).Select(
                (type, index) =>
                    new LogEntry(index + 1, Instant.Zero, null, 0, (TraceEvent)ProtocolSamples.Create(type))),
        ];

        var read = await ReadAsync((Sample with { Log = log }).ToBytes());

        Assert.Equal(
            log.Select(entry => ProtocolSamples.FormatDeep(entry.What)),
            read.Log.Select(entry => ProtocolSamples.FormatDeep(entry.What)));
    }

    [Theory]
    [InlineData("\"dynamokv_recording\":1", "\"dynamokv_recording\":2", "format version 2")]
    [InlineData("\"dynamokv_recording\"", "\"other\"", "not a DynamoKv recording")]
    [InlineData("\"figures\"", "\"other\"", "corrupt at line 2")]
    [InlineData("\"verdicts\":[", "\"verdicts\":[null,", "corrupt at line 2")]
    [InlineData("\"sentence\"", "\"other\"", "corrupt at line 2")]
    [InlineData("\"Verdicts\":[", "\"Verdicts\":[null,", "corrupt at line 3")]
    [InlineData("dynamokv: 2", "dynamokv: 99", "cannot read the scenario")]
    [InlineData("\"$kind\":\"NodeCrashed\"", "\"$kind\":\"System.IO.FileInfo\"", "corrupt at line")]
    [InlineData("\"MessageDelivered\",\"Number\"", "\"MessageDelivered\",\"No\"", "corrupt at line")]
    [InlineData("{\"Number\":5,\"At\"", "{\"Number\":6,\"At\"", "corrupt at line")]
    [InlineData("\"Cause\":0,", "\"Cause\":999999,", "corrupt at line")]
    public async Task An_edited_file_is_refused(string original, string replacement, string message)
    {
        Assert.Contains(original, SampleText, StringComparison.Ordinal);
        var edited = SampleText.Replace(original, replacement, StringComparison.Ordinal);
        await AssertRefusedAsync(Compress(edited), message);
    }

    [Fact]
    public void An_edited_verdict_stays_text_in_the_replay_page()
    {
        var record = Sample.Record with { Verdicts = [Sample.Record.Verdicts[0] with { Outcome = "<marquee>" }] };

        var page = ReplayHtmlRenderer.Render(record, "", [], [], Sample.Outcome);

        Assert.Contains("&lt;marquee&gt;", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_kind_of_file_is_refused()
    {
        await AssertRefusedAsync([], "not a DynamoKv recording");
        await AssertRefusedAsync("name: a-scenario\n"u8.ToArray(), "not a DynamoKv recording");
        await AssertRefusedAsync(Compress("name: a-scenario\n"), "not a DynamoKv recording");
    }

    [Fact]
    public async Task A_truncated_file_is_refused()
    {
        await AssertRefusedAsync(SampleBytes[..(SampleBytes.Length / 2)], "incomplete");
        await AssertRefusedAsync(Compress(SampleText[..^"null\n".Length]), "incomplete");
    }

    [Fact]
    public async Task A_wrong_checksum_is_refused()
    {
        byte[] damaged = [.. SampleBytes];
        damaged[^8] ^= 1; // A gzip file ends with a checksum and a length, four bytes each.

        await AssertRefusedAsync(damaged, "corrupt");
    }

    [Theory]
    [InlineData(100_000, 100_000, 100_000, "larger than 100,000 bytes")]
    [InlineData(10_000_000, 200, 100_000, "longer than 200 bytes")]
    [InlineData(10_000_000, 100_000, 100, "more than 100 events")]
    public Task A_file_past_a_limit_is_refused(long maxBytes, int maxLineBytes, int maxItems, string message) =>
        AssertRefusedAsync(SampleBytes, message, new RecordingLimits(maxBytes, maxLineBytes, maxItems));

    [Theory]
    [InlineData(100_000, 100_000)]
    [InlineData(10_000_000, 10)]
    [Limit("Recording of a real run")]
    public async Task The_writer_stops_at_the_limits_and_keeps_the_results(long maxBytes, int maxItems)
    {
        var limits = new RecordingLimits(maxBytes, 100_000, maxItems);

        var read = await ReadAsync(Sample.ToBytes(limits), limits);

        Assert.True(read.IsTruncated);
        Assert.InRange(read.Log.Count, 1, Sample.Log.Count - 1);
        Assert.Equal((Sample.Log.Count, Sample.OperationCount), (read.Outcome.Lines, read.OperationCount));
        Assert.Equal(Sample.Record.Figures, read.Record.Figures);
    }

    private static Task<RunRecording> ReadAsync(byte[] file, RecordingLimits? limits = null) => RunRecording.ReadAsync(
        new MemoryStream(file), limits ?? RecordingLimits.Default, TestContext.Current.CancellationToken);

    private static async Task AssertRefusedAsync(byte[] file, string message, RecordingLimits? limits = null)
    {
        var error = await Assert.ThrowsAsync<InvalidDataException>(() => ReadAsync(file, limits));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    private static string Decompress(byte[] file)
    {
        using var reader = new StreamReader(new GZipStream(new MemoryStream(file), CompressionMode.Decompress));
        return reader.ReadToEnd();
    }

    private static byte[] Compress(string text)
    {
        using var file = new MemoryStream();
        using (var output = new GZipStream(file, CompressionLevel.Fastest))
        {
            output.Write(Encoding.UTF8.GetBytes(text));
        }

        return file.ToArray();
    }
}
