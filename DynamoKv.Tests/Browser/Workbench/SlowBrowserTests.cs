// A browser that is slower than it is told.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Sessions;

namespace DynamoKv.Tests.Browser.Workbench;

[Collection(WorkbenchBrowserCollection.Name)]
public sealed class SlowBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>Whether the page shows an event as late as this one.</summary>
    private const string IsAsLateAs = "late => Number(document.querySelector('.place-event').textContent.match(/event ([0-9]+)/)[1]) >= late";

    [Fact]
    public async Task Two_pictures_wait_for_it_at_most_and_then_it_sees_the_newest_state()
    {
        var run = fixture.Runs.Create(seed: 12);
        await using var watched = await WatchedPage.OpenAsync(fixture, "/help");
        var page = watched.Page;
        var line = new HeldLine();
        await page.RouteWebSocketAsync(new Regex("/_blazor"), line.Join);
        await LabPage.GoAsync(page, fixture, $"/lab/{run.Name}?v=log"); // the picture of the ring waits for the browser by itself
        await PlayPage.HasLeftAsync(page, 0);

        line.Hold();
        await SessionBench.Soon(TicksAsync(run, 40));
        var late = run.LastEvent;

        Assert.InRange(line.PicturesHeld, 1, 2);
        line.LetGo();
        await page.WaitForFunctionAsync(IsAsLateAs, late);
        watched.AssertClean();
    }

    [Fact]
    public async Task A_view_that_is_closed_while_its_script_begins_leaves_no_script_behind()
    {
        var run = LabPage.Begin(fixture);
        await using var watched = await WatchedPage.OpenAsync(fixture, "/help");
        var page = watched.Page;
        var line = new HeldLine();
        await page.RouteWebSocketAsync(new Regex("/_blazor"), line.Join);
        await LabPage.GoAsync(page, fixture, $"/lab/{run.Name}?e={run.LastEvent / 2}&v=log");

        var beginning = line.HoldFromAsync("__dotNetObject");
        await page.Keyboard.PressAsync("2");
        await beginning;
        var closing = line.HoldFromAsync("v=state");
        await page.Keyboard.PressAsync("5");
        await closing;
        line.LetGo();
        await LabPage.ShowsAsync(page, "State");

        await page.SetViewportSizeAsync(1100, 650); // the script of the flow would tell how much room there is now
        await page.EvaluateAsync("() => new Promise(requestAnimationFrame)");
        await page.Keyboard.PressAsync("6");
        await LabPage.ShowsAsync(page, "Log");
        watched.AssertClean();
    }

    /// <summary>Waits until the run has told so often that it has moved on.</summary>
    private static async Task TicksAsync(IClusterSession run, int count)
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
