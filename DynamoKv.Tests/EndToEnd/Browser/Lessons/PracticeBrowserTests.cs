using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Checks the scrolling of the practice page, which needs a real browser.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class PracticeBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Theory]
    [InlineData(1280, ".solution p.result")]
    [InlineData(375, ".solution li >> nth=0")]
    public async Task An_opened_solution_scrolls_into_view(int width, string selector)
    {
        var options = new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = 720 } };
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, "/practice?topic=preference-list", options);
        var page = watched.Page;
        await Expect(page).ToHaveURLAsync(new Regex("question="));

        await page.GetByRole(AriaRole.Button, new() { Name = PracticeText.ShowSolution }).ClickAsync();

        await Expect(page.Locator(selector)).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = PracticeText.HideSolution })).ToBeInViewportAsync();
        watched.AssertNoErrors();
    }
}
