// Tests the Lab with touch input, reduced motion and 200% zoom.
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class TouchMotionAndZoomTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>A script that records where message shapes (circles and rectangles) are drawn on a canvas.</summary>
    private const string RecordCanvasDrawsScript = """
        window.drawnAt = new Set();
        for (const name of ['arc', 'rect']) {
          const draw = CanvasRenderingContext2D.prototype[name];
          CanvasRenderingContext2D.prototype[name] = function (x, y, ...rest) {
            window.drawnAt.add(`${Math.round(x)} ${Math.round(y)}`);
            return draw.call(this, x, y, ...rest);
          };
        }
        """;

    [Fact]
    public async Task Lab_controls_respond_to_taps()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lab/{run.Name}?e={run.LastEvent}&v=ring,flow&sel=flow:all",
            new BrowserNewContextOptions { HasTouch = true, IsMobile = true, ViewportSize = new ViewportSize { Width = 375, Height = 800 } });
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);

        await page.Locator(".pane .node").Nth(2).TapAsync();
        await Expect(page.Locator(".node-menu strong")).ToHaveTextAsync("Node C");

        var flow = LabPageDriver.GetPane(page, "Flow");
        await flow.Locator(".flow-svg").ScrollIntoViewIfNeededAsync();
        var message = await TapAnyMessageAsync(page);
        await Expect(page.Locator(".flow-menu")).ToContainTextAsync($"#{message}");
        await Expect(flow.GetByRole(AriaRole.Button, new() { NameRegex = new Regex("^Drop") })).ToBeDisabledAsync();
        await HomePageDriver.GetButton(flow, FlowText.GoToSent).TapAsync();
        await flow.GetByRole(AriaRole.Button, new() { NameRegex = new Regex("^Drop") }).TapAsync();
        await Expect(page).ToHaveURLAsync(new Regex("b=run-[0-9]+"));
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabEvents);
        await Expect(HomePageDriver.GetPanel(page, PlaybackText.ScenarioTitle).GetByText(new Regex("drop")).First).ToBeVisibleAsync();

        await HomePageDriver.GetPlaybackButton(page, "Pause").TapAsync();
        var scrubber = HomePageDriver.GetPanel(page, PlaybackText.Title).GetByRole(AriaRole.Slider);
        await scrubber.ScrollIntoViewIfNeededAsync();
        var box = (await scrubber.BoundingBoxAsync())!;
        await page.Touchscreen.TapAsync(box.X + (box.Width / 2), box.Y + (box.Height / 2));
        await Expect(page.Locator(".note-past")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(ReducedMotion.Reduce)]
    [InlineData(ReducedMotion.NoPreference)]
    public async Task Messages_are_animated_only_when_reduced_motion_is_off(ReducedMotion motionPreference)
    {
        var run = fixture.Runs.CreateDemo(seed: 9);
        run.Controls!.SetSpeed(1);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, new BrowserNewContextOptions { ReducedMotion = motionPreference });
        var page = watched.Page;
        await page.AddInitScriptAsync(RecordCanvasDrawsScript);
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=ring");
        // Each path ends in one of three shapes: a symbol, a value label or a dot.
        var maxStaticPositions = 3 * run.Ring.Members.Length * (run.Ring.Members.Length - 1);
        if (motionPreference == ReducedMotion.NoPreference)
        {
            await page.WaitForFunctionAsync("places => window.drawnAt.size > places", maxStaticPositions);
        }
        else
        {
            await page.WaitForFunctionAsync("() => Number(document.querySelector('.place-event').textContent.match(/event ([0-9]+)/)[1]) > 600 && window.drawnAt.size > 3");
            Assert.InRange(await page.EvaluateAsync<int>("() => window.drawnAt.size"), 4, maxStaticPositions);
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_Lab_is_usable_at_200_percent_zoom()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lab/{run.Name}?e=300&v=ring,flow,versions",
            new BrowserNewContextOptions
            {
                ViewportSize = new ViewportSize { Width = 720, Height = 450 },
                DeviceScaleFactor = 2
            });
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, "ring, flow and versions");
        await page.GetByLabel(LabText.MoreLabel).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Next anomaly" }).ClickAsync();
        await HomePageDriver.GetPlaybackButton(page, "Step back").ClickAsync();
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabNodes);
        await HomePageDriver.GetNodeRow(page, "B").ClickAsync();
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabViews);
        await Expect(page.Locator(".inspector h3")).ToContainTextAsync(new[] { "Node B" });
        await page.Keyboard.PressAsync("t");
        await Expect(LabPageDriver.GetPane(page, "Flow").GetByRole(AriaRole.Table).First).ToBeVisibleAsync();
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, "their tables");
        watched.AssertNoErrors();
    }

    /// <summary>Taps a message at a point that no other element covers, and returns the message number.</summary>
    private static async Task<int> TapAnyMessageAsync(IPage page)
    {
        var at = await page.EvaluateAsync<float[]>(
            """
            () => {
              for (const line of document.querySelectorAll('.flow-message:has(.is-arrived) .flow-hit')) {
                const box = line.getBoundingClientRect();
                const isRising = Number(line.getAttribute('y1')) > Number(line.getAttribute('y2'));
                for (let part = 0.1; part < 1; part += 0.1) {
                  const [x, y] = [box.left + box.width * part, isRising ? box.bottom - box.height * part : box.top + box.height * part];
                  if (line.parentElement.contains(document.elementFromPoint(x, y))) return [x, y, Number(line.parentElement.dataset.message)];
                }
              }
              return [];
            }
            """);
        Assert.Equal(3, at.Length);
        await page.Touchscreen.TapAsync(at[0], at[1]);
        return (int)at[2];
    }
}
