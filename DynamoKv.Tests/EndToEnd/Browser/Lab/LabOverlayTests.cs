using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Tests that the menus and labels over the Lab's pictures are never cut off.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class LabOverlayTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_menu_of_every_node_is_wholly_visible()
    {
        await using var watched = await OpenAsync();
        var page = watched.Page;
        await PictureGeometry.WaitUntilSettledAsync(page);

        foreach (var node in await page.Locator(".ring .node").AllAsync())
        {
            await node.ClickAsync();
            await Expect(page.Locator(".node-menu")).ToBeInViewportAsync(new() { Ratio = 1 });
            await page.Keyboard.PressAsync("Escape");
            await Expect(page.Locator(".node-menu")).ToHaveCountAsync(0);
        }
    }

    [Fact]
    public async Task A_label_on_the_timeline_is_whole_or_absent()
    {
        await using var watched = await OpenAsync();
        await watched.Page.Locator(".scrub-stop").First.WaitForAsync();

        var visibleShares = await watched.Page.Locator(".scrub-stop").First.EvaluateAsync<double[]>(
            """
            button => [400, 40].map(width => {
              button.style.maxWidth = `${width}px`;
              const [frame, label] = [button, button.firstElementChild].map(element => element.getBoundingClientRect());
              return label.top >= frame.bottom ? 0 : Math.min(1, (frame.right - label.left) / label.width);
            })
            """);

        Assert.Equal([1, 0], visibleShares);
    }

    private Task<MonitoredBrowserPage> OpenAsync()
    {
        var run = fixture.Runs.Create(null);
        return MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e={run.LastEvent}");
    }
}
