// Tests the run comparison page and the charts in a real browser.
using System.Text.Json;
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class RunComparisonBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string Scenario = """
        dynamokv: 1
        name: compared
        until: 3s
        workload: { clients: 2, rate: { open: 20/s } }
        faults: [ { id: p1, at: 1s, for: 1s, pause: { node: B } } ]
        assert: [ { id: a1, kind: no_lost_acked_writes } ]
        """;

    [Fact]
    public async Task The_comparison_page_renders_on_a_phone()
    {
        var (one, other) = (await CreateRunAsync(1), await CreateRunAsync(2));
        await using var watched =
            await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, $"/compare?a={one}&b={other}", ColorScheme.Dark);
        var page = watched.Page;

        await Expect(page.GetByText("diverge at event").First).ToBeVisibleAsync();
        await Expect(page.GetByRole(AriaRole.Img, new() { NameRegex = new("seed 2: ") }).First).ToBeVisibleAsync();
        await Expect(page.Locator(".flow-side svg.flow-svg")).ToHaveCountAsync(2);
        var before = await page.Locator(".flow-side h3").First.InnerTextAsync();
        await page.GetByLabel("Show both runs up to").FocusAsync();
        await page.Keyboard.PressAsync("End");
        await Expect(page.Locator(".flow-side h3").First).Not.ToHaveTextAsync(before);
        await Expect(page.Locator(".chart.has-axis")).ToHaveCountAsync(3);
        Assert.Empty(await PictureGeometry.FindProblemsAsync(page, "Compare"));
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await page.EvaluateAsync<bool>(
                "[...document.querySelectorAll('.facts table')]"
                + ".every(one => one.scrollWidth <= one.parentElement.clientWidth + 1)")));
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, page.Url);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_cursor_follows_the_pointer_and_the_keyboard()
    {
        var (one, other) = (await CreateRunAsync(1), await CreateRunAsync(2));
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/compare?a={one}&b={other}");
        var page = watched.Page;
        var (areas, card) = (page.Locator(".chart-area"), page.Locator(".chart-card"));
        await Expect(areas).ToHaveCountAsync(3);
        Assert.Empty(await PictureGeometry.FindProblemsAsync(page, "Compare"));

        await areas.First.HoverAsync();
        await Expect(page.Locator(".chart-cursor")).ToHaveCountAsync(3);
        await page.Mouse.MoveAsync(0, 0);
        await Expect(card).ToHaveCountAsync(0);

        await areas.First.PressAsync("Home");
        await Expect(card).ToContainTextAsync("seed 1, at");
        await page.Keyboard.PressAsync("ArrowDown");
        await Expect(card).ToContainTextAsync("seed 2, at");
        await page.Keyboard.PressAsync("ArrowDown");
        await Expect(areas.Nth(1)).ToBeFocusedAsync();
        await Expect(card).ToContainTextAsync(" ms");
        await page.Keyboard.PressAsync("Escape");
        await Expect(card).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_plots_of_a_run_can_be_dragged_across_and_exported_with_the_font()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{await CreateRunAsync(1)}?v=plots");
        var page = watched.Page;
        var area = page.Locator(".chart-stack .chart-area").First;
        await Expect(area).ToBeVisibleAsync();
        Assert.Empty(await PictureGeometry.FindProblemsAsync(page, "Plots"));

        await area.DragToAsync(
            area, new() { SourcePosition = new() { X = 20, Y = 20 }, TargetPosition = new() { X = 120, Y = 20 } });
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = PlotsText.Hide })).ToBeVisibleAsync();

        var download = await page.RunAndWaitForDownloadAsync(
            () => page.EvaluateAsync(
                "async () => (await import('/js/export.js')).exportView('plots', 'svg', 'plots')"));
        var picture = await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Contains("data:font/woff2;base64,d09GMg", picture, StringComparison.Ordinal);
        Assert.Contains($">{PlotsText.GetLatency}<", picture, StringComparison.Ordinal);
        watched.AssertNoErrors();
    }

    private async Task<string> CreateRunAsync(int seed)
    {
        using var client = new HttpClient { BaseAddress = new Uri(fixture.Address) };
        using var scenario = new StringContent(Scenario, Encoding.UTF8, "application/yaml");
        using var created = await client.PostAsync(new Uri($"/api/v1/runs?seed={seed}", UriKind.Relative), scenario, TestContext.Current.CancellationToken);
        var responseBody = await created.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(created.IsSuccessStatusCode, responseBody);
        using var document = JsonDocument.Parse(responseBody);
        var run = document.RootElement.GetProperty("run").GetString()!;
        using var seek = new StringContent("{\"action\":\"seek\",\"to\":3}", Encoding.UTF8, "application/json");
        using var moved = await client.PostAsync(new Uri($"/api/v1/runs/{run}/control", UriKind.Relative), seek, TestContext.Current.CancellationToken);
        moved.EnsureSuccessStatusCode();
        return run;
    }
}
