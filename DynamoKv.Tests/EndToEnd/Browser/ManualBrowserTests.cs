using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests the manual's navigation, layout and theme in a browser.</summary>
[Collection(BrowserCollection.Name)]
public sealed class ManualBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string FindLayoutProblemsScript = """
        () => [
          ...document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : [],
          ...[...document.images].filter(image => image.naturalWidth === 0).map(image => image.src),
        ]
        """;

    [Fact]
    public async Task Help_opens_the_manual_in_the_chosen_theme_and_the_manual_leads_back()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new() { ColorScheme = ColorScheme.Light });
        await watched.Page.GetByText(SettingsText.ThemeDark, new() { Exact = true }).ClickAsync();
        await watched.Page.WaitForFunctionAsync("() => localStorage.getItem('dynamokv-settings')?.includes('dark')");

        var manual = await watched.Page.Context.RunAndWaitForPageAsync(
            () => watched.Page.GetByRole(AriaRole.Link, new() { Name = HelpPageText.ManualTutorial }).ClickAsync());
        await manual.GetByRole(AriaRole.Link, new() { Name = "Monitor a cluster" }).ClickAsync();

        await Expect(manual).ToHaveTitleAsync("Monitor a cluster · DynamoKv manual");
        await Expect(manual.Locator("body")).ToHaveCSSAsync("background-color", "rgb(17, 22, 29)");
        await manual.WaitForFunctionAsync("() => document.querySelector('main img').currentSrc.endsWith('-dark.png')");
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(manual);
        await manual.GetByRole(AriaRole.Link, new() { Name = "Open DynamoKv" }).ClickAsync();
        await Expect(manual.Locator(".shell.is-dark")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Every_page_fits_a_phone_and_shows_its_pictures()
    {
        await using var watched = await MonitoredBrowserPage.OpenOnPhoneAsync(
            fixture, $"/{ManualAddress.Of("reference/http-api")}", ColorScheme.Light);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);

        var problems = new List<string>();
        foreach (var path in ManualSite.BuiltIn.PagePaths)
        {
            await watched.Page.GotoAsync($"{fixture.Address}/{ManualAddress.Folder}{path}");
            var found = await watched.Page.EvaluateAsync<string[]>(FindLayoutProblemsScript);
            problems.AddRange(found.Select(problem => $"{path}: {problem}"));
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_menu_works_on_a_phone_without_scripts()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/{ManualAddress.Folder}", new()
        {
            JavaScriptEnabled = false,
            ColorScheme = ColorScheme.Dark,
            ViewportSize = new() { Width = 375, Height = 700 },
        });
        var page = watched.Page;

        await page.Locator("summary").ClickAsync();
        await page.Locator(".manual-menu").GetByRole(AriaRole.Link, new() { Name = "Guarantees" }).ClickAsync();

        await Expect(page.Locator("h1")).ToHaveTextAsync("Guarantees");
        await Expect(page.Locator("body")).ToHaveCSSAsync("background-color", "rgb(17, 22, 29)");
        watched.AssertNoErrors();
    }
}
