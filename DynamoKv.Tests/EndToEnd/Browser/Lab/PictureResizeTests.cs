using DynamoKv.Engine.Scenarios;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Checks that a scrollbar, which takes space from a picture, cannot start an endless resize.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class PictureResizeTests(BrowserFixture fixture) : BrowserTest
{
    // Resolves to true once no picture has changed its size for 30 frames, and to false if that never happens.
    private const string WaitForStableSizes = """
        async () => {
          const read = () => [...document.querySelectorAll('.picture-surface')].map(surface => surface.dataset.size).join();
          for (let frame = 0, stable = 0, last; frame < 1200; frame++) {
            await new Promise(requestAnimationFrame);
            stable = read() === last ? stable + 1 : 0;
            last = read();
            if (stable === 30) return true;
          }
          return false;
        }
        """;

    [Fact]
    public async Task Pictures_settle_on_one_size_in_windows_where_they_almost_fit()
    {
        var run = fixture.Runs.Create(CartsScenario.Create(42, new Quorum(3, 2, 2)), seed: null);
        run.Controls!.AdvanceTo(CartsScenario.ReadyAt, TestContext.Current.CancellationToken);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, new BrowserNewContextOptions());
        var page = watched.Page;
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}");
        Assert.True(await page.EvaluateAsync<bool>("""
            () => {
              const box = document.body.appendChild(document.createElement('div'));
              box.style.cssText = 'position: fixed; width: 100px; overflow: scroll';
              const hasScrollbar = box.clientWidth < box.offsetWidth;
              box.remove();
              return hasScrollbar;
            }
            """));

        foreach (var (width, height) in new[] { (890, 660), (876, 670), (860, 680), (904, 650) })
        {
            await page.SetViewportSizeAsync(width, height);
            Assert.True(await page.EvaluateAsync<bool>(WaitForStableSizes), $"A picture keeps resizing at {width}x{height}.");
        }

        watched.AssertNoErrors();
    }
}
