using DynamoKv.Tests.Deployment;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests what a page on another site can do with the session of a signed-in user.</summary>
[Collection(BrowserCollection.Name)]
public sealed class CoursePageLinkTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>For a browser, this is not the same site as the server's 127.0.0.1.</summary>
    private const string CourseAddress = "http://localhost/course";

    [Fact]
    public async Task A_link_keeps_the_session_but_a_form_cannot_use_or_end_it()
    {
        await using var server = await RealServer.StartAsync(NginxTests.TokenSettings);
        await using var browser = await MonitoredBrowserPage.OpenAsync(fixture.Browser, server.Address, "/help");
        var page = browser.Page;
        await page.GetByLabel("Access token").FillAsync(NginxTests.Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await Expect(page.Locator("main h1")).ToBeVisibleAsync();

        // The link has the static site's form, which a server must also read.
        var course = $"""
            <form method="post" action="{server.Address}/_blazor/negotiate"><button id="connect">Connect</button></form>
            <form method="post" action="{server.Address}/sign-out"><button id="sign-out">Sign out</button></form>
            <a id="link" href="{server.Address}/lab/main#?e=30&amp;s=carts">Open the run</a>
            """;
        await page.RouteAsync(CourseAddress, route => route.FulfillAsync(new() { ContentType = "text/html", Body = course }));

        Assert.Equal((403, false), await ClickOnCoursePageAsync(page, "#connect"));
        await ClickOnCoursePageAsync(page, "#sign-out");
        Assert.Equal((200, true), await ClickOnCoursePageAsync(page, "#link"));
        await HomePageDriver.ExpectEventAsync(page, 30);
    }

    /// <summary>Returns the status of the first response, and whether its request had the session cookie.</summary>
    private static async Task<(int Status, bool HasCookie)> ClickOnCoursePageAsync(IPage page, string selector)
    {
        await page.GotoAsync(CourseAddress);
        var response = await page.RunAndWaitForResponseAsync(
            () => page.ClickAsync(selector), one => one.Request.IsNavigationRequest);

        // WaitForURLAsync would also wait for the load event, which it can miss.
        await Expect(page).Not.ToHaveURLAsync(CourseAddress);
        var cookies = await response.Request.HeaderValueAsync("Cookie") ?? "";
        return (response.Status, cookies.Contains("dynamokv-session", StringComparison.Ordinal));
    }
}
