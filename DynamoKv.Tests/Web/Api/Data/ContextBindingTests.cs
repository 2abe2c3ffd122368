using System.Buffers.Text;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests that each route rejects the context of another key.</summary>
public sealed class ContextBindingTests(SharedServer server)
{
    private const string Mismatch = "belongs to another key";

    private readonly string _run = server.CreateIsolatedRun();

    [Theory]
    [InlineData("PUT", "X-Unused")]
    [InlineData("PUT", "If-Match")]
    [InlineData("DELETE", "X-Unused")]
    public async Task A_write_accepts_only_the_context_of_its_own_key(string method, string condition)
    {
        var (own, foreign) = (await WriteAsync("own"), await WriteAsync("other"));

        (await SendAsync(foreign)).AssertProblem(400, Mismatch);
        Assert.Equal(200, (await SendAsync(own)).Status);

        Task<BufferedResponse> SendAsync(string context) =>
            server.SendAsync(new(method), $"{_run}/data/own", null, ("X-Dynamo-Context", context), (condition, "*"));
    }

    [Theory]
    [InlineData("""{"op":"put","key":"other","value":"v"}""")]
    [InlineData("""{"op":"get","key":"other"}""")]
    public async Task A_batch_issues_and_checks_bound_contexts(string line)
    {
        await WriteAsync("other");
        var context = (await PostAsync("data:batch", line))["context"].GetString();

        var foreign = await PostAsync("data:batch", $$"""{"op":"delete","key":"own","context":"{{context}}"}""");
        var own = await PostAsync("data:batch", $$"""{"op":"delete","key":"other","context":"{{context}}"}""");

        Assert.Contains(Mismatch, foreign["error"].GetString(), StringComparison.Ordinal);
        Assert.Equal(200, own["status"].GetInt32());
    }

    [Fact]
    public async Task An_import_rejects_the_context_of_another_key()
    {
        var context = await WriteAsync("other");

        var response = await PostAsync("import", $$"""{"key":"own","value":"v","context":"{{context}}"}""");

        Assert.Contains("is invalid for this key", response.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_Riak_write_rejects_the_vclock_of_another_object()
    {
        var keys = $"/buckets/{Guid.NewGuid():N}/keys";
        var stored = await StoreAsync("other?returnbody=true");
        var vclock = ("X-Riak-Vclock", stored.Headers["X-Riak-Vclock"]);

        Assert.Equal(400, (await StoreAsync("own", vclock)).Status);
        Assert.Equal(204, (await StoreAsync("other", vclock)).Status);

        Task<BufferedResponse> StoreAsync(string key, params (string, string)[] headers) => server.SendAsync(
            HttpMethod.Put, $"{keys}/{key}", ServerFixture.CreateTextContent("v", "text/plain"), headers);
    }

    [Fact]
    public async Task A_bound_context_extends_the_released_format_which_is_still_accepted()
    {
        var bound = await WriteAsync("own");
        Assert.True(CausalContext.TryDecode(bound, out var context, out _));

        var response = await server.PutAsync($"{_run}/data/own", new { value = "w", context = context.Encode() });

        Assert.Equal(200, response.Status);
        Assert.Equal(Base64Url.DecodeFromChars(context.Encode()), Base64Url.DecodeFromChars(bound)[..^5]);
        Assert.False(ObservedVersions.Decode(KeyContext.FromToken("own", bound))!.IsEmpty);
    }

    [Fact]
    public void The_largest_context_can_be_bound()
    {
        var node = new NodeId(new string('z', NodeId.MaxLength));
        var clock = VectorClock.Of(Enumerable.Range(0, CausalContext.MaxEntries).Select(index =>
            new ClockEntry(new VersionActor(node, long.MaxValue - index), long.MaxValue, new Instant(long.MinValue))));

        var text = new CausalContext(clock, node).EncodeFor(Key.Of("own"));

        Assert.True(CausalContext.TryDecodeFor(Key.Of("own"), text, out _, out _));
    }

    private async Task<string> WriteAsync(string key) =>
        (await server.PutAsync($"{_run}/data/{key}?w=3", new { value = "v" }))["context"].GetString()!;

    private Task<BufferedResponse> PostAsync(string route, string line) => server.SendAsync(
        HttpMethod.Post, $"{_run}/{route}", ServerFixture.CreateTextContent(line, "application/x-ndjson"));
}
