using DynamoKv.Tests.Browser.Site;
using DynamoKv.Tests.Documents;
using DynamoKv.Tests.Storage;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Calls the API from a page on another port, with the manual's JavaScript example.</summary>
[Collection(BrowserCollection.Name)]
public sealed class CrossOriginBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string CallExample = """
        ([node, key, tag]) => addTag(node, key, tag).then(tags => tags.join(), error => error.message)
        """;

    private const string GetStatus = """
        ([url, options]) => fetch(url, JSON.parse(options)).then(response => `${response.status}`, () => "blocked")
        """;

    [Fact]
    public Task Example_merges_siblings_and_ignores_a_tombstone() =>
        RunExampleAsync(example => example.CheckSiblingsAsync());

    [Fact]
    public Task Example_keeps_a_write_that_follows_its_read() =>
        RunExampleAsync(example => example.CheckConcurrentWriteAsync());

    [Fact]
    public Task Example_reads_again_after_a_504_whose_write_was_stored() =>
        RunExampleAsync(example => example.CheckTimeoutAsync());

    [Fact]
    public Task Example_reports_an_invalid_request() => RunExampleAsync(example => example.CheckErrorAsync());

    [Fact]
    public Task Example_keeps_the_latest_expiry() => RunExampleAsync(example => example.CheckExpiryAsync());

    [Theory]
    [InlineData("Preference-Applied")]
    [InlineData("X-Dynamo-Context")]
    public Task Example_writes_nothing_if_a_proxy_hides_a_header(string header) =>
        RunExampleAsync(example => example.CheckHiddenHeaderAsync(header));

    [Fact]
    public Task Example_accepts_an_address_that_ends_in_a_slash() =>
        RunExampleAsync(example => example.CheckTrailingSlashAsync());

    [Fact]
    public Task A_page_can_read_the_error_for_an_extra_slash() => OpenPageAsync(async (server, page) => Assert.Equal(
        "400", await page.EvaluateAsync<string>(GetStatus, new[] { $"{server.Address}//api/v1/data/a", "{}" })));

    [Fact]
    public Task Browser_allows_a_token_and_blocks_cookies_admin_routes_and_other_origins() =>
        OpenPageAsync(async (server, page) =>
        {
            const string Batch = """
                {"method": "POST", "body": "{\"op\": \"get\", \"key\": \"a\"}",
                 "headers": {"Content-Type": "application/x-ndjson", "Authorization": "Bearer token"}}
                """;
            Task<string> FetchAsync(string path, string options = "{}") =>
                page.EvaluateAsync<string>(GetStatus, new[] { $"{server.Address}/api/v1/{path}", options });

            Assert.Equal("200", await FetchAsync("data:batch", Batch));
            Assert.Equal("200", await FetchAsync("keys"));
            Assert.Equal("blocked", await FetchAsync("keys", """{"credentials": "include"}"""));
            Assert.Equal("blocked", await FetchAsync("cluster"));

            await page.GotoAsync(page.Url.Replace("127.0.0.1", "localhost", StringComparison.Ordinal));

            Assert.Equal("blocked", await FetchAsync("data/a", """{"method": "PUT", "body": "milk"}"""));
            Assert.Equal(404, (await server.GetAsync("/api/v1/data/a")).Status);
        });

    [Fact]
    public Task A_POST_without_a_preflight_is_stored_only_for_a_listed_origin_or_the_API_reference() =>
        OpenPageAsync(async (server, page) =>
        {
            const string PlainPost = """{"method": "POST", "mode": "no-cors", "body": "theirs"}""";
            async Task<int> PostAndReadAsync(string key)
            {
                await page.EvaluateAsync(GetStatus, new[] { $"{server.Address}/buckets/b/keys/{key}", PlainPost });
                return (await server.GetAsync($"/buckets/b/keys/{key}")).Status;
            }

            Assert.Equal(200, await PostAndReadAsync("listed"));

            await page.GotoAsync(page.Url.Replace("127.0.0.1", "localhost", StringComparison.Ordinal));
            Assert.Equal(404, await PostAndReadAsync("foreign"));

            await page.GotoAsync($"{server.Address}/scalar/");
            Assert.Equal(200, await PostAndReadAsync("reference"));
        });

    private Task RunExampleAsync(Func<TagExample, Task> check) => OpenPageAsync((server, page) => check(new(
        server, (node, key, tag) => page.EvaluateAsync<string>(CallExample, new[] { node, key, tag }))));

    private async Task OpenPageAsync(Func<InterceptingServer, IPage, Task> test)
    {
        using var folder = new TemporaryFolder();
        await using var site = new StaticFileHost(folder.Path);
        await site.StartAsync();
        site.Upload("tags.html", $"<!DOCTYPE html><script>{TagExample.ReadCode("js")}</script>");
        await using var server = new InterceptingServer(new Uri(site.Address).GetLeftPart(UriPartial.Authority));
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, server.Address);
        var page = watched.Page;
        await page.GotoAsync(site.Address + "/tags.html");
        await test(server, page);
    }
}
