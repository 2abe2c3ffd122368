using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Browser.Site;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests a picture in a frame on a course page that belongs to another site.</summary>
[Collection(BrowserCollection.Name)]
public sealed class EmbeddedPictureBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>Makes storage throw, as it does in a cross-site frame when third-party cookies are blocked.</summary>
    private const string BlockStorageScript = """
        for (const name of ['localStorage', 'sessionStorage']) {
          Object.defineProperty(window, name, { get() { throw new DOMException('Access is denied.', 'SecurityError'); } });
        }
        """;

    [Fact]
    public async Task Embed_code_recreates_its_moment_in_a_frame_on_a_listed_site_only()
    {
        var (code, caption) = await CopyEmbedCodeAsync();
        using var folder = new TemporaryFolder();
        await using var course = new StaticFileHost(folder.Path);
        await course.StartAsync();
        var listedSite = course.Address.Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        var origin = new Uri(listedSite).GetLeftPart(UriPartial.Authority);
        // Like a restarted server, this one has never seen the run.
        await using var server = await RealServer.StartAsync($"--DynamoKv:Security:FrameAncestors={origin}");
        course.Upload(
            "week-1.html", "<!DOCTYPE html>" + code.Replace(fixture.Address, server.Address, StringComparison.Ordinal));
        await using var visitor = await MonitoredBrowserPage.CreateAsync(fixture.Browser, server.Address);
        var (page, context) = (visitor.Page, visitor.Page.Context);
        await context.AddInitScriptAsync(BlockStorageScript);

        await page.GotoAsync(listedSite + "/week-1.html");

        var frame = page.FrameLocator("iframe");
        var link = frame.GetByRole(AriaRole.Link, new() { Name = PictureText.OpenLab });
        var rewind = frame.GetByRole(AriaRole.Button, new() { Name = PictureText.Rewind });
        await Expect(frame.Locator("a[href^='lab/run-'][href*='did=']")).ToBeVisibleAsync();
        await Expect(frame.Locator(".picture-caption")).ToHaveTextAsync(caption);
        await Expect(link).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Equal("BODY", await page.EvaluateAsync<string>("() => document.activeElement.tagName"));
        await frame.GetByRole(AriaRole.Button, new() { Name = PlaybackText.Play, Exact = true }).ClickAsync();
        await Expect(frame.Locator(".picture-caption")).Not.ToHaveTextAsync(caption);
        await rewind.ClickAsync();
        await Expect(frame.Locator(".picture-caption")).ToHaveTextAsync(caption);
        Assert.Empty(await context.CookiesAsync());

        await page.RunAndWaitForConsoleMessageAsync(
            () => page.GotoAsync(course.Address + "/week-1.html"),
            new() { Predicate = message => message.Text.Contains("frame-ancestors", StringComparison.Ordinal) });
        await Expect(frame.Locator(".picture-page")).ToHaveCountAsync(0);
    }

    private async Task<(string Code, string Caption)> CopyEmbedCodeAsync()
    {
        var run = fixture.Runs.Create(null);
        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(3), TestContext.Current.CancellationToken);
        run.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        await using var author = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lab/{run.Name}?e={run.LastEvent}",
                new() { Permissions = ["clipboard-read", "clipboard-write"] });
        var page = author.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await page.GetByRole(AriaRole.Button, new() { Name = LabControlText.ShareLabel }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = PictureText.Present, Exact = true }).ClickAsync();
        await Expect(page.Locator(".picture-caption")).Not.ToBeEmptyAsync();
        var caption = await page.Locator(".picture-caption").InnerTextAsync();
        Assert.NotEmpty(caption);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await page.GetByRole(AriaRole.Link, new() { Name = PictureText.OpenLab }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = LabControlText.ShareLabel }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = PictureText.CopyEmbed }).ClickAsync();
        await Expect(page.GetByText(PictureText.FramingBlocked)).ToBeVisibleAsync();
        author.AssertNoErrors();
        return (await page.EvaluateAsync<string>("() => navigator.clipboard.readText()"), caption);
    }
}
