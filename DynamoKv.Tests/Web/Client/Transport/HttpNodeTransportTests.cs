using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Tests.Api;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests the transport against the real server on a loopback port.</summary>
public sealed class HttpNodeTransportTests(ListeningServer server) : IClassFixture<ListeningServer>, IDisposable
{
    private static readonly DynamoKvClientOptions Options = new() { ConnectTimeout = Timeout.InfiniteTimeSpan };
    private static readonly WriteOptions AllReplicas = new() { WriteQuorum = 3 };

    private readonly HttpClient _http = new(HttpHandlerFactory.Create(Options));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private Uri Address => server.Client.BaseAddress!;

    private HttpNodeTransport Transport => new(_http, Options);

    public void Dispose() => _http.Dispose();

    [Theory]
    [InlineData("..")]
    [InlineData(".")]
    [InlineData("a/../b")]
    [InlineData("50%")]
    [InlineData("%2F")]
    [InlineData("a?b#c&d+e f\\")]
    [InlineData("größe\u202E😀\n")]
    public async Task An_unusual_key_is_written_read_listed_and_deleted(string key)
    {
        await WriteAsync(KeyContext.Blind(key), BinaryData.FromString(key));
        var read = await GetAsync(key);
        var listed = await Transport.ListKeysAsync(Address, key, null, Token);
        var deleted = await WriteAsync(read.Context, null);

        Assert.Equal(key, Assert.Single(read.Siblings).Value.ToString());
        Assert.Contains(key, listed.Keys);
        Assert.Equal(WriteOutcome.Applied, deleted.Outcome);
        Assert.False((await GetAsync(key)).Exists);
    }

    [Theory]
    [InlineData("", "text/plain; charset=utf-8")]
    [InlineData("\0\u00ff\u00fe", "image/png")]
    [InlineData("\u00ef\u00bb\u00bfa\"\\\r\n\0", "application/octet-stream")]
    [InlineData("""{ "value": 1.0 }""", "application/json")]
    [InlineData("[]", "application/json; charset=utf-8")]
    [InlineData("a", "TEXT/Plain; Charset=UTF-8")]
    [InlineData("a", "not a media type, \"at all")]
    public async Task A_value_and_its_media_type_round_trip(string latin1, string mediaType)
    {
        var (key, value) = ($"value {mediaType}", new BinaryData(Encoding.Latin1.GetBytes(latin1), mediaType));

        await WriteAsync(KeyContext.Blind(key), value);
        var single = await GetAsync(key);
        var batch = await Transport.BatchAsync(
            Address,
            [new BatchOperation.Get(key), new BatchOperation.Put(single.Context, value), new BatchOperation.Get(key)],
            Token);

        Assert.All([single, batch[0].Read!, batch[2].Read!], read =>
        {
            Assert.Equal(value.ToArray(), Assert.Single(read.Siblings).Value.ToArray());
            Assert.Equal(mediaType, read.Siblings[0].Value.MediaType);
        });
        Assert.Equal(single.ETag, batch[0].Read!.ETag);
    }

    [Theory]
    [InlineData("""{"value":"x","context":"AQAA"}""", "text/plain; charset=utf-8")]
    [InlineData("""{"value":"x","context":"AQAA"}""", "text/plain;charset=UTF-8")]
    [InlineData("", "text/plain; charset=utf-8")]
    [InlineData("", "text/plain;charset=UTF-8")]
    public async Task Text_that_looks_like_a_mistaken_put_is_stored(string text, string mediaType)
    {
        var key = KeyContext.Blind($"meant {text.Length} {mediaType}");
        var options = AllReplicas with { TimeToLive = TimeSpan.FromDays(1) };

        await Transport.WriteAsync(Address, key, BinaryData.FromString(text, mediaType), options, Token);

        Assert.Equal(text, Assert.Single((await GetAsync(key.Key)).Siblings).Value.ToString());
    }

    [Theory]
    [InlineData("text/plain ")]
    [InlineData(" text/plain")]
    public async Task A_media_type_that_a_header_would_trim_is_read_unchanged(string mediaType)
    {
        var (key, value) = (KeyContext.Blind($"spaced {mediaType}"), BinaryData.FromString("v", mediaType));

        await Transport.BatchAsync(Address, [new BatchOperation.Put(key, value)], Token);

        Assert.Equal(mediaType, Assert.Single((await GetAsync(key.Key)).Siblings).Value.MediaType);
    }

    [Theory]
    [InlineData(100_000)]
    [SlowData(1_048_576)]
    public async Task A_server_without_short_responses_gives_the_same_results(int length)
    {
        using var http = new HttpClient(new PreferenceRemover());
        var (old, key) = (new HttpNodeTransport(http, Options), KeyContext.Blind($"both forms {length}"));
        var value = new BinaryData(Enumerable.Range(0, length).Select(index => (byte)(index % 251)).ToArray(), "a/b");
        var options = AllReplicas with { TimeToLive = TimeSpan.FromDays(365) };

        var put = await old.WriteAsync(Address, key, value, options, Token);
        var (full, brief) = (await old.GetAsync(Address, key.Key, null, Token), await GetAsync(key.Key));

        Assert.All([full, brief], read =>
        {
            var only = Assert.Single(read.Siblings);
            Assert.True(only.Value.ToMemory().Span.SequenceEqual(value.ToMemory().Span));
            Assert.Equal((put.ETag, "a/b"), (read.ETag, only.Value.MediaType));
            Assert.Equal(full.Siblings[0] with { Value = value }, only with { Value = value });
        });
    }

