using System.Text.Json;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Nodes;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests the warnings of 'admin status' and 'admin hints' without a server.</summary>
public sealed class AdminWarningTests
{
    [Fact]
    public void Status_names_members_with_the_same_stop_blocker_together()
    {
        using var output = new StringWriter();

        AdminTables.WriteStatus(
            JsonElement.Parse("""
                { "message": "", "node": { "uptime_seconds": 0 }, "replication": {}, "storage": {}, "stop_blockers": [
                  { "node": "a", "reason": "not_responding" }, { "node": "b", "reason": "catching_up" },
                  { "node": "c", "reason": "not_responding" } ] }
                """),
            output);

        Assert.Contains("yet: a, c are not responding; b is catching up.", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Links_that_cannot_send_share_one_warning()
    {
        LinkStatus[] links =
        [
            new(new NodeId("b"), "Refused.", false, "http://b:1"),
            new(new NodeId("c"), null, false, "http://c:2"),
            new(new NodeId("d"), "Timed out.", false, "http://d:3"),
        ];

        var warning = Assert.Single(PeerHealth.DescribeSendErrors(new NodeId("a"), links));

        Assert.Matches("^a cannot send replica traffic to b, d[.] .*[(]b:1, d:3[)]", warning);
    }

    [Fact]
    public void Hints_command_counts_overdue_hints_and_names_their_holder() =>
        Assert.Matches(@"(?s)only copies.*Keep the data of d,.*OVERDUE.* 7\s*$", FormatHints(""", "overdue": 7"""));

    [Theory]
    [InlineData(""", "overdue": 0""")]
    [InlineData(""", "overdue": null""")]
    public void Hints_command_does_not_warn_without_overdue_hints(string overdue) =>
        Assert.DoesNotContain("only copies", FormatHints(overdue), StringComparison.Ordinal);

    private static string FormatHints(string overdue)
    {
        using var output = new StringWriter();
        var json = $$"""{ "hints": [{ "holder": "d", "intended": "a", "count": 9, "age_seconds": 1{{overdue}} }] }""";
        AdminTables.WriteHints(JsonElement.Parse(json), output);
        return output.ToString();
    }
}
