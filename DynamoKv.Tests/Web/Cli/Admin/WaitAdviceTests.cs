using System.Text.Json;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests how 'admin wait' passes on the advice of 'admin status', without a server.</summary>
public sealed class WaitAdviceTests
{
    private const string Down = "c is not responding.";

    private readonly WaitReporter _reporter = new();

    [Fact]
    public void Advice_is_the_findings_of_the_status_without_its_summary_or_the_reasons()
    {
        var outcome = Poll([Down], Down, "Start c.");

        Assert.Equal((1, Down), (outcome.ExitCode, outcome.Message));
        Assert.Equal(["Start c."], outcome.Advice);
    }

    [Fact]
    public void Finding_without_a_reason_to_wait_is_advice_and_not_a_failure()
    {
        var outcome = Poll([], "The disk of b is nearly full.");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["The disk of b is nearly full."], outcome.Advice);
    }

    [Theory]
    [InlineData("""{"stop_blockers": []""", 4)]
    [InlineData("""{"stop_blockers": [{"node": "b", "message": "b is catching up."}]""", 4)]
    [InlineData("""{"stop_blockers": [{"node": "c", "message": "c is catching up."}]""", 1)]
    [InlineData("""{"stop_blockers": [], "stop_check": {"verdict": "safe", "message": ""}""", 0)]
    [InlineData("""{"stop_blockers": [], "stop_check": {"verdict": "not_yet", "message": ""}""", 1)]
    public void Unwritable_member_ends_a_wait_without_stop_once_the_others_have_recovered(string start, int code)
    {
        var status = JsonElement.Parse(start + """, "message": "", "unwritable_members": ["b"]}""");

        Assert.Equal(code, WaitOutcome.FromStatus(status).ExitCode);
    }

    [Fact]
    public void Unchanged_outcome_is_reported_once()
    {
        Assert.NotNull(Report(0, Poll([Down], "Start c.")));
        Assert.Null(Report(60, Poll([Down], "Start c.")));
    }

    [Fact]
    public void New_reason_is_reported_at_once()
    {
        Report(0, Poll([Down]));

        Assert.Equal("Waiting: c is catching up.", Report(1, Poll(["c is catching up."])));
    }

    [Fact]
    public void Changing_advice_is_reported_at_most_every_five_seconds()
    {
        var reported = Enumerable.Range(0, 12).Where(second => Report(second, Poll([Down], $"{second} hints")) != null);

        Assert.Equal([0, 5, 10], reported.ToList());
    }

    private string? Report(int second, WaitOutcome outcome) => _reporter.Report(outcome, TimeSpan.FromSeconds(second));

    private static WaitOutcome Poll(string[] reasons, params string[] findings) =>
        WaitOutcome.FromStatus(JsonSerializer.SerializeToElement(new Dictionary<string, object>
        {
            ["message"] = string.Join('\n', findings.Prepend("a is up; 2 of 3 members are responding.")),
            ["stop_blockers"] = reasons.Select(reason => new Dictionary<string, string> { ["message"] = reason }),
        }));
}
