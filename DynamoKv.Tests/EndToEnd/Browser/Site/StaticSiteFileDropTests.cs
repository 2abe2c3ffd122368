using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests that a file dropped on the static site is decoded like any other file.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteFileDropTests(StaticSiteFixture fixture) : BrowserTest
{
    private const string Scenario = "dynamokv: 1\nname: dropped\ntitle: Café\nuntil: 1s\n";

    [Fact]
    public async Task A_Latin_1_file_is_refused_and_a_UTF_16_file_opens()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, fixture.Address, "/help");

        await DropAsync(watched.Page, Encoding.Latin1.GetBytes(Scenario));
        await Expect(watched.Page.Locator(".mud-snackbar")).ToContainTextAsync("menu.yaml: ");

        await DropAsync(watched.Page, [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Scenario)]);
        await Expect(watched.Page).ToHaveURLAsync(new Regex("/scenarios/.*/edit"));
        watched.AssertNoErrors();
    }

    private static async Task DropAsync(IPage page, byte[] file) => await page.EvaluateAsync(
        """
        base64 => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([Uint8Array.from(atob(base64), c => c.charCodeAt(0))], 'menu.yaml'));
          document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        }
        """,
        Convert.ToBase64String(file));
}
