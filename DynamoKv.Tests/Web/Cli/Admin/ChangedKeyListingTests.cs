using DynamoKv.Tests.Cli.Data;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that 'keys --changed-from' reports whether it has listed every delete of its period.</summary>
public sealed class ChangedKeyListingTests
{
    [Theory]
    [InlineData("null", 0)]
    [InlineData("59", 0)]
    [InlineData("60", 4)]
    public async Task A_reaped_delete_in_the_period_makes_the_list_incomplete(string reapedUntil, int code)
    {
        await using var server = await ScriptedServer.StartAsync(Results.Text(
            $$"""
            {"keys":["a"],"changes":[{"key":"a","change":"deleted","changed_at":70}],"next_cursor":null,
             "coverage":{"answered":1,"needed":1,"missing":[]},"reaped_until":{{reapedUntil}}}
            """, "application/json").ExecuteAsync);

        var result = await DataCommandResult.RunAsync(
            ["keys", "--changed-from", "1970-01-01T00:01Z", "--url", server.Urls.First()]);

        Assert.Equal(code, result.Code);
        Assert.Matches("deleted +a", result.Output);
    }
}
