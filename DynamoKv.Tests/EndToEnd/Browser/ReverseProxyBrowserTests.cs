using DynamoKv.Tests.Deployment;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests the pages behind deploy/nginx.conf. Any request outside the path prefix counts as an error.</summary>
[Collection(BrowserCollection.Name)]
public sealed class ReverseProxyBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_user_can_sign_in_teach_and_sign_out_under_a_path_prefix()
    {
        await using var server =
            await RealServer.StartAsync([.. NginxProxy.ExampleSettings, .. NginxTests.TokenSettings]);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        var root = proxy.Origin + "/kv";
        await using var browser = await OpenAsync(server, root, "/class/teach");
        var page = browser.Page;

        await page.GetByLabel("Access token").FillAsync(NginxTests.Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        var code = await TeacherTestActions.StartClassAsync(page);
        await page.GetByText($"{root}/class/{code}").WaitForAsync();
        browser.AssertNoErrors();
        await page.Locator("form[action='/kv/sign-out']").EvaluateAsync("form => form.submit()");

        await page.GetByLabel("Access token").WaitForAsync();
        await Expect(page).ToHaveURLAsync(root + "/sign-in");
    }

    [Fact]
    public async Task The_API_reference_uses_the_path_prefix()
    {
        await using var server = await RealServer.StartAsync(NginxProxy.ExampleSettings);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        var root = proxy.Origin + "/kv";

        await using var browser = await OpenAsync(server, root, "/scalar");

        // The page shows the server URL that its example requests use, which it takes from the OpenAPI document.
        await browser.Page.GetByText(root).First.WaitForAsync(new() { State = WaitForSelectorState.Attached });
        Assert.StartsWith(root + "/scalar/", browser.Page.Url, StringComparison.Ordinal);
    }

    private async Task<MonitoredBrowserPage> OpenAsync(RealServer server, string root, string path)
    {
        var options = new BrowserNewContextOptions { IgnoreHTTPSErrors = true }; // The certificate is self-signed.
        var address = server.Address;
        return await MonitoredBrowserPage.OpenAsync(
            fixture.Browser, root, path, options, () => RealServer.ReadLog(address));
    }
}
