// The browser's part in telling whose a part of the ring is.
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Workbench;

[Collection(BrowserCollection.Name)]
public sealed class OwnershipTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>Points at the band a quarter of the way round, until the page says something of it.</summary>
    private const string PointAtQuarter =
        """
        () => {
          const [ring, line] = [document.querySelector('svg.ring'), document.querySelector('.ring-line')];
          const { x, y } = new DOMPoint(270 + line.r.baseVal.value, 270).matrixTransform(ring.getScreenCTM());
          document.querySelector('.band').dispatchEvent(new PointerEvent('pointermove', { clientX: x, clientY: y, bubbles: true }));
          return document.querySelector('.ring-says')?.textContent;
        }
        """;

    [Theory]
    [InlineData(1280)]
    [InlineData(375)]
    public async Task Where_the_pointer_rests_on_the_band_is_told(int width)
    {
        var run = LabPage.Begin(fixture);
        await using var watched = await WatchedPage.OpenAsync(fixture, "/help", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = 760 } });
        await LabPage.GoAsync(watched.Page, fixture, $"/lab/{run.Name}?e={LabPage.Text(run.LastEvent)}");
        await watched.Page.GetByLabel("Ownership").CheckAsync();
        await Assertions.Expect(watched.Page.Locator(".band")).ToHaveCountAsync(5);

        var said = await watched.Page.WaitForFunctionAsync(PointAtQuarter, null, new PageWaitForFunctionOptions { PollingInterval = 300 });

        var words = await said.JsonValueAsync<string>();
        Assert.Matches(@"^Position [0-9A-F]{8}: node [A-E] owns the range [0-9A-F]{8} to [0-9A-F]{8} \([0-9.]+% of the ring\)\.$", words);
        var position = words["Position ".Length..][..8];
        Assert.InRange(uint.Parse(position, NumberStyles.HexNumber, CultureInfo.InvariantCulture), 0x3F800000U, 0x40800000U);
        watched.AssertClean();
    }
}
