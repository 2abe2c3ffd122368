using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Tests.Cli.Data;
using DynamoKv.Tests.Hosting.Startup;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the commands that must name the members that they could not reach.</summary>
[Slow]
public sealed class UnreachableMemberCommandTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Keys_names_the_missing_members()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.StopAsync(1, 2);

        var result = await DataCommandResult.RunAsync(["keys", "--url", _nodes.Url(0)]);

        Assert.NotEqual(0, result.Code);
        Assert.Contains("node-2, node-3", result.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Clear_discards_the_reachable_plans_and_fails_while_a_member_is_down()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await WaitForSuccessAsync("clear");
        await WaitForSuccessAsync("quorum", "3", "1", "3");
        await _nodes.StopAsync(2);

        var (code, _, errors) = await RunAdminAsync("clear");

        Assert.Equal(1, code);
        Assert.Contains("node-3", errors, StringComparison.Ordinal);
        Assert.Null(await _nodes.InspectAsync(0, node => node.Snapshot().Membership.Plan));
    }

    // A member that has just started can miss the deadline of a status request.
    private Task WaitForSuccessAsync(params string[] arguments) => Eventually.AssertAsync(
        async () => (await RunAdminAsync(arguments)).Code == 0, $"'admin {arguments[0]}' succeeds");

    private Task<(int Code, string Output, string Errors)> RunAdminAsync(params string[] arguments) =>
        AdminCommandFixture.RunAsync(null, ["admin", .. arguments, "--url", _nodes.Url(0)]);
}
