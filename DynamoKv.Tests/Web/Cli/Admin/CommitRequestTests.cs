using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that 'admin commit' sends a request with which no release gives up an unnamed real member.</summary>
[Slow]
public sealed class CommitRequestTests
{
    private const string RealPlan = """{"id": "0123456789ab", "gives_up": ["node-4"], "disks": []}""";

    [Theory]
    [InlineData(RealPlan, "--json", "?plan=0123456789ab")]
    [InlineData(RealPlan, "--give-up=node-4", "?plan=0123456789ab&give_up=node-4")]
    [InlineData(RealPlan, "--plan=ba9876543210", "?plan=ba9876543210")]
    [InlineData("""{"id": "0123456789ab", "gives_up": ["D"]}""", "--json", "")]
    public async Task A_real_plan_is_always_committed_by_its_id(string plan, string option, string expected)
    {
        string? query = null;
        await using var server = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]).Build();
        server.Run(http =>
        {
            query = http.Request.Path == "/api/v1/cluster/commit" ? http.Request.QueryString.ToString() : query;
            return Results.Text($$"""{"message": "Done.", "plan": {{plan}} }""", "application/json").ExecuteAsync(http);
        });
        await server.StartAsync(TestContext.Current.CancellationToken);

        var code = await CliRunner.RunAsync(
            ["admin", "commit", "--url", server.Urls.First(), option], TextWriter.Null, TextWriter.Null);

        Assert.Equal((0, expected), (code, query));
    }
}
