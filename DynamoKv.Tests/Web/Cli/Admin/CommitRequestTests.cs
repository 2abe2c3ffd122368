using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that 'admin commit' sends only the plan ID and the consent that the operator gave.</summary>
[Slow]
public sealed class CommitRequestTests
{
    [Theory]
    [InlineData("--json", "")]
    [InlineData("--give-up=node-4", "?give_up=node-4")]
    [InlineData("--plan=ba9876543210", "?plan=ba9876543210")]
    public async Task A_commit_is_one_request_with_the_given_options(string option, string query)
    {
        List<string> requests = [];
        await using var server = await ScriptedServer.StartAsync(http =>
        {
            requests.Add(http.Request.Path + http.Request.QueryString);
            return http.Response.WriteAsJsonAsync(new { message = "Done." });
        });

        var result = await AdminCommandFixture.RunAsync(null, "admin", "commit", "--url", server.Urls.First(), option);

        Assert.Equal((0, "/api/v1/cluster/commit" + query), (result.Code, Assert.Single(requests)));
    }
}
