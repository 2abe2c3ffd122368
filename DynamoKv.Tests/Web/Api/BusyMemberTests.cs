using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Tests.Api;

/// <summary>Tests that the API does not report a busy member's missing response as an empty result.</summary>
public sealed class BusyMemberTests : IClassFixture<LiveServerFixture>
{
    private readonly LiveServerFixture _server;

    public BusyMemberTests(LiveServerFixture server)
    {
        _server = server;
        server.Cluster.Network.DelayRpcs(
            LiveClusterHarness.N3, () => Task.FromException(new NodeBusyException("Busy.")));
    }

    [Theory]
    [InlineData("hints")]
    [InlineData("cluster")]
    [InlineData("cluster/quorum")]
    public async Task A_request_for_only_the_busy_member_returns_503(string route)
    {
        (await _server.GetAsync($"/api/v1/{route}?via=n3")).AssertProblem(503, "n3 is busy");
        Assert.Equal(200, (await _server.GetAsync($"/api/v1/{route}?via=n1")).Status);
    }

    [Theory]
    [InlineData("hints")]
    [InlineData("cluster")]
    [InlineData("keys/cart/replicas")]
    public async Task A_request_for_all_members_names_the_busy_one(string route) =>
        Assert.Equal(["n3"], (await _server.GetAsync($"/api/v1/{route}"))["unresponsive"].GetStrings());

    [Fact]
    public async Task Hint_delivery_does_not_assume_that_the_busy_member_has_no_hints() =>
        (await _server.PostAsync("/api/v1/hints/deliver", null)).AssertProblem(503, "Busy");

    [Fact]
    public async Task The_hints_and_transfers_commands_name_the_busy_member()
    {
        await using var output = new StringWriter();

        AdminTables.WriteHints((await _server.GetAsync("/api/v1/hints")).Json, output);
        AdminTables.WriteTransfers((await _server.GetAsync("/api/v1/cluster")).Json, output);

        Assert.Matches("(?s)n3 did not respond, so hints .*n3 did not respond, so transfers", output.ToString());
    }
}
