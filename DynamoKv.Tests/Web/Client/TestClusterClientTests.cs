using DynamoKv.Client;
using DynamoKv.Client.Transport;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Client;

/// <summary>Checks that unchanged clients work with a test cluster's base URL, and leave the main run alone.</summary>
[Slow]
public sealed class TestClusterClientTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "cart")]
    [InlineData("/", "a/..")]
    [InlineData("/api/v1", "..")]
    [InlineData("/as/ann", "a/..")]
    [InlineData("/as/Zo%C3%AB%20%3Cb%3E/", "cart")]
    [InlineData("", "../../../../api/v1/data/50% ü")]
    public async Task The_client_writes_reads_lists_and_deletes(string suffix, string key)
    {
        using var client = Connect(await CreateClusterAsync() + suffix);

        await client.PutAsync(KeyContext.Blind(key), "milk", null, Cancellation);
        var read = await client.GetAsync(key, null, Cancellation);

        Assert.Equal("milk", Assert.Single(read.Siblings).Value.ToString());
        Assert.Equal([key], await ListKeysAsync(client));
        await AssertMainRunLacksKeysOfAsync(client);
        await client.DeleteAsync(read.Context, null, Cancellation);
        Assert.False((await client.GetAsync(key, null, Cancellation)).Exists);
    }

    [Fact]
    public async Task The_client_sends_a_batch_and_lists_more_than_a_page_of_keys()
    {
        using var client = Connect(await CreateClusterAsync());
        string[] keys = [.. Enumerable.Range(1_000, 1_001).Select(number => $"key-{number}")];

        var results = await client.BatchAsync(
            [.. keys.Select(key => new BatchOperation.Put(KeyContext.Blind(key), new BinaryData("x")))], Cancellation);

        Assert.All(results, result => Assert.Equal(WriteOutcome.Applied, result.Write?.Outcome));
        Assert.Equal(keys, (await ListKeysAsync(client)).Order());
        await AssertMainRunLacksKeysOfAsync(client);
    }

    [Fact]
    public async Task The_client_reports_a_lost_response_as_an_unknown_outcome()
    {
        var url = await CreateClusterAsync();
        using var client = Connect(url);
        using var lost = await server.Client.PostAsync(
            $"{url}/api/v1/control",
            ServerFixture.CreateTextContent("""{"action": "lose_write_response"}""", "application/json"),
            Cancellation);

        var response = await client.PutAsync(KeyContext.Blind("cart"), "milk", null, Cancellation);

        Assert.Equal(WriteOutcome.Unknown, response.Outcome);
        Assert.Single((await client.GetAsync("cart", null, Cancellation)).Siblings);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/as/ann")]
    public async Task A_probe_passes_without_entering_the_cluster(string suffix)
    {
        var url = await CreateClusterAsync();
        var run = server.Runs.Find(url.Split('/')[^1])!;
        var before = run.LastEvent;

        Assert.True(await new HttpNodeTransport(server.Client, new()).ProbeAsync(new Uri(url + suffix), Cancellation));

        Assert.Equal(before, run.LastEvent);
    }

    [Fact]
    public async Task The_cache_stores_and_removes_an_entry()
    {
        using var client = Connect(await CreateClusterAsync());
        var cache = new DynamoKvCache(client);

        await cache.SetAsync("session", [1], new() { SlidingExpiration = TimeSpan.FromMinutes(20) }, Cancellation);

        Assert.Equal([1], await cache.GetAsync("session", Cancellation));
        await AssertMainRunLacksKeysOfAsync(client);
        await cache.RemoveAsync("session", Cancellation);
        Assert.Null(await cache.GetAsync("session", Cancellation));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_commands_copy_a_key_from_one_test_cluster_to_another(bool usesVariable)
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "export.ndjson");
        var (source, target) = (await CreateClusterAsync(), await CreateClusterAsync());

        await RunAsync(source, "put", "a/..", "milk");
        await RunAsync(source, "backup", "--export", "--partial", "--out", file);
        await RunAsync(source, "delete", "a/..");
        await RunAsync(source, "admin", "status");
        await RunAsync(source, "admin", "members");
        await RunAsync(source, "health");
        await RunAsync(target, "restore", "--file", file, "--url", target);

        Assert.Equal("", await RunAsync(source, "keys"));
        Assert.Equal("a/..\n", await RunAsync(target, "keys"));
        Assert.Equal("milk", await RunAsync(target, "get", "a/.."));
        using var client = Connect(target);
        await AssertMainRunLacksKeysOfAsync(client);

        async Task<string> RunAsync(string url, params string[] arguments)
        {
            using var output = new MemoryStream();
            await using var errors = new StringWriter();
            var command = CommandLine.ParseArguments(
                usesVariable || arguments.Contains("--url") ? arguments : [.. arguments, "--url", url]) with
            {
                Streams = new StandardStreams(() => Stream.Null, () => output, () => false),
            };
            var code = await command.InvokeAsync(
                TextWriter.Null, errors, name => usesVariable && name == "DYNAMOKV_URL" ? url : null, Cancellation);
            Assert.True(code == 0, $"'{string.Join(' ', arguments)}' failed: {errors}");
            return Encoding.UTF8.GetString(output.ToArray());
        }
    }

    private static DynamoKvClient Connect(string url) => new(new DynamoKvClientOptions
    {
        Nodes = { new Uri(url) },
        ConnectTimeout = Eventually.Timeout,
        AttemptTimeout = Eventually.Timeout,
    });

    private static ValueTask<string[]> ListKeysAsync(DynamoKvClient client) =>
        client.ListKeysAsync(null, Cancellation).ToArrayAsync(Cancellation);

    private async Task<string> CreateClusterAsync() =>
        (await server.PostAsync("/api/v1/runs?preset=test", null)).Json.GetProperty("base_url").GetString()!;

    private async Task AssertMainRunLacksKeysOfAsync(DynamoKvClient client)
    {
        using var main = Connect(server.Client.BaseAddress!.AbsoluteUri);
        var keys = await ListKeysAsync(client);
        Assert.NotEmpty(keys);
        Assert.Empty(keys.Intersect(await ListKeysAsync(main)));
    }
}
