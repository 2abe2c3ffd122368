using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Helpers that create runs and drive the Lab page through its roles and labels.</summary>
internal static class LabPageDriver
{
    /// <summary>The view names, in the order of their number-key shortcuts.</summary>
    public static readonly string[] ViewTitles = ["Ring", "Flow", "Versions", "Merkle", "State", "Log", "Plots", "Topology"];

    /// <summary>
    /// Creates a run of a built-in scenario and advances it to the given time, or to the end by default.
    /// </summary>
    public static IClusterSession CreateRun(BrowserFixture fixture, string scenario = "stale-read-under-partition", TimeSpan? until = null)
    {
        var file = ScenarioReader.Read(File.ReadAllText(Repository.GetPath($"scenarios/{scenario}.yaml"))).File!;
        var run = fixture.Runs.Create(file, seed: null);
        run.Controls!.AdvanceTo(Instant.Zero + (until ?? TimeSpan.FromHours(1)));
        return run;
    }

    public static ILocator GetPane(IPage page, string view) => HomePageDriver.GetPanel(page, GetTitle(view));

    /// <summary>Opens a path on the server and waits until keyboard shortcuts are active.</summary>
    public static async Task NavigateAsync(IPage page, BrowserFixture fixture, string path)
    {
        await page.GotoAsync(fixture.Address + path);
        await WaitUntilReadyAsync(page);
    }

    /// <summary>Waits until the Lab is visible and keyboard shortcuts are active.</summary>
    public static async Task WaitUntilReadyAsync(IPage page)
    {
        await Expect(page.Locator(".lab")).ToBeVisibleAsync();
        await page.WaitUntilReadyAsync();
    }

    /// <summary>Waits until exactly the given views are open, in the given order.</summary>
    public static Task WaitForViewsAsync(IPage page, params string[] views) =>
        Expect(page.Locator(".lab-views .pane-head h2")).ToHaveTextAsync(views.Select(GetTitle));

    /// <summary>Fails if the page is wider than the viewport, and lists the overflowing elements.</summary>
    public static async Task AssertNoHorizontalOverflowAsync(IPage page, string description)
    {
        await PageAssert.EventuallyAsync(async () =>
        {
            var overflowing = await page.EvaluateAsync<string[]>(
                """
                () => document.documentElement.scrollWidth <= innerWidth ? [] : [`${document.documentElement.scrollWidth} of ${innerWidth}`,
                  ...[...document.querySelectorAll('main *')].filter(element => element.getBoundingClientRect().right > innerWidth + 1)
                    .map(element => `${element.tagName}.${element.getAttribute('class')}`).slice(0, 12)]
                """);
            Assert.True(overflowing.Length == 0, $"{description} overflows the viewport: {string.Join(' ', overflowing)}");
        });
    }

    public static string FormatNumber(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Opens a tab of the drawer, and returns the focus to the page.</summary>
    public static async Task OpenDrawerAsync(IPage page, string tab)
    {
        if (await page.Locator(".drawer-button").GetAttributeAsync("aria-expanded") == "false")
        {
            await page.Locator(".drawer-button").PressAsync("Enter");
        }

        var button = HomePageDriver.GetButton(page.Locator(".drawer-tabs"), tab);
        await button.PressAsync("Enter");
        await Expect(button).ToHaveAttributeAsync("aria-pressed", "true");
        await button.BlurAsync();
    }

    private static string GetTitle(string view) => ViewCatalog.Find(Enum.Parse<ViewKind>(view))!.Title;
}
