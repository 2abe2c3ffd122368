// Tests interactive cluster changes in a real browser.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class ClusterBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_joining_node_appears_on_the_ring()
    {
        await using var watched = await OpenPrivateRunAsync();
        var members = HomePageDriver.GetPanel(watched.Page, "Members");
        var plan = HomePageDriver.GetPanel(watched.Page, MembershipText.PlanTitle);

        await HomePageDriver.GetButton(members, MembershipText.AddNode).ClickAsync();
        await HomePageDriver.GetButton(members, "Plan join").ClickAsync();
        await Expect(plan).ToContainTextAsync("F joins");
        await HomePageDriver.GetButton(plan, MembershipText.CommitPlan).ClickAsync();

        await Expect(watched.Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex("^Node F: up") }).First).ToBeVisibleAsync();
        await Expect(watched.Page.Locator(".transfers li").First).ToContainTextAsync(new Regex(@"→ F[\s\S]*keys/s"));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Background_message_display_can_be_toggled_with_the_keyboard()
    {
        await using var watched = await OpenPrivateRunAsync();
        var box = watched.Page.GetByRole(AriaRole.Checkbox, new PageGetByRoleOptions { Name = RingText.LegendBackground });

        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabViews);
        await Expect(box).Not.ToBeCheckedAsync();
        await box.FocusAsync();
        await watched.Page.Keyboard.PressAsync("Space");

        await Expect(box).ToBeCheckedAsync();
        watched.AssertNoErrors();
    }

    private async Task<MonitoredBrowserPage> OpenPrivateRunAsync()
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        await HomePageDriver.OpenPrivateRunAsync(watched.Page);
        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabCluster);
        return watched;
    }
}
