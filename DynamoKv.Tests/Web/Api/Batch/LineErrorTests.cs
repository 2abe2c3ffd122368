using System.Text.Json;

namespace DynamoKv.Tests.Api.Batch;

/// <summary>Tests that a batch and an import explain the same mistake in the same words.</summary>
public sealed class LineErrorTests(SharedServer server)
{
    [Theory]
    [InlineData(""" "key":7,"value":"v" """, "'key' must be a string")]
    [InlineData(""" "key":"k","value":{"n":1} """, "'value' must be a string")]
    [InlineData(""" "key":"k","value":"v","content_type":1 """, "'content_type' must be a string")]
    [InlineData(""" "key":"k","value":"\udc00" """, "'value' contains an unpaired")]
    [InlineData(""" "key":"k","value":"v","\udc00":1 """, "field name contains an unpaired")]
    [InlineData(""" "key":"k","value":"v","encodng":"utf8" """, "Did you mean 'encoding'?")]
    [InlineData(""" "key":"k","value":"v","encoding":"hex" """, "Unknown encoding 'hex'")]
    [InlineData(""" "key":"k","value":"v","value":"w" """, "'value' appears more than once")]
    public async Task A_batch_and_an_import_give_the_same_error(string fields, string cause)
    {
        var batch = await GetFirstErrorAsync("data:batch", "{" + fields + ",\"op\":\"put\"}");
        var import = await GetFirstErrorAsync("import", "{" + fields + "}");

        Assert.Contains(cause, batch, StringComparison.Ordinal);
        Assert.Equal(import, batch);
    }

    private async Task<string?> GetFirstErrorAsync(string route, string line)
    {
        using var body = ServerFixture.CreateTextContent(line, "application/x-ndjson");
        var response = await server.SendAsync(HttpMethod.Post, $"/api/v1/{route}", body);
        return JsonElement.Parse(response.Text.Split('\n')[0]).GetProperty("error").GetString();
    }
}
