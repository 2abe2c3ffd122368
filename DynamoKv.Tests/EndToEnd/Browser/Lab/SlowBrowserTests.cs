// Tests the Lab when the browser cannot keep up with the server's updates.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Player.Faults;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class SlowBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>A script that returns true if the page shows the given event or a later one.</summary>
    private const string HasReachedEventScript = "late => Number(document.querySelector('.place-event').textContent.match(/event ([0-9]+)/)[1]) >= late";

    [Fact]
    public async Task A_stalled_browser_skips_intermediate_renders()
    {
        var run = fixture.Runs.Create(seed: 12);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        var proxy = await PausableWebSocketProxy.AttachAsync(page);
        // Use the log view, because the ring view has its own backpressure.
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=log");
        await HomePageDriver.ExpectOtherEventAsync(page, 0);

        proxy.Hold();
        await Eventually.AssertAsync(() => Task.FromResult(proxy.HeldRenderBatchCount > 0), "a render is held back");
        await SessionTestHarness.WithTimeout(WaitForTicksAsync(run, 40));
        var latestEvent = run.LastEvent;

        Assert.InRange(proxy.HeldRenderBatchCount, 1, 2);
        proxy.Release();
        await page.WaitForFunctionAsync(HasReachedEventScript, latestEvent);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_fault_panel_takes_the_focus_even_if_its_render_is_delayed()
    {
        var run = fixture.Runs.Create(seed: 12);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        var proxy = await PausableWebSocketProxy.AttachAsync(page);
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=log");
        proxy.Hold();
        await Eventually.AssertAsync(
            () => Task.FromResult(proxy.HeldRenderBatchCount == 2), "the server has stopped rendering");

        var focusing = proxy.HoldFromAsync(FaultPanel.PartitionFieldId);
        await page.Keyboard.PressAsync("p");
        await focusing;
        proxy.Release();

        await Expect(page.Locator("#" + FaultPanel.PartitionFieldId)).ToBeFocusedAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Closing_a_view_during_script_startup_does_not_leak_the_script()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        var proxy = await PausableWebSocketProxy.AttachAsync(page);
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e={run.LastEvent / 2}&v=log");

        var starting = proxy.HoldFromAsync("__dotNetObject");
        await page.Keyboard.PressAsync("2");
        await starting;
        var closing = proxy.HoldFromAsync("v=state");
        await page.Keyboard.PressAsync("5");
        await closing;
        proxy.Release();
        await LabPageDriver.WaitForViewsAsync(page, "State");

        // If the flow view's script had leaked, it would report the resize to the server.
        await page.SetViewportSizeAsync(1100, 650);
        await page.EvaluateAsync("() => new Promise(requestAnimationFrame)");
        await page.Keyboard.PressAsync("6");
        await LabPageDriver.WaitForViewsAsync(page, "Log");
        watched.AssertNoErrors();
    }

    /// <summary>Waits until the run has published the given number of ticks.</summary>
    private static async Task WaitForTicksAsync(IClusterSession run, int count)
    {
        await foreach (var _ in run.WatchAsync(TestContext.Current.CancellationToken))
        {
            if (--count == 0)
            {
                return;
            }
        }
    }
}
