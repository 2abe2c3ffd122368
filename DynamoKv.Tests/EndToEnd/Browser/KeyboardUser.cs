using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Simulates a keyboard-only user, who reaches elements with Tab and never sets focus directly.</summary>
internal sealed class KeyboardUser(IPage page)
{
    private const int MaxTabPresses = 300; // A page that needs more Tab presses is not usable by keyboard.

    /// <summary>Presses Tab or Shift+Tab until the target element has focus.</summary>
    public async Task TabToAsync(ILocator target)
    {
        await Expect(target).ToBeEnabledAsync();
        for (var stops = 0; stops < MaxTabPresses; stops++)
        {
            var tabKey = await target.EvaluateAsync<string>(
                """
                target => target === document.activeElement ? ""
                  : document.activeElement.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING ? "Shift+Tab" : "Tab"
                """);
            if (tabKey.Length == 0)
            {
                return;
            }

            await page.Keyboard.PressAsync(tabKey);
        }

        Assert.Fail($"{target} was not reached within {MaxTabPresses} key presses.");
    }

    /// <summary>Tabs to a button or link and presses Enter.</summary>
    public async Task ActivateAsync(ILocator target)
    {
        await TabToAsync(target);
        await page.Keyboard.PressAsync("Enter");
    }

    public Task PressKeyAsync(string key) => page.Keyboard.PressAsync(key);

    /// <summary>Replaces the text of the focused field and presses Enter.</summary>
    public async Task FillAndSubmitAsync(string text)
    {
        await page.Keyboard.PressAsync("ControlOrMeta+a");
        await page.Keyboard.TypeAsync(text);
        await page.Keyboard.PressAsync("Enter");
    }
}
