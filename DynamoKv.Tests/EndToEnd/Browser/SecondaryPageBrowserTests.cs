// Tests the secondary pages for theme, narrow-screen and keyboard support, including the scenario editor.
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class SecondaryPageBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private static readonly string[] Paths =
    [
        "/lessons", "/lessons/two-calls/handout", "/lessons/two-calls/answers", "/lessons/edit",
        "/challenges", "/challenges/stale-read", "/challenges/fresh-reads", "/practice", "/homework",
        "/scenarios", "/scenarios/stale-read-under-partition/edit", "/keys", "/keys/cart%3Aalice?history=1",
        "/keys/named?key=..", "/runs", "/compare", "/experiments", "/class", "/class/teach", "/help",
        "/cluster/membership", "/cluster/repairs",
    ];

    /// <summary>A script that lists the tables that are wider than their containers.</summary>
    private const string FindClippedTablesScript = """
        () => [...document.querySelectorAll('table.facts, .facts table')]
          .filter(table => table.scrollWidth > table.parentElement.clientWidth + 1)
          .map(table => table.innerText.slice(0, 60)).join('; ')
        """;

    [Fact]
    public async Task Secondary_pages_are_accessible_and_fit_a_phone_screen()
    {
        await using var watched = await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, Paths[0], ColorScheme.Light);
        foreach (var path in Paths)
        {
            await NavigateAsync(watched.Page, path);
            await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);
            await MonitoredBrowserPage.SetColorSchemeAsync(watched.Page, ColorScheme.Dark);
            await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page, isRecheck: true);
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal((path, 375), (path, await watched.Page.EvaluateAsync<int>("() => Math.max(document.documentElement.scrollWidth, 375)"))));
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal((path, ""), (path, await watched.Page.EvaluateAsync<string>(FindClippedTablesScript))));
            await MonitoredBrowserPage.SetColorSchemeAsync(watched.Page, ColorScheme.Light);
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_scenario_can_be_written_corrected_saved_and_run_by_keyboard_alone()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/scenarios/new/edit");
        var page = watched.Page;
        var text = page.GetByLabel(EditorText.TextLabel);
        await Expect(text).ToHaveValueAsync(new Regex("name: my-scenario"));

        await text.FocusAsync();
        await page.Keyboard.PressAsync("Control+A");
        await page.Keyboard.InsertTextAsync("dynamokv: 1\nname: by-keyboard\nuntil: 5s\nfautls:\n");
        await Expect(page.GetByText("Line 4").First).ToBeVisibleAsync();
        await Expect(HomePageDriver.GetButton(page.Locator("main"), EditorText.Run)).ToBeDisabledAsync();

        await page.Keyboard.PressAsync("Control+A");
        await page.Keyboard.InsertTextAsync("dynamokv: 1\nname: by-keyboard\nuntil: 5s\nworkload:\n");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.InsertTextAsync("clients: 2\n");
        await Expect(page.Locator(".problems").GetByText("The scenario is valid")).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("Escape");
        await page.Keyboard.PressAsync("Tab");
        await Expect(text).Not.ToBeFocusedAsync();

        await HomePageDriver.GetButton(page.Locator("main"), "Save").PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(new Regex("/scenarios/my\\.by-keyboard/edit$"));
        await HomePageDriver.GetButton(page.Locator("main"), EditorText.Run).PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(new Regex("/lab/run-[0-9]+"));
        await Expect(page.GetByText("by-keyboard").First).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Settings_persist_across_a_reload()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help", new BrowserNewContextOptions { ColorScheme = ColorScheme.Light });
        var page = watched.Page;
        await ChooseAsync(page, SettingsText.Theme, SettingsText.ThemeDark);
        await ChooseAsync(page, SettingsText.SingleKey, SettingsText.Off);
        await ChooseAsync(page, SettingsText.Motion, SettingsText.Off);
        // Waits until all three settings have been applied.
        await Expect(page.Locator("html[data-letters=off][data-motion=off] .shell.is-dark")).ToBeVisibleAsync();

        await page.ReloadAndWaitAsync();
        await Expect(page.Locator(".shell.is-dark")).ToBeVisibleAsync();
        await Expect(page.Locator("html[data-letters=off][data-motion=off]")).ToHaveCountAsync(1);
        await ChooseAsync(page, SettingsText.Projector, SettingsText.On);
        await Expect(page.Locator("html[data-type=projector] .shell.is-light")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_narrow_screen_menu_can_be_opened_and_used_by_keyboard()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 375, Height = 700 } });
        var menu = watched.Page.GetByRole(AriaRole.Navigation, new PageGetByRoleOptions { Name = NavText.Label, Exact = true });
        await menu.GetByRole(AriaRole.Button).PressAsync("Enter");
        await menu.GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = "Learn" }).PressAsync("Enter");

        await Expect(watched.Page).ToHaveURLAsync(new Regex("/lessons$"));
        await watched.Page.WaitUntilReadyAsync();
        await watched.Page.Keyboard.PressAsync("?");
        await Expect(watched.Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
        await watched.Page.Keyboard.PressAsync("Escape");
        await Expect(watched.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        await Expect(menu.GetByRole(AriaRole.Link)).ToHaveCountAsync(0);
        await Expect(menu.GetByRole(AriaRole.Button)).ToContainTextAsync("Learn");
        watched.AssertNoErrors();
    }

    private static Task ChooseAsync(IPage page, string setting, string value) =>
        HomePageDriver.GetButton(page.GetByRole(AriaRole.Group, new() { Name = setting }), value).ClickAsync();

    private async Task NavigateAsync(IPage page, string path)
    {
        await page.NavigateInAppAsync(fixture.Address + path);
        await Expect(page.Locator("main h1")).ToBeVisibleAsync();
        await Expect(page.GetByText(KeyText.Loading)).ToHaveCountAsync(0);
    }
}
