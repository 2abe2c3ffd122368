using System.Text.Json;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests the body of a JSON put that is sent as a raw value, on every route that stores one.</summary>
public sealed class MislabeledEnvelopeTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private const string Text = "text/plain; charset=utf-8";
    private const string Document = "application/vnd.dynamokv.value+json";
    private const string FastPath = "/api/v1/data/riak:t/b/";
    private const string Routed = "/api/v1/runs/main/data/riak:t/b/";
    private const string Riak = "/types/t/buckets/b/keys/";
    private const string Envelope = """{"value":"eggs","context":"CONTEXT"}""";

    private static readonly (string, string) Minimal = ("Prefer", "return=minimal");

    private readonly string _key = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData(Text, Envelope)]
    [InlineData("application/octet-stream", Envelope)]
    [InlineData("application/merge-patch+json", Envelope)]
    [InlineData("text/json", "\uFEFF {\r\n \"context\": \"CONTEXT\", \"ttl_seconds\": 5, \"value\": \"eggs\" }\n")]
    [InlineData(Text, """{"key":{"context":1},"value":["eggs"],"context":"CONTEXT"}""")]
    [InlineData(Text, """{"context":"CONTEXT"}""")]
    public async Task An_envelope_with_a_context_of_its_key_is_refused(string type, string body)
    {
        body = WithContext(body, await StoreAsync(_key, "milk"));
        await StoreAsync(_key, "ham");

        foreach (var route in new[] { FastPath, Routed, Riak })
        {
            var put = await PutAsync(route, type, body, Minimal);

            Assert.Equal(400, put.Status);
            Assert.Contains("application/json", put.Text, StringComparison.Ordinal);
            Assert.Equal("ham", await ReadAsync());
        }
    }

    [Fact]
    public async Task An_envelope_with_a_riak_vclock_is_refused()
    {
        await StoreAsync(_key, "milk");
        var body = JsonSerializer.Serialize(
            new { value = "eggs", context = (await server.GetAsync(Riak + _key)).Headers["X-Riak-Vclock"] });

        Assert.Equal(400, (await PutAsync(Riak, Text, body)).Status);
    }

    [Theory]
    [InlineData(FastPath, Document, Envelope)]
    [InlineData(Routed, "Application/vnd.dynamokv.value+json; charset=utf-8", Envelope)]
    [InlineData(Riak, Document, Envelope)]
    [InlineData(Riak, "application/json", Envelope)]
    [InlineData(FastPath, Text, """{"item":"eggs","context":"CONTEXT"}""")]
    [InlineData(FastPath, Text, """{"request":{"value":"eggs","context":"CONTEXT"}}""")]
    [InlineData(FastPath, Text, Envelope + "\n" + Envelope)]
    public async Task A_document_is_stored_without_a_warning(string route, string type, string body)
    {
        var context = await StoreAsync(_key, "milk");
        var vclock = (await server.GetAsync(Riak + _key)).Headers["X-Riak-Vclock"];
        body = WithContext(body, context);

        var put = await PutAsync(route, type, body, Minimal, ("X-Dynamo-Context", context), ("X-Riak-Vclock", vclock));

        Assert.DoesNotContain("X-Dynamo-Warning", put.Headers);
        Assert.Equal(body, await ReadAsync());
    }

    [Theory]
    [InlineData(FastPath)]
    [InlineData(Routed)]
    public async Task An_envelope_of_another_key_is_stored_with_the_same_warning_in_both_responses(string route)
    {
        var body = WithContext(Envelope, await StoreAsync(_key + "-other", "milk"));

        var (full, brief) = (await PutAsync(route, Text, body), await PutAsync(route, Text, body, Minimal));

        Assert.StartsWith("The entire body", brief.Headers["X-Dynamo-Warning"], StringComparison.Ordinal);
        Assert.Equal(full["message"].GetString(), brief.Headers["X-Dynamo-Warning"]);
        Assert.Equal(body, await ReadAsync());
    }

    [Theory]
    [InlineData(FastPath)]
    [InlineData(Routed)]
    public async Task An_envelope_with_the_context_of_a_404_cannot_replace_a_value(string route)
    {
        var body = WithContext(Envelope, (await server.GetAsync(route + _key)).Headers["X-Dynamo-Context"]);
        await StoreAsync(_key, "ham");

        (await PutAsync(route, Text, body)).AssertProblem(400, "Content-Type: application/json");

        Assert.Equal("ham", await ReadAsync());
    }

    private static string WithContext(string body, string context) =>
        body.Replace("CONTEXT", context, StringComparison.Ordinal);

    private async Task<string> StoreAsync(string key, string value) =>
        (await server.PutAsync($"{FastPath}{key}?w=3", new { value })).Headers["X-Dynamo-Context"];

    private async Task<string?> ReadAsync() => (await server.GetAsync(FastPath + _key))["value"].GetString();

    private Task<BufferedResponse> PutAsync(
        string route, string type, string body, params (string, string)[] headers) =>
        server.SendAsync(
            HttpMethod.Put, $"{route}{_key}?w=3", ServerFixture.CreateContentWithExactType(body, type), headers);
}
