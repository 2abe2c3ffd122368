using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Tests copying in a browser that has no clipboard, as over plain HTTP.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class ManualCopyBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task Copy_link_shows_and_selects_the_link_that_recreates_the_run()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e=60");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await page.EvaluateAsync("() => { Object.defineProperty(navigator, 'clipboard', { value: undefined }); }");

        await page.Keyboard.PressAsync("c");

        var field = page.GetByRole(AriaRole.Textbox, new PageGetByRoleOptions { Name = LabText.CopyManually });
        await Expect(field).ToHaveValueAsync(new Regex("^http.+[?&](s|file)="));
        await Expect(field).ToBeFocusedAsync();
        Assert.True(await field.EvaluateAsync<bool>("f => f.selectionEnd - f.selectionStart === f.value.length"));
        await page.Keyboard.PressAsync("Escape");
        await Expect(field).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }
}
