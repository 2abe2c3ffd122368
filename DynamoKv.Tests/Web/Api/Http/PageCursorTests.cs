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
    [InlineData("a", "a2")]
    [InlineData("b", "b1")]
    [InlineData("", "a2 b1")]
    public async Task An_explicit_prefix_wins(string prefix, string expected)
    {
        var run = await CreateRunAsync("a1", "a2", "b1");
        var cursor = GetCursor(await server.GetAsync($"{run}/keys?limit=1&prefix=a"));

        var page = await server.GetAsync($"{run}/keys?limit=2&prefix={prefix}&cursor={cursor}");

        Assert.Equal(expected.Split(' '), page["keys"].GetStrings());
    }

    [Fact]
    public async Task A_cursor_without_a_filter_takes_the_filter_of_the_request()
    {
        const string AfterA1 = "YTE";
        var run = await CreateRunAsync("a1", "a2", "b1");

        var filtered = await server.GetAsync($"{run}/keys?prefix=a&cursor={AfterA1}");
        var unfiltered = await server.GetAsync($"{run}/keys?limit=2&cursor={AfterA1}");

        Assert.Equal(AfterA1, GetCursor(await server.GetAsync($"{run}/keys?limit=1")));
        Assert.Equal(["a2"], filtered["keys"].GetStrings());
        Assert.Equal(["a2", "b1"], unfiltered["keys"].GetStrings());
    }

    [Fact]
    public void The_client_sends_its_prefix_and_the_whole_cursor()
    {
        using var request = NodeRequests.CreateListing("http://node/api/v1", "a", new PageCursor("a1", "a").Encode());

        Assert.EndsWith("&prefix=a&cursor=YTE.YQ", request.RequestUri!.OriginalString, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cursor_of_events_keeps_its_key_unless_the_request_names_another()
    {
        var run = await CreateRunAsync("other", "wanted");
        var cursor = GetCursor(await server.GetAsync($"{run}/events?key=wanted&limit=1"))!;
        var position = cursor.Split('.')[0];
        async Task<string> ListAsync(string query) =>
            (await server.GetAsync($"{run}/events?{query}"))["events"].GetRawText();

        var continued = await ListAsync($"cursor={cursor}");

        Assert.Equal(await ListAsync($"key=wanted&cursor={position}"), continued);
        Assert.NotEqual(await ListAsync($"cursor={position}"), continued);
        Assert.Equal(await ListAsync($"key=other&cursor={position}"), await ListAsync($"key=other&cursor={cursor}"));
    }

    [Theory]
    [InlineData("YTE.")]
    [InlineData(".YQ")]
    [InlineData("YTE.*")]
    [InlineData("YTE.YQ.YQ")]
    public async Task A_damaged_cursor_is_refused(string cursor) =>
        (await server.GetAsync($"/api/v1/keys?cursor={cursor}")).AssertProblem(400, "The cursor is not valid");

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
