// Tests starting, monitoring, canceling and viewing experiments in a real browser.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed partial class ExperimentBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task An_experiment_keeps_running_after_the_browser_closes()
    {
        long before;
        await using (var first = await OpenAsync("/experiments/published/pbs-table-4/full"))
        {
            await Expect(first.Page.Locator(".standing")).ToBeVisibleAsync();
            await OpenSavedListAsync(first.Page);
            var row = GetNewestRow(first.Page);
            await Expect(row).ToContainTextAsync("▶ running");
            await Expect(row)
                .ToContainTextAsync(ProgressRateRegex(), new() { Timeout = ChromiumLauncher.LongTimeoutMs });
            await Expect(row.GetByRole(AriaRole.Progressbar)).ToBeVisibleAsync();
            before = await ReadCompletedPartsAsync(row);
            first.AssertNoErrors();
        }

        await using var watched = await OpenAsync("/experiments/saved");
        var found = GetNewestRow(watched.Page);
        await Expect(found).ToContainTextAsync("▶ running");
        await Expect(found).ToContainTextAsync(ProgressRateRegex(), new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await ReadCompletedPartsAsync(found) >= before));
        await GetActionButton(found, "Cancel").PressAsync("Enter");
        await Expect(found)
            .ToContainTextAsync($"■ {ExperimentText.Cancelled}", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        var kept = await ReadCompletedPartsFromResultsPageAsync(watched.Page);
        Assert.True(kept > 0, "The completed parts were lost.");

        await GetActionButton(GetNewestRow(watched.Page), ExperimentText.Resume).PressAsync("Enter");
        await Expect(GetNewestRow(watched.Page))
            .ToContainTextAsync(ProgressRateRegex(), new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await ReadCompletedPartsAsync(GetNewestRow(watched.Page)) > kept));
        await GetActionButton(GetNewestRow(watched.Page), "Cancel").PressAsync("Enter");
        await Expect(GetNewestRow(watched.Page))
            .ToContainTextAsync($"■ {ExperimentText.Cancelled}", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Experiment_results_are_accessible_on_a_phone()
    {
        await using var watched = await OpenAsync("/experiments/published/figure-3", onPhone: ColorScheme.Light);
        var page = watched.Page;
        await Expect(page.Locator(".standing")).ToBeVisibleAsync();
        await OpenSavedListAsync(page);
        var row = page.Locator("tbody tr", new() { HasText = "figure-3" });
        await Expect(row)
            .ToContainTextAsync($"✓ {ExperimentText.Done}", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await AssertAccessibleAsync(page);

        await FollowLinkAsync(page, row.GetByRole(AriaRole.Link));
        await Expect(page.GetByText(TextTemplate.Format(ExperimentText.Verdict, "✓ yes"))).ToBeVisibleAsync();
        await HomePageDriver.GetButton(page.Locator("main"), "Prepare downloads").PressAsync("Enter");
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = "figure-3.json" }).PressAsync("Enter"));
        Assert.Contains("\"agrees\": \"yes\"", await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken), StringComparison.Ordinal);
        await AssertAccessibleAsync(page);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_gallery_and_a_published_plot_are_accessible_on_a_phone()
    {
        await using var watched = await OpenAsync("/experiments", onPhone: ColorScheme.Dark);
        var page = watched.Page;
        await AssertAccessibleAsync(page);

        await OpenPublishedAsync(page, "exponential-closed-form");
        await Expect(page.Locator(".standing"))
            .ToContainTextAsync($"✓ {ExperimentText.Done}", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(page.Locator("main section").First.GetByRole(AriaRole.Img).First).ToBeVisibleAsync();
        await AssertAccessibleAsync(page);
        watched.AssertNoErrors();
    }

    private static async Task AssertAccessibleAsync(IPage page)
    {
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, page.Url);
    }

    // The heading receives focus when the next page has loaded. Keys pressed before then are lost.
    private static async Task FollowLinkAsync(IPage page, ILocator link)
    {
        await link.PressAsync("Enter");
        await Expect(page.Locator("main h1")).ToBeFocusedAsync();
    }

    private static async Task OpenPublishedAsync(IPage page, string name)
    {
        await page.Locator($"a[href='experiments/published/{name}']").PressAsync("Enter");
        await Expect(page.Locator(".standing")).ToBeVisibleAsync();
        await Expect(page.Locator("main h1")).ToBeFocusedAsync();
    }

    private static Task OpenSavedListAsync(IPage page) =>
        FollowLinkAsync(page, page.GetByRole(AriaRole.Link, new() { Name = ExperimentText.Back }));

    private static ILocator GetNewestRow(IPage page) => page.Locator("tbody tr").First;

    private static ILocator GetActionButton(ILocator row, string name) =>
        row.GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { NameRegex = new Regex($"^{name}") });

    private static async Task<long> ReadCompletedPartsAsync(ILocator row) =>
        ParseCompletedParts(await row.Locator(".experiment-progress span").InnerTextAsync());

    // Opens the experiment's page, reads the number of completed parts, and returns to the list.
    private static async Task<long> ReadCompletedPartsFromResultsPageAsync(IPage page)
    {
        await FollowLinkAsync(page, GetNewestRow(page).GetByRole(AriaRole.Link));
        var done = ParseCompletedParts(await page.Locator(".standing .experiment-progress span").InnerTextAsync());
        await OpenSavedListAsync(page);
        return done;
    }

    private static long ParseCompletedParts(string text) =>
        long.Parse(
            CompletedPartsRegex().Match(text).Groups[1].Value, NumberStyles.AllowThousands,
            CultureInfo.InvariantCulture);

    private async Task<MonitoredBrowserPage> OpenAsync(string path, ColorScheme? onPhone = null)
    {
        var watched = await (onPhone is { } scheme ? MonitoredBrowserPage.OpenOnPhoneAsync(fixture, path, scheme) : MonitoredBrowserPage.OpenAsync(fixture, path));
        await Expect(watched.Page.Locator("main h1")).ToBeVisibleAsync();
        return watched;
    }

    [GeneratedRegex("[1-9][0-9,]* of [0-9,]+ parts, [0-9.]+ per second, [0-9]+ (s|min) remaining")]
    private static partial Regex ProgressRateRegex();

    [GeneratedRegex("([0-9,]+) of [0-9,]+ parts")]
    private static partial Regex CompletedPartsRegex();
}