    [Fact]
    public async Task A_plain_HTTP_reader_sees_a_JSON_value_as_text()
    {
        await WriteAsync(KeyContext.Blind("json"), BinaryData.FromString("""{"value":"x"}""", "application/json"));

        Assert.Equal("""{"value":"x"}""", (await server.GetAsync("/api/v1/data/json"))["value"].GetString());
    }

    [Fact]
    public async Task A_missing_key_has_a_context_that_supersedes_nothing()
    {
        var single = await GetAsync("race");
        var batched = (await Transport.BatchAsync(Address, [new BatchOperation.Get("race")], Token))[0].Read!;

        await WriteAsync(single.Context, BinaryData.FromString("a"));
        await WriteAsync(batched.Context, BinaryData.FromString("b"));
        await WriteAsync(single.Context, BinaryData.FromString("c"));

        Assert.Equal(["a", "b", "c"], (await GetAsync("race")).Siblings.Select(one => one.Value.ToString()).Order());
        Assert.Equal(new CausalContext(VectorClock.Empty, null).Encode(), batched.Context.Token);
    }

    [Slow]
    [Fact]
    public async Task A_tombstone_is_not_returned_as_a_sibling()
    {
        var first = await WriteAsync(KeyContext.Blind("mixed"), BinaryData.FromString("old"));
        await WriteAsync(first.Context!, BinaryData.FromString("new"));
        await WriteAsync(first.Context!, null);

        Assert.Equal(300, (await server.GetAsync("/api/v1/data/mixed")).Status);
        Assert.Equal("new", Assert.Single((await GetAsync("mixed")).Siblings).Value.ToString());
    }

    [Fact]
    public async Task Conditions_and_a_TTL_are_applied()
    {
        var (key, value) = (KeyContext.Blind("conditional"), BinaryData.FromString("v"));
        var create = AllReplicas with { IfAbsent = true };

        Assert.Equal(WriteOutcome.NotFound, (await WriteAsync(key, null)).Outcome);
        var created = await WriteAsync(key, value, create);
        Assert.Equal(WriteOutcome.ConditionFailed, (await WriteAsync(key, value, create)).Outcome);
        var replace = AllReplicas with { IfMatch = created.ETag, TimeToLive = TimeSpan.FromDays(365) };
        Assert.Equal(WriteOutcome.Applied, (await WriteAsync(key, value, replace)).Outcome);
        Assert.Equal(WriteOutcome.ConditionFailed, (await WriteAsync(key, value, replace)).Outcome);

        var stored = Assert.Single((await GetAsync(key.Key)).Siblings);
        Assert.Equal(365, (stored.ExpiresAt - stored.WrittenAt)!.Value.TotalDays, precision: 3);
    }

    [Fact]
    public async Task A_wrong_base_path_is_not_mistaken_for_a_missing_key()
    {
        var error = await Assert.ThrowsAsync<DynamoKvException>(
            () => Transport.GetAsync(new Uri(Address, "/api/v1/runs/none"), "k", null, Token));

        Assert.Equal((DynamoKvError.UnexpectedResponse, 404), (error.Error, error.Status));
    }

    [Fact]
    public async Task The_server_validates_the_read_quorum()
    {
        var error = await Assert.ThrowsAsync<DynamoKvException>(
            () => Transport.GetAsync(Address, "k", new GetOptions { ReadQuorum = 99 }, Token));

        Assert.Equal(DynamoKvError.InvalidRequest, error.Error);
    }

    [Fact]
    public async Task Dependency_injection_provides_one_working_client()
    {
        var services = new ServiceCollection();
        services.AddDynamoKvClient(options =>
        {
            options.Nodes.Add(new Uri(Address, server.CreateIsolatedRun()));
            options.ConnectTimeout = options.AttemptTimeout = TimeSpan.FromMinutes(5);
        }).AddDefaultLogger();
        await using var provider = services.BuildServiceProvider();
        var client = provider.GetRequiredService<IDynamoKvClient>();
        var large = new string('é', 300_000);

        await client.PutAsync(KeyContext.Blind(".."), BinaryData.FromString(large), AllReplicas, Token);

        Assert.Equal(large, Assert.Single((await client.GetAsync("..", null, Token)).Siblings).Value.ToString());
        Assert.Same(client, provider.GetRequiredService<IDynamoKvClient>());
    }

    private Task<GetResult> GetAsync(string key) => Transport.GetAsync(Address, key, null, Token);

    private Task<WriteResponse> WriteAsync(KeyContext context, BinaryData? value, WriteOptions? options = null) =>
        Transport.WriteAsync(Address, context, value, options ?? AllReplicas, Token);

    /// <summary>Acts like a proxy that removes the Prefer header.</summary>
    private sealed class PreferenceRemover() : DelegatingHandler(HttpHandlerFactory.Create(Options))
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Assert.True(request.Headers.Remove("Prefer"));
            return base.SendAsync(request, cancellationToken);
        }
    }
}
