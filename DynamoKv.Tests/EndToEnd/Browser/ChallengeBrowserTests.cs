// Tests the layout of the challenge page in a real browser.
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class ChallengeBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string PageFitsScript = """
        () => [document.documentElement, ...document.querySelectorAll('.lesson-body, .score-body')]
          .every(box => box.scrollWidth <= box.clientWidth && box.scrollHeight <= box.clientHeight)
        """;

    [Fact]
    public async Task A_move_on_the_picture_survives_a_reload_and_the_page_does_not_scroll()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/challenges/stale-read",
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1280, Height = 720 } });
        var page = watched.Page;

        await page.Locator("svg.ring .node").First.ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = FaultText.Crash, Exact = true }).ClickAsync();
        await page.WaitForFunctionAsync("() => localStorage['dynamokv-challenge:stale-read']?.includes('crash')");
        await page.ReloadAndWaitAsync();

        await Expect(page.Locator(".moves li")).ToContainTextAsync(FaultText.Crash);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await page.WaitForFunctionAsync(PageFitsScript);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_phone_the_goal_is_in_view_and_the_ring_uses_the_full_width()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/challenges/stale-read",
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 375, Height = 667 } });
        var page = watched.Page;
        await Expect(page.Locator(".picture-surface[data-size] svg.ring")).ToBeVisibleAsync();

        await Expect(page.Locator(".challenge-verdict")).ToBeInViewportAsync(new() { Ratio = 1 });
        await PageAssert.EventuallyAsync(async () =>
        {
            var ring = (await page.Locator("svg.ring").BoundingBoxAsync())!;

            Assert.InRange(Math.Min(ring.Width, ring.Height), 345, 375);
        });
        await page.Locator(".score-foot").First.ScrollIntoViewIfNeededAsync();
        await Expect(page.Locator(".score-foot").First).ToBeInViewportAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_phone_Fix_it_starts_with_its_task_and_settings_and_draws_the_ring_after_a_test()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/challenges/fresh-reads",
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 375, Height = 667 } });
        var page = watched.Page;
        var test = page.GetByRole(AriaRole.Button, new() { Name = ChallengeText.Test, Exact = true });

        await Expect(page.Locator(".lesson-prose")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(test).ToBeInViewportAsync();
        await Expect(page.Locator(".lesson-stage")).ToBeHiddenAsync();
        await test.ClickAsync();

        await Expect(page.Locator(".picture-surface[data-size] svg.ring"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(page.Locator(".challenge-verdict")).ToBeInViewportAsync();
        watched.AssertNoErrors();
    }
}
