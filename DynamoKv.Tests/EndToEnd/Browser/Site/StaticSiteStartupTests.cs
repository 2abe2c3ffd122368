using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests what the static site loads at startup, and what it reports if it cannot start.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteStartupTests(StaticSiteFixture fixture) : BrowserTest
{
    /// <summary>Chromium cannot turn exnref off, so this script rejects every module with that type's code.</summary>
    private const string RejectExnrefScript = """
        const validate = WebAssembly.validate;
        WebAssembly.validate = bytes => !bytes.includes(0x69) && validate(bytes);
        """;

    [Theory]
    [InlineData(RejectExnrefScript, "/", "Chrome 137, Edge 137, Firefox 131 or Safari 18.4")]
    [InlineData(RejectExnrefScript, "/lessons/two-calls", "Update your browser")]
    [InlineData("delete window.WebAssembly;", "/", "Allow WebAssembly")]
    public async Task An_unsupported_browser_gets_advice_instead_of_the_runtime(
        string script, string path, string advice)
    {
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, fixture.Address);
        var page = watched.Page;
        await page.AddInitScriptAsync(script);

        await page.GotoAsync(fixture.Address + path, new() { WaitUntil = WaitUntilState.NetworkIdle });

        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync(advice);
        await Expect(page.Locator(".loading-bar")).ToBeHiddenAsync();
        Assert.DoesNotContain(
            await page.EvaluateAsync<string[]>("performance.getEntriesByType('resource').map(one => one.name)"),
            url => url.Contains("_framework/dotnet", StringComparison.Ordinal));
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData("blazor.webassembly.js")]
    [InlineData("dotnet.js")]
    public async Task Reports_a_missing_script_of_the_runtime(string file)
    {
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, fixture.Address);
        await watched.Page.RouteAsync($"**/_framework/{file}", route => route.FulfillAsync(new() { Status = 404 }));

        await watched.Page.GotoAsync(fixture.Address + "/");

        await Expect(watched.Page.GetByRole(AriaRole.Status)).ToContainTextAsync("files are missing");
    }

    [Theory]
    [InlineData("*.map")]
    [InlineData("System.Drawing.Common.*")]
    [InlineData("Z.Blazor.Diagrams*")]
    public void Has_no_files_that_a_browser_never_uses(string pattern) =>
        Assert.Empty(Directory.GetFileSystemEntries(fixture.Folder, pattern, SearchOption.AllDirectories));
}
