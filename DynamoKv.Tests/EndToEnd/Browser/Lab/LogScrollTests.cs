using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Tests the virtualized log while its run is playing.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class LogScrollTests(BrowserFixture fixture) : BrowserTest
{
    // The box may drift by a few pixels, because the rows differ from their estimated height.
    private const string ShowsRowsAtScript = """
        top => {
          const box = document.querySelector('.log-rows');
          const frame = box.getBoundingClientRect();
          const middle = (frame.top + frame.bottom) / 2;
          const rows = [...box.querySelectorAll('tr[data-number]')].map(row => row.getBoundingClientRect());
          return Math.abs(box.scrollTop - top) < 200 && rows[0]?.top < middle && rows.at(-1).bottom > middle;
        }
        """;

    [Fact]
    public async Task The_log_shows_rows_wherever_it_is_scrolled_while_events_arrive()
    {
        var run = fixture.Runs.Create(seed: 10);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(30)), TestContext.Current.CancellationToken);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?v=log");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await page.GetByLabel(LogText.AllEvents).CheckAsync();
        await Expect(page.Locator(".log-rows tr[data-number]").First).ToBeVisibleAsync();

        foreach (var top in new[] { 3_000, 12_000, 6_000, 0 })
        {
            await HomePageDriver.ExpectOtherEventAsync(page, await HomePageDriver.GetCurrentEventAsync(page));
            await page.Locator(".log-rows").EvaluateAsync("(box, top) => { box.scrollTop = top; }", top);
            await page.WaitForFunctionAsync(ShowsRowsAtScript, top);
        }

        watched.AssertNoErrors();
    }
}
