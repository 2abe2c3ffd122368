using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Waits for the app's signal that a page is ready, including its script modules.</summary>
internal static class PageReadiness
{
    // A page without Blazor, such as the manual or the sign-in page, is ready once it has loaded.
    private const string IsReadyScript = """
        () => document.querySelector('script[src*="_framework/blazor."]')
          ? window.whenPageReady?.()
          : document.readyState === 'complete'
        """;

    /// <summary>Call this before raw mouse or keyboard input that needs the script of a newly shown element.</summary>
    public static async Task WaitUntilReadyAsync(this IPage page)
    {
        var isStaticSite = await page.Locator("script[src*='blazor.webassembly']").CountAsync() > 0;
        var timeout = isStaticSite ? ChromiumLauncher.LongTimeoutMs : ChromiumLauncher.TimeoutMs;
        await page.WaitForFunctionAsync(IsReadyScript, null, new() { Timeout = timeout });
    }

    public static async Task GotoAndWaitAsync(this IPage page, string url)
    {
        await page.GotoAsync(url);
        await page.WaitUntilReadyAsync();
    }

    /// <summary>Opens another page without loading the app again, as a link in the app does.</summary>
    public static async Task NavigateInAppAsync(this IPage page, string url)
    {
        await page.EvaluateAsync("url => Blazor.navigateTo(url)", url);
        await page.WaitUntilReadyAsync();
    }

    public static async Task ReloadAndWaitAsync(this IPage page)
    {
        await page.ReloadAsync();
        await page.WaitUntilReadyAsync();
    }
}
