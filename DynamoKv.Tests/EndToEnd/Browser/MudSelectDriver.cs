using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Operates a MudSelect, which Playwright's SelectOptionAsync does not support.</summary>
internal static class MudSelectDriver
{
    /// <summary>Opens the select, clicks an option, and waits until the select shows that option.</summary>
    public static async Task ChooseAsync(IPage page, string label, string option)
    {
        var select = page.GetByRole(AriaRole.Combobox, new() { Name = label, Exact = true });
        await select.ClickAsync();
        await page.GetByRole(AriaRole.Option, new() { Name = option, Exact = true }).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Listbox)).ToHaveCountAsync(0);
        await Expect(select).ToHaveTextAsync(option);
    }
}
