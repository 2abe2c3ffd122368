// Tests the spans that the client reports.
using System.Diagnostics;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ClientTracingTests
{
    private const string Database = "db.system.name=dynamokv";

    [Fact]
    public void A_span_has_the_database_tags_and_no_user_data()
    {
        var span = Assert.Single(Record(harness => harness.Put(), FakeReply.Unreachable));

        Assert.Equal(("put", ActivityKind.Client), (span.DisplayName, span.Kind));
        Assert.Equal(
            ["db.operation.name=put", Database, "dynamokv.retries=1", "server.address=b", "server.port=8080"],
            span.TagObjects.Select(tag => $"{tag.Key}={tag.Value}").Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_failure_is_reported_with_its_type_and_status()
    {
        var span = Assert.Single(Record(
            harness => Assert.Throws<DynamoKvException>(harness.Get), FakeReply.Fail(DynamoKvError.Forbidden, 403)));

        Assert.Equal(ActivityStatusCode.Error, span.Status);
        Assert.Equal(("Forbidden", "403"), (span.GetTagItem("error.type"), span.GetTagItem("db.response.status_code")));
    }

    [Fact]
    public void An_update_contains_its_read_and_write_and_reports_an_unknown_outcome()
    {
        var spans = Record(harness => harness.Update(isIdempotent: false), FakeReply.Success, FakeReply.Hang);

        Assert.Equal(["get", "put", "update"], spans.Select(span => span.DisplayName));
        Assert.All(spans[..2], span => Assert.Equal(spans[2].SpanId, span.ParentSpanId));
        Assert.All(spans[1..], span => Assert.Equal("unknown", span.GetTagItem("dynamokv.outcome")));
    }

    // Listeners are global, so this one samples only its own trace and leaves concurrent tests unaffected.
    private static List<Activity> Record(Action<RetryHarness> operation, params FakeReply[] replies)
    {
        List<Activity> spans = [];
        using var root = new Activity("test").Start();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "DynamoKv.Client",
            Sample = (ref options) =>
                options.TraceId == root.TraceId ? ActivitySamplingResult.AllData : ActivitySamplingResult.None,
            ActivityStopped = span =>
            {
                if (span.TraceId == root.TraceId)
                {
                    spans.Add(span);
                }
            },
        };
        ActivitySource.AddActivityListener(listener);
        using var harness = new RetryHarness("ab", options => options.Token = "secret");
        harness.Script(replies);
        operation(harness);
        return spans;
    }
}
