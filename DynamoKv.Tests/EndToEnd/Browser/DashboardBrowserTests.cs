// Tests the layout, accessibility and controls of the cluster dashboard in a simulation.
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class DashboardBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_dashboard_shows_a_crash_in_one_window_and_on_a_phone()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/lab/main");
        var page = watched.Page;
        await page.Locator("[aria-controls=lab-more]").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = LabText.StartNewRun }).ClickAsync();
        await Expect(page.Locator(".where-run")).ToBeAttachedAsync();
        await page.Locator("#places a[href=cluster]").ClickAsync();
        var menu = page.Locator("tr[data-node] button").Last;
        await menu.PressAsync("Enter");
        await Expect(page.Locator(".node-details")).ToBeFocusedAsync();
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await page.GetByRole(AriaRole.Button, new() { Name = "Crash", Exact = true }).PressAsync("Enter");

        await Expect(menu).ToBeFocusedAsync();
        await Expect(page.Locator(".cluster-health")).ToContainTextAsync("is down");
        await Expect(page.Locator(".traffic")).ToContainTextAsync("is down");
        await AssertLayoutAsync(page);
        await page.Locator("a[href='cluster/repairs']").ClickAsync();
        await Expect(page.Locator(".replica-pairs")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_link_opens_the_commands_for_a_real_cluster()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/cluster?start=real");
        var dialog = watched.Page.Locator(".mud-dialog");

        await Expect(dialog.Locator("code", new() { HasText = "--founders" })).ToHaveCountAsync(3);
        await dialog.GetByRole(AriaRole.Button, new() { Name = ShortcutText.Close }).ClickAsync();
        await Expect(dialog).ToHaveCountAsync(0);
        await watched.Page.GetByText(ClusterPageText.StartButton).ClickAsync();
        await Expect(dialog).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    /// <summary>Checks an open dashboard in a small window, and then in the dark theme on a phone.</summary>
    internal static async Task AssertLayoutAsync(IPage page)
    {
        await page.SetViewportSizeAsync(1280, 720);
        await Expect(page.Locator(".dashboard")).ToBeInViewportAsync(new() { Ratio = 1 });
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(await page.EvaluateAsync<int>("document.documentElement.scrollHeight"), 0, 720));
        await Expect(page.Locator("tr[data-node] button").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await PictureGeometry.FindProblemsAsync(page, "window"));
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);

        await page.SetViewportSizeAsync(375, 1600);
        await MonitoredBrowserPage.SetColorSchemeAsync(page, ColorScheme.Dark);
        Assert.Empty(await PictureGeometry.FindProblemsAsync(page, "phone"));
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(await page.EvaluateAsync<int>("document.documentElement.scrollWidth"), 0, 375));
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page, isRecheck: true);
    }
}
