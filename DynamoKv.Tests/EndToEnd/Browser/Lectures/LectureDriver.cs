using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lectures;

/// <summary>Gives a lecture with the keys of a presentation remote.</summary>
internal sealed class LectureDriver(IPage page)
{
    private const string PositionScript =
        "(({ revision, page }) => `${revision} ${page}`)(document.querySelector('.slide-pages').dataset)";

    public ILocator Root => page.Locator(".lecture");

    public ILocator Title => page.Locator("#slide-title");

    /// <summary>Returns the zero-based step and the name of its phase.</summary>
    public async Task<(int Step, string Phase)> ReadPositionAsync() => (
        int.Parse((await Root.GetAttributeAsync("data-step"))!, CultureInfo.InvariantCulture) - 1,
        (await Root.GetAttributeAsync("data-phase"))!);

    public Task<bool> IsAtEndAsync() => page.Locator(".lecture-next").IsDisabledAsync();

    /// <summary>Waits until the lecture accepts keys, and the server knows how many pages the slide has.</summary>
    public async Task WaitForSlideAsync()
    {
        await Expect(Root).ToBeVisibleAsync();
        await page.WaitUntilReadyAsync();
        await WaitForPageCountAsync();
    }

    /// <summary>Presses a key that moves the lecture, and waits for the new slide.</summary>
    public async Task PressAsync(string key)
    {
        var before = await page.EvaluateAsync<string>($"() => {PositionScript}");
        await page.Keyboard.PressAsync(key);
        await page.WaitForFunctionAsync($"before => before !== {PositionScript}", before);
        await WaitForPageCountAsync();
    }

    public async Task SkipAnimationAsync()
    {
        await page.Keyboard.PressAsync("End");
        await Expect(Root)
            .ToHaveAttributeAsync("data-settled", "true", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
    }

    private async Task WaitForPageCountAsync()
    {
        await Expect(Root).ToBeVisibleAsync();
        await page.WaitForFunctionAsync(
            "() => document.querySelector('.lecture').dataset.pages === (document.querySelector('.slide-window').dataset.shown?.split('/')[1] ?? '1')"
            + " && document.querySelector('.slide-window').dataset.shown !== undefined");
    }
}
