using System.Text.Json;
using DynamoKv.Tests.Api;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Documents;

/// <summary>What the manual promises about its function that adds a tag, in any language.</summary>
/// <param name="server">The server that the example calls.</param>
/// <param name="call">Calls it with an address, a key and a tag. Returns the joined tags, or the error message.</param>
internal sealed class TagExample(InterceptingServer server, Func<string, string, string, Task<string>> call)
{
    private const string Key = "tags/50% ü?";

    private static readonly string KeyPath = InterceptingServer.GetPath(Key);

    /// <summary>Returns the manual's only code block in a language.</summary>
    public static string ReadCode(string language)
    {
        var page = File.ReadAllText(Repository.GetPath("docs/build/other-languages.md")).ReplaceLineEndings("\n");
        return Assert.Single(page.Split($"```{language}\n").Skip(1)).Split("```")[0];
    }

    public async Task CheckSiblingsAsync()
    {
        var emptyContext = (await server.GetAsync(KeyPath)).Headers["X-Dynamo-Context"];
        var deleted = await server.PutAsync(KeyPath + "?w=3", new { value = """["old"]""", context = emptyContext });
        await server.SendAsync(
            HttpMethod.Delete, KeyPath + "?w=3", null, ("X-Dynamo-Context", deleted.Headers["X-Dynamo-Context"]));
        await server.PutAsync(KeyPath + "?w=3", new { value = """["sea","sun"]""", context = emptyContext });
        await server.PutAsync(KeyPath + "?w=3", new { value = """["café","sun"]""", context = emptyContext });
        Assert.Equal(3, (await server.GetAsync(KeyPath))["siblings"].GetArrayLength());

        Assert.Equal("café,dune,sea,sun", await AddTagAsync(Key, "dune"));

        Assert.Equal(["café,dune,sea,sun"], await ReadSiblingsAsync());
    }

    public async Task CheckConcurrentWriteAsync()
    {
        server.BeforeNextPut(() => server.PutAsync(KeyPath + "?w=3", new { value = """["sun"]""" }));

        Assert.Equal("dune", await AddTagAsync(Key, "dune"));

        Assert.Equal(["dune", "sun"], await ReadSiblingsAsync());
    }

    public async Task CheckTimeoutAsync()
    {
        await AddTagAsync(Key, "sun");
        string[]? beforeRetry = null;
        await server.TimeOutNextPutAsync(
            Key, afterward: () => server.BeforeNextPut(async () => beforeRetry = await ReadSiblingsAsync()));

        Assert.Equal("dune,sun", await AddTagAsync(Key, "dune"));

        Assert.Equal([504], server.TimeoutStatuses);
        Assert.NotNull(beforeRetry);
        Assert.Equal(["dune,sun"], beforeRetry);
        Assert.Equal(["dune,sun"], await ReadSiblingsAsync());
    }

    public async Task CheckErrorAsync()
    {
        var longKey = new string('k', 2_000);
        var refusal = (await server.GetAsync(InterceptingServer.GetPath(longKey))).AssertProblem(400);

        Assert.Equal(refusal["error"].GetString(), await AddTagAsync(longKey, "dune"));
    }

    public async Task CheckExpiryAsync()
    {
        var context = (await server.GetAsync(KeyPath)).Headers["X-Dynamo-Context"];
        await server.PutAsync(KeyPath + "?w=3", new { value = """["sea"]""", context, ttl_seconds = 900 });
        await server.PutAsync(KeyPath + "?w=3", new { value = """["sun"]""", context, ttl_seconds = 600 });
        var expiries = await ReadExpiriesAsync();
        Assert.Equal(2, expiries.OfType<double>().Distinct().Count());

        await AddTagAsync(Key, "dune");

        // The server converts the expiry to a TTL when it parses the request, shortly before the put starts.
        Assert.Equal(expiries.Max()!.Value, Assert.Single(await ReadExpiriesAsync())!.Value, tolerance: 0.02);

        await server.PutAsync(KeyPath + "?w=3", new { value = """["forever"]""", context });
        await AddTagAsync(Key, "dune");

        Assert.Null(Assert.Single(await ReadExpiriesAsync()));
    }

    public async Task CheckHiddenHeaderAsync(string header)
    {
        await server.PutAsync(KeyPath + "?w=3", new { value = """["sun"]""" });
        server.InterceptNext(HttpMethods.Get, (context, next) =>
        {
            context.Response.OnStarting(() => Task.FromResult(context.Response.Headers.Remove(header)));
            return next(context);
        });

        Assert.Contains("proxy", await AddTagAsync(Key, "dune"), StringComparison.Ordinal);

        Assert.Equal(["sun"], await ReadSiblingsAsync());
    }

    public async Task CheckTrailingSlashAsync() => Assert.Equal("dune", await call(server.Address + "/", Key, "dune"));

    private Task<string> AddTagAsync(string key, string tag) => call(server.Address, key, tag);

    private async Task<double?[]> ReadExpiriesAsync() =>
    [
        .. (await server.GetAsync(KeyPath + "?r=3"))["siblings"].EnumerateArray().Select(double? (sibling) =>
            sibling.TryGetProperty("expires_at", out var time) && time.ValueKind == JsonValueKind.Number
                ? time.GetDouble()
                : null),
    ];

    private async Task<string[]> ReadSiblingsAsync() =>
    [
        .. (await server.GetAsync(KeyPath + "?r=3"))["siblings"].EnumerateArray()
            .Select(sibling => JsonElement.Parse(sibling.GetProperty("value").GetString()!))
            .Select(tags => string.Join(',', tags.GetStrings()))
            .Order(StringComparer.Ordinal),
    ];
}
