using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests the ready signal and the failure evidence, on which the other browser tests rely.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class BrowserHarnessTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_page_is_not_ready_until_a_delayed_module_has_started()
    {
        var run = fixture.Runs.Create(null);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        var request = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.RouteAsync("**/js/size.js", route => request.SetResult(route));
        await page.GotoAsync($"{fixture.Address}/lab/{run.Name}?e={run.LastEvent}");
        var held = await request.Task.WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken);
        await page.WaitForFunctionAsync("() => 'whenPageReady' in window");

        var ready = page.WaitUntilReadyAsync();
        // These actions take more round trips than a ready page needs for its signal.
        foreach (var tab in new[] { LabControlText.TabNodes, LabControlText.TabViews, LabControlText.TabEvents })
        {
            await LabPageDriver.OpenDrawerAsync(page, tab);
        }

        Assert.False(ready.IsCompleted);
        await held.ContinueAsync();
        await ready;
        await Expect(page.Locator(".picture-surface[data-size]").First).ToBeAttachedAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_missing_element_leaves_a_screenshot_and_the_server_log()
    {
        using var folder = new TemporaryFolder();
        await using (var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help"))
        {
            watched.Evidence.Folder = folder.Path;
            fixture.Services.GetRequiredService<ILoggerFactory>().CreateLogger("Test").LogWarning("A sample warning.");
            await Assert.ThrowsAnyAsync<PlaywrightException>(
                () => Expect(watched.Page.Locator("#missing")).ToBeVisibleAsync(new() { Timeout = 1 }));
        }

        Assert.NotEqual(0, new FileInfo(Assert.Single(Directory.GetFiles(folder.Path, "*.png"))).Length);
        var log = await File.ReadAllTextAsync(
            Assert.Single(Directory.GetFiles(folder.Path, "*.log")), TestContext.Current.CancellationToken);
        Assert.Contains("A sample warning.", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_assertion_that_passes_after_waiting_leaves_no_files()
    {
        using var folder = new TemporaryFolder();
        await using (var watched = await MonitoredBrowserPage.CreateAsync(fixture))
        {
            watched.Evidence.Folder = folder.Path;
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal(2, await watched.Page.EvaluateAsync<int>("() => window.reads = (window.reads ?? 0) + 1")));
        }

        Assert.Empty(Directory.GetFiles(folder.Path));
    }
}
