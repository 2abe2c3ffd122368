// Follows the advice in each error for a conditional request, and checks that the request then succeeds.
using System.Text.Json;

namespace DynamoKv.Tests.Api.Data;

public sealed class PreconditionAdviceTests(SharedServer server)
{
    private const string DistantPast = "Fri, 01 Jan 1960 00:00:00 GMT";
    private const string ReplaceWithIfMatch = "with If-Match and the ETag from that read";

    private readonly string _run = server.CreateIsolatedRun();

    private string KeyPath => _run + "/data/k";

    [Theory]
    [InlineData("If-Match", "\"stale\"", 412, "retry with the new ETag in If-Match")]
    [InlineData("If-Match", "W/\"stale\"", 412, "retry with the new ETag in If-Match")]
    [InlineData("If-Match", "\"open", 400, "Send a quoted ETag from an earlier read")]
    [InlineData("If-None-Match", "*", 412, "replace If-None-Match " + ReplaceWithIfMatch)]
    [InlineData("If-None-Match", "{}", 412, "replace If-None-Match with If-Match and the same ETag")]
    [InlineData("If-Unmodified-Since", DistantPast, 400, "with If-Match and the ETag from your read")]
    public async Task Advice_to_send_the_current_etag_works(string header, string value, int status, string advice)
    {
        foreach (var method in new[] { HttpMethod.Put, HttpMethod.Delete })
        {
            var tag = await StoreAsync();

            (await SendAsync(method, (header, value.Replace("{}", tag, StringComparison.Ordinal))))
                .AssertProblem(status, advice);

            Assert.Equal(200, (await SendAsync(method, ("If-Match", tag))).Status);
        }
    }

    [Theory]
    [InlineData("*", false)]
    [InlineData("\"old\"", false)]
    [InlineData("\"old\"", true)]
    public async Task Advice_to_create_a_missing_key_works(string tag, bool wasDeleted)
    {
        if (wasDeleted)
        {
            await StoreAsync();
            await SendAsync(HttpMethod.Delete);
        }

        (await SendAsync(HttpMethod.Put, ("If-Match", tag)))
            .AssertProblem(412, "does not exist", "replace If-Match with If-None-Match: *");

        Assert.Equal(200, (await SendAsync(HttpMethod.Put, ("If-None-Match", "*"))).Status);
    }

    [Fact]
    public async Task Advice_to_remove_a_contradictory_header_works()
    {
        var tag = await StoreAsync();

        (await SendAsync(HttpMethod.Put, ("If-Match", tag), ("If-None-Match", "*")))
            .AssertProblem(412, "remove If-None-Match");

        Assert.Equal(200, (await SendAsync(HttpMethod.Put, ("If-Match", tag))).Status);
    }

    [Theory]
    [InlineData("If-Match", "\"stale\"")]
    [InlineData("If-Unmodified-Since", DistantPast)]
    public async Task Advice_to_read_without_a_precondition_works(string header, string value)
    {
        await StoreAsync();

        (await server.GetAsync(KeyPath, (header, value))).AssertProblem(412, "remove If-Match and If-Unmodified-Since");

        Assert.Equal(200, (await server.GetAsync(KeyPath)).Status);
    }

    [Fact]
    public async Task Advice_for_a_batch_names_its_fields_and_works()
    {
        (await SendBatchAsync("if_match", "*", ("If-Match", "*")))
            .AssertProblem(400, "Remove the If-Match", "set if_match or if_none_match");
        AssertLine(await SendBatchAsync("if_match", "*"), "replace if_match with if_none_match: *");
        Assert.Equal(200, (await SendBatchAsync("if_none_match", "*"))["status"].GetInt32());
        AssertLine(await SendBatchAsync("if_none_match", "*"), "replace if_none_match with if_match and the ETag");
        var tag = (await server.GetAsync(KeyPath)).Headers["ETag"];
        Assert.Equal(200, (await SendBatchAsync("if_match", tag))["status"].GetInt32());

        static void AssertLine(BufferedResponse line, string advice)
        {
            Assert.Equal(412, line["status"].GetInt32());
            Assert.Contains(advice, line["error"].GetString(), StringComparison.Ordinal);
        }
    }

    private async Task<string> StoreAsync()
    {
        await server.PutAsync(KeyPath + "?w=3", new { value = "v" });
        return (await server.GetAsync(KeyPath)).Headers["ETag"];
    }

    private Task<BufferedResponse> SendAsync(HttpMethod method, params (string, string)[] headers) => server.SendAsync(
        method, KeyPath + "?w=3",
        method == HttpMethod.Put ? ServerFixture.CreateTextContent("new", "text/plain") : null, headers);

    private Task<BufferedResponse> SendBatchAsync(string field, string tag, params (string, string)[] headers)
    {
        var line = $$"""{"op":"put","key":"k","value":"v","{{field}}":{{JsonSerializer.Serialize(tag)}}}""";
        return server.SendAsync(
            HttpMethod.Post, _run + "/data:batch", ServerFixture.CreateTextContent(line, "application/x-ndjson"),
            headers);
    }
}
