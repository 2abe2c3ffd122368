using DynamoKv.Client.Transport;
using DynamoKv.Web.Api.Http;

namespace DynamoKv.Tests.Api.Http;

/// <summary>Tests that a cursor continues its own listing.</summary>
public sealed class PageCursorTests(SharedServer server)
{
    [Theory]
    [InlineData("tmp/")]
    [InlineData("a.b c&\u00e9=+")]
    public async Task A_cursor_alone_continues_its_prefix_to_the_end(string prefix)
    {
        string[] keys = [prefix + "1", prefix + "2", prefix + "3"];
        var run = await CreateRunAsync([.. keys, "user/1"]);

        var page = await server.GetAsync($"{run}/keys?limit=1&prefix={Uri.EscapeDataString(prefix)}");
        var listed = page["keys"].GetStrings().ToList();
        while (GetCursor(page) is { } cursor)
        {
            page = await server.GetAsync($"{run}/keys?limit=1&cursor={cursor}");
            listed.AddRange(page["keys"].GetStrings());
        }

        Assert.Equal(keys, listed);
    }

    [Fact]
    public async Task The_longest_prefix_fits_in_a_cursor()
    {
        var prefix = new string('k', Key.MaxBytes - 1);
        var run = await CreateRunAsync(prefix + "1", prefix + "2", "z");
        var cursor = GetCursor(await server.GetAsync($"{run}/keys?limit=1&prefix={prefix}"));

        Assert.Equal([prefix + "2"], (await server.GetAsync($"{run}/keys?cursor={cursor}"))["keys"].GetStrings());
    }

    [Theory]
    [InlineData("keys?prefix=a&cursor=YTE.YQ")]
    [InlineData("keys?prefix=&cursor=YTE")]
    [InlineData("keys?prefix=a&cursor=YTE.YQ.MA")]
    public async Task A_request_may_repeat_the_prefix_of_its_cursor(string request)
    {
        var run = await CreateRunAsync("a1", "a2");

        Assert.Equal("a2", (await server.GetAsync($"{run}/{request}"))["keys"].GetStrings()[0]);
    }

    [Theory]
    [InlineData("keys?prefix=b&cursor=YTE.YQ", "with prefix 'a'")]
    [InlineData("keys?prefix=a1&cursor=YTE.YQ", "with prefix 'a'")]
    [InlineData("keys?prefix=&cursor=YTE.YQ", "with prefix 'a'")]
    [InlineData("keys?prefix=a&cursor=YTE", "without a prefix")]
    [InlineData("keys?prefix=a&cursor=YTE..MA", "without a prefix")]
    [InlineData("events?key=b&cursor=MTA.YQ", "with key 'a'")]
    [InlineData("events?key=a&cursor=MTA", "without a key")]
    public async Task A_cursor_with_another_filter_than_its_own_is_refused(string request, string origin) =>
        (await server.GetAsync($"/api/v1/{request}")).AssertProblem(400, origin, "omit 'cursor'");

    [Fact]
    public async Task A_cursor_without_a_filter_is_only_its_position()
    {
        var run = await CreateRunAsync("a1", "a2");

        Assert.Equal("YTE", GetCursor(await server.GetAsync($"{run}/keys?limit=1&cursor=")));
    }

    [Theory]
    [InlineData("continuation")]
    [InlineData("cursor")]
    public async Task A_Riak_listing_refuses_every_cursor(string name) =>
        Assert.Equal(400, (await server.GetAsync($"/buckets/carts/keys?keys=true&{name}=null")).Status);

    [Fact]
    public void The_client_sends_its_prefix_and_the_whole_cursor()
    {
        using var request = NodeRequests.CreateListing("http://node/api/v1", "a", new PageCursor("a1", "a").Encode());

        Assert.EndsWith("&prefix=a&cursor=YTE.YQ", request.RequestUri!.OriginalString, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cursor_of_events_keeps_its_key()
    {
        var run = await CreateRunAsync("other", "wanted");
        var cursor = GetCursor(await server.GetAsync($"{run}/events?key=wanted&limit=1"))!;
        var position = cursor.Split('.')[0];
        async Task<string> ListAsync(string query) =>
            (await server.GetAsync($"{run}/events?{query}"))["events"].GetRawText();

        var continued = await ListAsync($"cursor={cursor}");

        Assert.Equal(await ListAsync($"key=wanted&cursor={cursor}"), continued);
        Assert.NotEqual(await ListAsync($"cursor={position}"), continued);
    }

    [Theory]
    [InlineData("YTE.")]
    [InlineData(".YQ")]
    [InlineData("YTE.*")]
    [InlineData("YTE.YQ.YQ")]
    [InlineData("null")]
    [InlineData("None")]
    [InlineData("NULL")]
    [InlineData("undefined")]
    [InlineData("MTA.null")]
    [InlineData("YTE.YQ.None")]
    public async Task A_damaged_cursor_is_refused(string cursor)
    {
        (await server.GetAsync($"/api/v1/keys?cursor={cursor}")).AssertProblem(400, "The cursor is not valid");
        (await server.GetAsync($"/api/v1/events?cursor={cursor}")).AssertProblem(400, "The cursor is not valid");
    }

    private static string? GetCursor(BufferedResponse page) => page["next_cursor"].GetString();

    private async Task<string> CreateRunAsync(params string[] keys)
    {
        var run = server.CreateIsolatedRun();
        foreach (var key in keys)
        {
            var put = await server.PutAsync($"{run}/data/{Uri.EscapeDataString(key)}", new { value = "v" });
            Assert.Equal(200, put.Status);
        }

        return run;
    }
}
