// Tests the ring's ownership tooltip in a real browser.
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(BrowserCollection.Name)]
public sealed class RingOwnershipTooltipTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>
    /// A script that hovers over the ring's ownership band at the 25% position and returns the tooltip text.
    /// </summary>
    private const string HoverAtQuarterScript =
        """
        () => {
          const ring = document.querySelector('.bands');
          const { x, y } = new DOMPoint(504, 270).matrixTransform(ring.getScreenCTM());
          document.querySelector('.band').dispatchEvent(new PointerEvent('pointermove', { clientX: x, clientY: y, bubbles: true }));
          return document.querySelector('.ring-says')?.textContent;
        }
        """;

    [Theory]
    [InlineData(1280)]
    [InlineData(375)]
    public async Task Hovering_over_the_ownership_band_shows_the_position_and_its_owner(int width)
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture,
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = 760 } });
        await LabPageDriver.NavigateAsync(watched.Page, fixture, $"/lab/{run.Name}?e={LabPageDriver.FormatNumber(run.LastEvent)}");
        await Assertions.Expect(watched.Page.Locator(".band")).ToHaveCountAsync(5);

        await PictureGeometry.WaitUntilSettledAsync(watched.Page);
        var tooltip = await watched.Page.WaitForFunctionAsync(HoverAtQuarterScript, null, new PageWaitForFunctionOptions { PollingInterval = 300 });

        var text = await tooltip.JsonValueAsync<string>();
        Assert.Matches(@"^Position [0-9A-F]{8}: node [A-E] owns the range [0-9A-F]{8} to [0-9A-F]{8} \([0-9.]+% of the ring\)\.$", text);
        var position = text["Position ".Length..][..8];
        Assert.InRange(uint.Parse(position, NumberStyles.HexNumber, CultureInfo.InvariantCulture), 0x3F800000U, 0x40800000U);
        watched.AssertNoErrors();
    }
}
