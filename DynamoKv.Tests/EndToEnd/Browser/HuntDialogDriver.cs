using System.Text.RegularExpressions;
using DynamoKv.Tests.UI.Experiments.Hunting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Uses the Find a failure dialog with the keyboard, on a server or on the static site.</summary>
internal static class HuntDialogDriver
{
    /// <summary>Types a scenario into the open editor, and hunts until the dialog shows a failure.</summary>
    public static async Task FindFailureAsync(IPage page)
    {
        var editor = page.Locator("main textarea").First;
        await Expect(editor).ToHaveValueAsync(new Regex("name: my-scenario"));
        await editor.FillAsync(PageHuntScenarios.Failing);
        await Expect(page.Locator(".unsaved")).ToBeVisibleAsync();

        await GetButton(page, HuntText.Title).PressAsync("Enter");

        var heading = page.GetByRole(
            AriaRole.Heading, new PageGetByRoleOptions { Name = HuntText.Found, Exact = true });
        await Expect(heading).ToBeFocusedAsync(
            new LocatorAssertionsToBeFocusedOptions { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(page.Locator(".hunt .story li").First).ToBeVisibleAsync();
    }

    public static async Task OpenFailureAsync(IPage page)
    {
        await GetButton(page, HuntText.Open).PressAsync("Enter");

        await Expect(page.Locator(".verdict-button.is-fail"))
            .ToHaveAttributeAsync("aria-pressed", "true", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(page).ToHaveURLAsync(new Regex(@"/lab/.*[?&]e=\d+"));
        await Expect(page.Locator(".hunt")).ToHaveCountAsync(0);

        var (step, violation) = (page.Locator(".story-step").First, page.Url);
        await step.PressAsync("Enter");
        await Expect(step).ToHaveAttributeAsync("aria-current", "step");
        await Expect(page).Not.ToHaveURLAsync(violation);
    }

    public static ILocator GetButton(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = name, Exact = true });
}
