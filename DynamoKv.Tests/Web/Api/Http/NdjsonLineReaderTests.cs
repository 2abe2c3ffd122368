// Tests NDJSON lines that exceed the size limit or span several reads.
using DynamoKv.Tests.Texts;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Tests.Api.Http;

public sealed class NdjsonLineReaderTests
{
    private const int MaxBytes = 10;

    [Theory]
    [InlineData(11, int.MaxValue)]
    [InlineData(100_000, int.MaxValue)]
    [InlineData(11, 1)]
    [InlineData(30, 4)]
    public async Task An_oversized_line_is_reported_at_any_position_in_the_stream(int length, int chunkSize)
    {
        var tooLong = new string('x', length);
        foreach (var end in new[] { "", "\n", "\nc", "\n\n" })
        {
            var read = await ReadAsync($"a\n{tooLong}\nb\n{tooLong}{end}", chunkSize, MaxBytes);

            Assert.Equal(end == "\nc" ? ["a", null, "b", null, "c"] : (string?[])["a", null, "b", null], read);
        }
    }

    // Rescanning the line from its start after each read would scan four terabytes, and exceed the timeout.
    [Slow]
    [Theory]
    [InlineData("\n")]
    [InlineData("\r")]
    public async Task Reads_a_maximum_length_line_that_arrives_in_small_chunks(string end)
    {
        var line = new string('x', RequestBody.MaxBodyBytes);

        Assert.Equal([line, "b"], await ReadAsync($"{line}{end}b{end}", chunkSize: 2, RequestBody.MaxBodyBytes));
    }

    private static async Task<List<string?>> ReadAsync(string text, int chunkSize, int maxBytes)
    {
        using var stream = new ChunkedReadStream(Encoding.UTF8.GetBytes(text), chunkSize);
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        var read = new List<string?>();
        await foreach (var line in new NdjsonLineReader(stream, maxBytes).ReadAsync(timeout.Token))
        {
            read.Add(line is { } bytes ? Encoding.UTF8.GetString(bytes.Span) : null);
        }

        return read;
    }
}
