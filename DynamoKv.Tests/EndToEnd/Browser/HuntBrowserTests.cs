// Tests the Find a failure dialog in a browser.
using DynamoKv.Web.Sessions.Library;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class HuntBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_failure_found_on_a_phone_can_be_downloaded_and_opened()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, "/scenarios/new/edit", ColorScheme.Dark);
        var page = watched.Page;

        await HuntDialogDriver.FindFailureAsync(page);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        var download = await page.RunAndWaitForDownloadAsync(
            () => HuntDialogDriver.GetButton(page, HuntText.Download).ClickAsync());
        await HuntDialogDriver.OpenFailureAsync(page);

        Assert.Equal("minimal.yaml", download.SuggestedFilename);
        Assert.Equal(SchemaComment.DownloadLine, File.ReadLines(await download.PathAsync()).First());
        await PageAssert.EventuallyAsync(async () =>
            Assert.False(await page.EvaluateAsync<bool>("() => document.documentElement.scrollWidth > innerWidth")));
        watched.AssertNoErrors();
    }
}
