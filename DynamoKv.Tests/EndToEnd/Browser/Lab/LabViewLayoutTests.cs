// Tests every Lab view in a real browser: alone and side by side, in both themes and widths, and as a diagram and
// a table.
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class LabViewLayoutTests(BrowserFixture fixture) : BrowserTest
{
    private static readonly string[][] ViewGroups = [["Ring", "Flow", "Versions"], ["Merkle", "State", "Log"], ["Plots", "Topology", "Ring"]];

    /// <summary>
    /// Two combinations cover both themes and both widths, because the theme affects only colors and the width affects
    /// only layout.
    /// </summary>
    internal static readonly (ColorScheme Scheme, int Width)[] ThemesAndWidths = [(ColorScheme.Light, 1440), (ColorScheme.Dark, 375)];

    [Fact]
    public async Task Views_are_accessible_and_fit_in_every_theme_and_width()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, new BrowserNewContextOptions { ColorScheme = ColorScheme.Light });
        var page = watched.Page;
        List<string> findings = [];
        foreach (var views in ViewGroups)
        {
            await OpenViewsAsync(page, run.Name, run.LastEvent - 1, views);
            foreach (var themeAndWidth in ThemesAndWidths)
            {
                await SetThemeAndWidthAsync(page, themeAndWidth.Scheme, themeAndWidth.Width);
                var isRecheck = themeAndWidth != ThemesAndWidths[0];
                await LabPageDriver.AssertNoHorizontalOverflowAsync(page, $"{string.Join('+', views)} {themeAndWidth}");
                if (views == ViewGroups[0])
                {
                    findings.AddRange(await AccessibilityAudit.FindSeriousViolationsAsync(page, isRecheck));
                }
                else
                {
                    findings.AddRange(await AccessibilityAudit.FindSeriousViolationsAsync(page.Locator(".lab-views"), isRecheck));
                }

                await page.Keyboard.PressAsync("t");
                foreach (var view in views)
                {
                    await Expect(LabPageDriver.GetPane(page, view).GetByRole(AriaRole.Table).First).ToBeVisibleAsync();
                }

                await LabPageDriver.AssertNoHorizontalOverflowAsync(page, $"{string.Join('+', views)} as tables {themeAndWidth}");
                if (!isRecheck || views == ViewGroups[0]) // All tables use the same colors.
                {
                    findings.AddRange(await AccessibilityAudit.FindSeriousViolationsAsync(page.Locator(".lab-views"), isRecheck));
                }

                await page.Keyboard.PressAsync("t");
                await Expect(HomePageDriver.GetButton(LabPageDriver.GetPane(page, views[0]), "Table")).ToBeVisibleAsync();
            }
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings.Distinct()));
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(1440)]
    [InlineData(375)]
    public async Task Each_view_fits_the_viewport_alone_and_next_to_another_view(int width)
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture, new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = 900 } });
        var page = watched.Page;
        await OpenViewsAsync(page, run.Name, run.LastEvent / 2, ["Plots"]);
        var last = "Plots";
        for (var number = 1; number <= LabPageDriver.ViewTitles.Length; number++)
        {
            var view = LabPageDriver.ViewTitles[number - 1];
            if (view != last)
            {
                await page.Keyboard.PressAsync($"Shift+Digit{number}");
                await LabPageDriver.WaitForViewsAsync(page, last, view);
                await LabPageDriver.AssertNoHorizontalOverflowAsync(page, $"{last}+{view}");
                await page.Keyboard.PressAsync(LabPageDriver.FormatNumber(number));
            }

            await LabPageDriver.WaitForViewsAsync(page, view);
            await LabPageDriver.AssertNoHorizontalOverflowAsync(page, view);
            last = view;
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Views_stay_readable_side_by_side_and_on_a_phone()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture,
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1440, Height = 900 } });
        var page = watched.Page;
        await OpenViewsAsync(page, run.Name, run.LastEvent, ["Ring", "Flow", "Versions"]);
        foreach (var view in (string[])["Ring", "Flow", "Versions"])
        {
            await PageAssert.EventuallyAsync(async () =>
                Assert.True((await LabPageDriver.GetPane(page, view).BoundingBoxAsync())!.Width > 430, $"{view} is too narrow."));
        }

        await SetThemeAndWidthAsync(page, ColorScheme.Light, 375);
        await page.ReloadAndWaitAsync();
        await LabPageDriver.WaitUntilReadyAsync(page);
        await page.WaitForFunctionAsync("""
            () => {
              const frame = document.querySelector('.versions-view .picture').getBoundingClientRect();
              const cards = [...document.querySelectorAll('.version')].map(card => card.getBoundingClientRect());
              return cards.length > 0 && cards.every(card => card.left >= frame.left && card.right <= frame.right && card.top >= frame.top && card.bottom <= frame.bottom);
            }
            """);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_300_character_key_without_spaces_does_not_overflow_the_page()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture,
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1440, Height = 900 } });
        var page = watched.Page;
        var key = new string('k', 300);
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=ring,versions&k={key}");
        await Expect(LabPageDriver.GetPane(page, "Versions").Locator(".empty-view")).ToContainTextAsync(key);
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, "The Lab");
        await page.GotoAndWaitAsync($"{fixture.Address}/keys/{key}");
        await Expect(page.Locator("h1")).ToContainTextAsync(key);
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, "The page of the key");
        watched.AssertNoErrors();
    }

    internal static async Task SetThemeAndWidthAsync(IPage page, ColorScheme scheme, int width)
    {
        await page.SetViewportSizeAsync(width, 900);
        await MonitoredBrowserPage.SetColorSchemeAsync(page, scheme);
    }

    private async Task OpenViewsAsync(IPage page, string run, long number, string[] views)
    {
        var viewList = string.Join(',', views).ToLowerInvariant();
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run}?e={LabPageDriver.FormatNumber(number)}&v={viewList}&sel=node:A&k=cart:alice");
        await LabPageDriver.WaitForViewsAsync(page, views);
    }
}
