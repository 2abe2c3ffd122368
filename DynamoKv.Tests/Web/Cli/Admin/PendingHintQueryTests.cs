using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests how long 'backup --all' waits for the hints that member a stores. Member c is down.</summary>
public sealed class PendingHintQueryTests
{
    private TimeSpan _waited;

    [Fact]
    public async Task The_wait_ends_when_the_hints_for_running_members_are_delivered()
    {
        var targets = await FindAsync(seconds => seconds < 3 ? ["b", "c"] : ["c"]);

        Assert.Equal(("c", 3), (targets, _waited.TotalSeconds));
    }

    [Fact]
    public async Task Hints_for_a_stopped_member_are_reported_without_waiting() =>
        Assert.Equal(("c", 0), (await FindAsync(_ => ["c"]), _waited.TotalSeconds));

    [Fact]
    [Limit("Wait for hints before a cluster backup")]
    public async Task Hints_that_a_running_member_refuses_are_reported_after_15_seconds() =>
        Assert.Equal(("b", 15), (await FindAsync(_ => ["b"]), _waited.TotalSeconds));

    [Fact]
    public async Task Hints_for_a_new_target_are_ignored() =>
        Assert.Equal("", await FindAsync(seconds => seconds == 0 ? ["b"] : ["c"]));

    [Fact]
    public async Task A_member_that_stops_during_the_wait_has_not_reported_its_hints() =>
        Assert.Null(await FindAsync(seconds => seconds == 0 ? ["b"] : null));

    private async Task<string?> FindAsync(Func<double, string[]?> targetsAfterSeconds)
    {
        var targets = await PendingHintQuery.FindTargetsAsync(
            ["a", "b", "c"],
            index => Task.FromResult(
                index switch { 0 => targetsAfterSeconds(_waited.TotalSeconds), 1 => [], _ => null }),
            pause => Task.FromResult(_waited += pause),
            TextWriter.Null);
        return targets[0] is { } remaining ? string.Join(',', remaining) : null;
    }
}
