using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Checks the scrolling and the stored score of the practice page, which need a real browser.</summary>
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

    [Fact]
    public async Task The_score_survives_a_reload_until_it_is_reset()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, "/practice?topic=preference-list&question=1");
        var page = watched.Page;
        await page.GetByLabel(PracticeText.YourAnswer).FillAsync("B E A");
        await page.GetByLabel(PracticeText.YourAnswer).PressAsync("Enter");
        await page.WaitForFunctionAsync("() => localStorage['dynamokv-practice']?.includes('right')");

        await page.ReloadAndWaitAsync();
        await Expect(page.Locator(".score")).ToHaveTextAsync("Score: 1 of 1");
        await page.GetByRole(AriaRole.Button, new() { Name = PracticeText.ResetScore }).ClickAsync();

        await Expect(page.Locator(".score")).ToHaveTextAsync("Score: 0 of 0");
        await page.WaitForFunctionAsync("() => !localStorage['dynamokv-practice'].includes('right')");
        watched.AssertNoErrors();
    }
}
