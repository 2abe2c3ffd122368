using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests the scroll position after a link and after Back.</summary>
[Collection(BrowserCollection.Name)]
public sealed class BackNavigationBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Theory]
    [InlineData("/lessons", "lessons/gossip")]
    [InlineData("/experiments", "experiments/clients-retry")]
    public async Task Back_returns_to_the_same_place_in_a_list(string list, string item)
    {
        await using var watched = await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, list, ColorScheme.Light);
        var page = watched.Page;
        var link = page.Locator($"main .cards a[href$='{item}']").First;
        await page.WaitUntilReadyAsync();
        var position = await link.EvaluateAsync<int>(
            "link => { link.scrollIntoView({ block: 'center' }); return Math.round(scrollY); }");
        Assert.True(position > 0, "The list did not scroll.");

        await link.ClickAsync();
        await Expect(link).ToHaveCountAsync(0);
        await page.WaitForFunctionAsync("() => scrollY === 0");
        await page.GoBackAsync();

        await Expect(link).ToBeInViewportAsync();
        await page.WaitForFunctionAsync("position => Math.round(scrollY) === position", position);
        watched.AssertNoErrors();
    }
}
