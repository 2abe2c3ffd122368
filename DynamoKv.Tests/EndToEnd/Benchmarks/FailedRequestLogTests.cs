using System.Text.Json.Nodes;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Soak;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests how the soak test reports the causes of failed requests.</summary>
public sealed class FailedRequestLogTests
{
    [Fact]
    public void Errors_that_differ_only_in_numbers_have_one_cause()
    {
        var log = new FailedRequestLog(TextWriter.Null);
        log.Add(CreateFailure(1, 0, "Connection reset."));
        log.Add(CreateFailure(2, 504, "No quorum within 999 ms."));
        log.Add(CreateFailure(3, 504, "No quorum within 1,000 ms."));
        log.Add(CreateFailure(4, 504, "No quorum within 1,200 ms."));

        Assert.Equal(
            [
                "3 failed: queue put, status 504",
                "  first at 2.0 s, 'queue:2' through node-1, after 7 ms: No quorum within 999 ms.",
                "  last at 4.0 s, 'queue:4' through node-1, after 7 ms: No quorum within 1,200 ms.",
                "1 failed: queue put, no response",
                "  first at 1.0 s, 'queue:1' through node-1, after 7 ms: Connection reset.",
            ],
            GetSummary(log));
    }

    [Fact]
    public void Causes_beyond_the_limit_are_counted_together()
    {
        var log = new FailedRequestLog(TextWriter.Null);
        for (var length = 1; length <= FailedRequestLog.MaxCauses + 30; length++)
        {
            log.Add(CreateFailure(length, 503, new string('x', length)));
        }

        var headings = GetSummary(log).Where(line => !line.StartsWith(' ')).ToList();
        Assert.Equal(FailedRequestLog.MaxCauses + 1, headings.Count);
        Assert.Equal("30 failed: queue put, status 503, other errors", headings[0]);
    }

    [Fact]
    public void Only_the_first_failures_of_each_cause_are_printed_as_they_occur()
    {
        using var progress = new StringWriter();
        var log = new FailedRequestLog(progress);
        for (var second = 0; second < 50; second++)
        {
            log.Add(CreateFailure(second, 503, second < 49 ? "Overloaded." : "The disk is full."));
        }

        Assert.Equal(FailedRequestLog.MaxPrintedPerCause + 1, GetLines(progress).Length);
        Assert.EndsWith("The disk is full.", GetLines(progress)[^1], StringComparison.Ordinal);
    }

    private static FailedRequest CreateFailure(int second, int status, string error) => new(
        "queue", "put", $"queue:{second}", "node-1", TimeSpan.FromSeconds(second), TimeSpan.FromMilliseconds(7),
        new LedgerReply(status, new JsonObject { ["error"] = error }));

    private static string[] GetSummary(FailedRequestLog log)
    {
        using var writer = new StringWriter();
        log.WriteSummary(writer);
        return GetLines(writer);
    }

    private static string[] GetLines(StringWriter writer) =>
        writer.ToString().Split(writer.NewLine, StringSplitOptions.RemoveEmptyEntries);
}
