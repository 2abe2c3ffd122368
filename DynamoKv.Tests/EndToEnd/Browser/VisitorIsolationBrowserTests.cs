// Tests that each visitor to a public server gets a separate run.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class VisitorIsolationBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task Changing_another_visitors_run_creates_a_private_fork()
    {
        // Simulates a server behind a proxy with this host name.
        await using var server = await RealServer.StartAsync("--DynamoKv:Hosts=classroom.example");
        await using var one = await MonitoredBrowserPage.OpenAsync(fixture.Browser, server.Address, "/");
        await HomePageDriver.WaitUntilLoadedAsync(one.Page);
        await Expect(one.Page).ToHaveURLAsync(new Regex(@"\?run=run-\d+$"));
        var run = new Uri(one.Page.Url).Query[5..];

        await using var other = await MonitoredBrowserPage.OpenAsync(fixture.Browser, server.Address, $"/lab/{run}");
        await Expect(other.Page.GetByText(LabText.OtherUsersRun)).ToBeVisibleAsync();
        await LabPageDriver.OpenDrawerAsync(other.Page, LabControlText.TabNodes);
        await HomePageDriver.GetNodeRow(other.Page, "C").ClickAsync();
        await HomePageDriver.GetButton(other.Page.Locator(".node-tools"), "Crash").ClickAsync();
        // The visitor now has a private fork of the run.
        await Expect(other.Page).ToHaveURLAsync(new Regex($@"/lab/{run}\?b=run-\d+"));
        await Expect(other.Page.GetByText(LabText.OtherUsersRun)).ToHaveCountAsync(0);
        await Expect(HomePageDriver.GetNodeRow(other.Page, "C", "down")).ToBeVisibleAsync();

        await one.Page.ReloadAndWaitAsync(); // The owner is still recognized after a reload.
        await HomePageDriver.ContinueInLabAsync(one.Page);
        await LabPageDriver.OpenDrawerAsync(one.Page, LabControlText.TabNodes);
        await Expect(HomePageDriver.GetNodeRow(one.Page, "C", "up")).ToBeVisibleAsync();
        await HomePageDriver.PutAsync(one.Page, "tea", "green");
        await Expect(one.Page.GetByText("tea was acknowledged by a quorum")).ToBeVisibleAsync();
        await one.Page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = "Lab", Exact = true }).ClickAsync();
        await Expect(one.Page).ToHaveURLAsync(new Regex($"/lab/{run}$"));
        one.AssertNoErrors();
        other.AssertNoErrors();
    }
}
