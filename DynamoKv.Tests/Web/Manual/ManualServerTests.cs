using AngleSharp.Html.Parser;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Web.Manual;

namespace DynamoKv.Tests.Manual;

/// <summary>Tests the manual as a server serves it.</summary>
public sealed class ManualServerTests(SharedServer server)
{
    private const string Page = "/help/manual/operate/install.html";

    [Fact]
    public Task Every_link_anchor_and_picture_resolves() =>
        AssertEverythingResolvesAsync(server.Client, server.Client.BaseAddress!);

    [Slow]
    [Fact]
    public async Task Every_link_anchor_and_picture_resolves_under_a_base_path()
    {
        await using var prefixed = await RealServer.StartAsync("--DynamoKv:Proxy:BasePath=/course/kv");
        using var client = new HttpClient();
        var token = TestContext.Current.CancellationToken;

        await AssertEverythingResolvesAsync(client, new Uri($"{prefixed.Address}/course/kv/"));

        using var index = await client.GetAsync($"{prefixed.Address}/course/kv/help/manual", token);
        Assert.Equal("/course/kv/help/manual/index.html", index.RequestMessage!.RequestUri!.AbsolutePath);
        using var missing = await client.GetAsync($"{prefixed.Address}/course/kv/help/manual/a/b/c", token);
        Assert.Contains(
            "href=\"/course/kv/help/manual/tutorial.html\"",
            await missing.Content.ReadAsStringAsync(token),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/help/manual")]
    [InlineData("/help/manual/")]
    public async Task The_folder_redirects_to_the_index(string path) =>
        Assert.Equal("/help/manual/index.html", (await server.GetAsync(path)).Headers["Location"]);

    [Theory]
    [InlineData("examples/cart.py")]
    [InlineData("examples/testing/conftest.py")]
    [InlineData("examples/testing/cluster.mjs")]
    public async Task A_program_to_copy_is_served_as_text(string path)
    {
        var response = await server.GetAsync($"/help/manual/{path}");

        Assert.Equal(File.ReadAllText(Repository.GetPath(path)), response.Text);
        Assert.StartsWith("text/plain", response.Headers["Content-Type"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("operate/gone.html")]
    [InlineData("operate/install.html/")]
    [InlineData("adr/0004-dependencies.html")]
    [InlineData("contributing/testing.html")]
    [InlineData("scenarios/lessons/n-r-w.yaml")]
    [InlineData("..%2F..%2Fscenarios%2Flessons%2Fn-r-w.yaml")]
    public async Task An_unknown_page_returns_404_with_the_contents(string path)
    {
        var response = await server.GetAsync($"/help/manual/{path}");

        var page = new HtmlParser().ParseDocument(response.Text);
        Assert.Equal((404, "Page not found · DynamoKv manual"), (response.Status, page.Title));
        Assert.NotNull(page.QuerySelector(".manual-sidebar a[href='/help/manual/operate/install.html']"));
    }

    [Fact]
    public async Task A_page_has_the_security_policy_of_the_other_pages() => Assert.Equal(
        (await server.GetAsync("/help")).Headers["Content-Security-Policy"],
        (await server.GetAsync(Page)).Headers["Content-Security-Policy"]);

    [Fact]
    public async Task An_unchanged_page_is_not_sent_again()
    {
        var tag = (await server.GetAsync(Page)).Headers["ETag"];

        Assert.Equal(304, (await server.GetAsync(Page, ("If-None-Match", tag))).Status);
        Assert.Equal(200, (await server.GetAsync("/help/manual/index.html", ("If-None-Match", tag))).Status);
    }

    [Slow]
    [Fact]
    public async Task A_server_with_access_tokens_requires_a_sign_in()
    {
        await using var secured = new AuthenticatedServer();

        var anonymous = await secured.GetAsync(Page, ("Accept", "text/html"));
        var signedIn = await secured.GetAsync(Page, ("Cookie", await secured.SignInAsync()));

        Assert.StartsWith("/sign-in?", anonymous.Headers["Location"], StringComparison.Ordinal);
        Assert.Equal(200, signedIn.Status);
    }

    private static async Task AssertEverythingResolvesAsync(HttpClient client, Uri application)
    {
        var crawler = new ManualCrawler(client, application);

        await crawler.CrawlAsync();

        ProblemAssert.None(crawler.Problems);
        Assert.Equal(ManualSite.BuiltIn.Files.Keys, crawler.Files.ToList());
    }
}
