using System.Text.Json;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests how often 'admin wait' reports a slow link.</summary>
public sealed class SlowLinkWaitTests
{
    [Fact]
    public void Growing_delay_is_reported_every_few_seconds_instead_of_at_every_poll()
    {
        var reporter = new WaitReporter();

        var reported = Enumerable.Range(0, 8)
            .Where(second => reporter.Report(CreateOutcome(second), TimeSpan.FromSeconds(second)) is not null);

        Assert.Equal([0, 5], reported.ToList());
    }

    private static WaitOutcome CreateOutcome(int delay) => WaitOutcome.FromStatus(JsonElement.Parse($$"""
        { "message": "", "stop_blockers": [{ "node": "c", "reason": "slow_link", "message": "{{delay}} s behind" }] }
        """));
}
