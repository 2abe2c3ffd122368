using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Manual;
using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests the manual of the published static site, which the host serves from a subfolder.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteManualTests(StaticSiteFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_site_has_the_files_of_the_server_and_every_link_resolves()
    {
        using var client = new HttpClient();
        var crawler = new ManualCrawler(client, new Uri($"{fixture.Address}/"));

        await crawler.CrawlAsync();

        ProblemAssert.None(crawler.Problems);
        Assert.Equal(ManualSite.BuiltIn.Files.Keys, crawler.Files.ToList());
        ProblemAssert.None(
            crawler.Files.Where(path => !ReadManualFile(path).AsSpan().SequenceEqual(ManualSite.BuiltIn.Files[path])));
    }

    /// <summary>The service worker's list has every file that the app loads at startup or in the background.</summary>
    [Fact]
    public void The_app_downloads_neither_the_manual_nor_its_renderer()
    {
        var files = File.ReadAllText(Path.Combine(fixture.Folder, "sw-files.js"));

        Assert.Contains("_framework/DynamoKv.UI.", files, StringComparison.Ordinal);
        Assert.DoesNotMatch("(?i)manual|markdig", files);
    }

    [Fact]
    public async Task The_manual_opens_from_help_under_the_service_worker_and_links_to_a_lesson()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, fixture.Address, "/help/");
        await watched.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null", null,
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });

        var manual = await watched.Page.Context.RunAndWaitForPageAsync(
            () => watched.Page.GetByRole(AriaRole.Link, new() { Name = HelpPageText.ManualConcepts }).ClickAsync());

        await Expect(manual.Locator("h1")).ToHaveTextAsync("How Dynamo works");
        await manual.GetByRole(AriaRole.Link, new() { Name = "Lesson 1", Exact = true }).ClickAsync();
        await Expect(manual.Locator("main h1")).ToContainTextAsync(LessonFiles.Load("two-calls").Title,
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        Assert.StartsWith($"{fixture.Address}/lessons/two-calls", manual.Url, StringComparison.Ordinal);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_search_opens_the_matching_section()
    {
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, fixture.Address);
        var page = watched.Page;
        string GetAddress(string path, string section) => $"{fixture.Address}/{ManualAddress.Of(path, section)}";

        await page.GotoAsync($"{fixture.Address}/{ManualAddress.Folder}operate/upgrade.html");

        await page.GetByRole(AriaRole.Searchbox).FillAsync("disk is full");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(GetAddress("operate/troubleshoot", "a-full-disk"));
        watched.AssertNoErrors();
    }

    private byte[] ReadManualFile(string path) =>
        File.ReadAllBytes(Path.Combine(fixture.Folder, ManualAddress.Folder, path));
}
