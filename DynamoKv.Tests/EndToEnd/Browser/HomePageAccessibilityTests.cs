// Tests the accessibility of the start page: themes, keyboard and assistive technology.
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class HomePageAccessibilityTests(BrowserFixture fixture) : BrowserTest
{
    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task The_theme_follows_the_system_color_scheme(ColorScheme scheme)
    {
        await using var watched = await OpenAsync(scheme);

        await PageAssert.EventuallyAsync(async () =>
        {
            var brightness = await watched.Page.EvaluateAsync<double>(
                "() => getComputedStyle(document.body).backgroundColor.match(/[0-9.]+/g).slice(0, 3).reduce((sum, part) => sum + Number(part), 0) / 3");

            Assert.True(scheme == ColorScheme.Dark ? brightness < 100 : brightness > 180, $"The background's brightness is {brightness:0} of 255.");
        });
        await Expect(watched.Page.Locator("html")).ToHaveCSSAsync("color-scheme", scheme == ColorScheme.Dark ? "dark" : "light");
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task The_start_page_has_no_serious_accessibility_violations(ColorScheme scheme)
    {
        await using var watched = await OpenAsync(scheme);

        await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);
    }

    [Fact]
    public async Task The_start_page_can_be_controlled_by_keyboard_alone()
    {
        await using var watched = await OpenAsync(ColorScheme.Light);
        var keyboard = watched.Page.Keyboard;

        await keyboard.PressAsync("Space");
        await Expect(HomePageDriver.GetPlaybackButton(watched.Page, "Play")).ToBeVisibleAsync();
        var here = await HomePageDriver.GetCurrentEventAsync(watched.Page);
        await keyboard.PressAsync("ArrowLeft");
        await HomePageDriver.ExpectEventAsync(watched.Page, here - 1);
        await keyboard.PressAsync("?");
        await watched.Page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { Name = "Close" }).PressAsync("Escape");
        await Expect(watched.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_ring_diagram_has_a_table_view()
    {
        await using var watched = await OpenAsync(ColorScheme.Light);

        await watched.Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = RunPageText.ShowTable }).ClickAsync();

        await Expect(watched.Page.GetByRole(AriaRole.Table).Filter(new LocatorFilterOptions { HasTextRegex = new Regex(RunPageText.OwnershipColumn) })).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    private async Task<MonitoredBrowserPage> OpenAsync(ColorScheme scheme)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/", new BrowserNewContextOptions { ColorScheme = scheme });
        await HomePageDriver.WaitUntilLoadedAsync(watched.Page);
        return watched;
    }
}
