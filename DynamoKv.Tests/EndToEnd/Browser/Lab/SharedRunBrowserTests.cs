// Tests several users sharing one run, and a server restart while a page is open.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class SharedRunBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task Two_browsers_on_one_run_share_actions_but_not_playback_positions()
    {
        var run = fixture.Runs.Create(seed: 10);
        await using var left = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?v=ring");
        await using var right = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?v=log");
        await LabPageDriver.WaitUntilReadyAsync(left.Page);
        await LabPageDriver.WaitUntilReadyAsync(right.Page);

        await LabPageDriver.OpenDrawerAsync(left.Page, LabControlText.TabNodes);
        await LabPageDriver.OpenDrawerAsync(right.Page, LabControlText.TabNodes);
        var leftPosition = await HomePageDriver.PauseAsync(left.Page);
        await left.Page.Keyboard.PressAsync("ArrowLeft");
        await HomePageDriver.ExpectEventAsync(left.Page, leftPosition - 1);
        var rightPosition = await HomePageDriver.GetCurrentEventAsync(right.Page);
        await HomePageDriver.ExpectOtherEventAsync(right.Page, rightPosition);
        Assert.True(await HomePageDriver.GetCurrentEventAsync(right.Page) > leftPosition - 1);
        await HomePageDriver.ExpectEventAsync(left.Page, leftPosition - 1);

        await left.Page.Keyboard.PressAsync("End");
        await HomePageDriver.GetNodeRow(left.Page, "E").ClickAsync();
        await left.Page.Keyboard.PressAsync("k");
        await Expect(HomePageDriver.GetNodeRow(left.Page, "E", "down")).ToBeVisibleAsync();
        await Expect(HomePageDriver.GetNodeRow(right.Page, "E", "down")).ToBeVisibleAsync();

        await HomePageDriver.GetNodeRow(right.Page, "E").ClickAsync();
        var restarts = new[] { left.Page, right.Page }.Select(
            page => HomePageDriver.GetButton(page.Locator(".node-tools"), "Restart")).ToArray();
        await Task.WhenAll(restarts.Select(ClickIfAvailableAsync));
        foreach (var watched in new[] { left, right })
        {
            await Expect(HomePageDriver.GetNodeRow(watched.Page, "E", "up")).ToBeVisibleAsync();
            var at = await HomePageDriver.GetCurrentEventAsync(watched.Page);
            await HomePageDriver.ExpectOtherEventAsync(watched.Page, at);
            watched.AssertNoErrors();
        }

        Assert.InRange(run.Controls!.ScenarioLines.Count(
            line => line.Contains("restart: { node: E", StringComparison.Ordinal)), 1, 2);
    }

    [Fact]
    public async Task The_page_can_return_to_the_same_event_after_a_server_restart()
    {
        var browser = fixture.Browser;
        var first = await RealServer.StartAsync();
        await using var own = await MonitoredBrowserPage.OpenAsync(browser, first.Address, "/");
        var page = own.Page;
        await HomePageDriver.OpenPrivateRunAsync(page);
        await LabPageDriver.WaitUntilReadyAsync(page);
        await HomePageDriver.ExpectOtherEventAsync(page, 0);
        var leftPosition = await HomePageDriver.PauseAsync(page);
        await page.Keyboard.PressAsync("Shift+Digit6");
        await LabPageDriver.WaitForViewsAsync(page, "Flow", "Versions", "Merkle", "Log");
        await Expect(page).ToHaveURLAsync(new Regex("v=[^&]*log")); // The URL changes after the views.
        var link = page.Url;

        await using var second = await first.RestartAsync(() => Expect(page.GetByText(ShellText.StoppedTitle)).ToBeVisibleAsync());
        await Expect(page.GetByText(ShellText.StoppedTitle)).ToBeHiddenAsync(); // The page has reloaded.

        await LabPageDriver.WaitUntilReadyAsync(page);
        await HomePageDriver.ExpectEventAsync(page, leftPosition);
        await LabPageDriver.WaitForViewsAsync(page, "Flow", "Versions", "Merkle", "Log");
        await Expect(page).ToHaveURLAsync(link);
    }

    /// <summary>Clicks a button, unless the other browser has already caused it to be removed or disabled.</summary>
    private static async Task ClickIfAvailableAsync(ILocator button)
    {
        if (!await FailureEvidence.TryAsync<TimeoutException>(() => button.ClickAsync(new() { Timeout = 5_000 })))
        {
            await Expect(button.And(button.Page.Locator(":enabled"))).ToBeHiddenAsync();
        }
    }
}
