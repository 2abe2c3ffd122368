// Tests fault injection on a real node's page: permissions, display and healing.
using System.Security.Cryptography;
using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Hosting.Chaos;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class LiveFaultPageTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task Injecting_a_disk_fault_requires_the_chaos_scope_and_typing_the_cluster_name()
    {
        var browser = fixture.Browser;
        await using var node =
            await ChaosTestNode.StartAsync(["--enable-chaos", .. CreateTokenSettings(0, "ruler", "read,write,admin"),
                .. CreateTokenSettings(1, "breaker", "read,write,admin,chaos")]);

        await using (var admin = await SignInAsync(browser, node, "ruler"))
        {
            var tools = HomePageDriver.GetPanel(admin.Page, FaultText.FaultsTitle);
            await admin.Page.GetByLabel(LiveText.GateLabel).FillAsync("dynamokv");
            await Expect(HomePageDriver.GetButton(HomePageDriver.GetPanel(admin.Page, RequestText.Title), "Put")).ToBeEnabledAsync();
            await Expect(HomePageDriver.GetButton(tools, TextTemplate.Format(FaultText.SlowDisk, "node-1"))).ToBeDisabledAsync();
            await Expect(tools.GetByTitle("required scope: chaos").First).ToBeAttachedAsync();
        }

        await using var chaosUser = await SignInAsync(browser, node, "breaker");
        var panel = HomePageDriver.GetPanel(chaosUser.Page, FaultText.FaultsTitle);
        await Expect(HomePageDriver.GetButton(panel, TextTemplate.Format(FaultText.SlowDisk, "node-1"))).ToBeDisabledAsync();
        await chaosUser.Page.GetByLabel(LiveText.GateLabel).FillAsync("dynamokv");
        // Long enough that the fault does not expire during the test.
        await panel.GetByLabel(FaultText.Duration).SelectOptionAsync("300");
        await HomePageDriver.GetButton(panel, TextTemplate.Format(FaultText.SlowDisk, "node-1")).ClickAsync();
        await Expect(panel.GetByText("a slow disk on node-1").First).ToBeVisibleAsync();
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(chaosUser.Page);
        await panel.GetByRole(AriaRole.Listitem).GetByRole(AriaRole.Button).ClickAsync();
        await Expect(panel.GetByText(FaultText.NoActiveFaults)).ToBeVisibleAsync();

        Assert.Contains(node.SecurityLog, line => line.Contains("by the-breaker from 127.0.0.1, using the web interface of node-1", StringComparison.Ordinal));
        chaosUser.AssertNoErrors();
    }

    private static async Task<MonitoredBrowserPage> SignInAsync(IBrowser browser, ChaosTestNode node, string token)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(
            browser, node.Address, "/", readServerLog: () => string.Join('\n', node.LogEntries));
        await watched.Page.GetByLabel("Access token").FillAsync(token);
        await watched.Page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Sign in" }).ClickAsync();
        await watched.Page.GetByRole(AriaRole.Link, new() { Name = StartText.LiveLab }).ClickAsync();
        await LabPageDriver.WaitUntilReadyAsync(watched.Page);
        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabNodes);
        await HomePageDriver.GetNodeRow(watched.Page, "node-1").ClickAsync();
        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabFaults);
        await Expect(HomePageDriver.GetPanel(watched.Page, FaultText.FaultsTitle)).ToBeVisibleAsync();
        return watched;
    }

    private static string[] CreateTokenSettings(int index, string token, string scopes) =>
    [
        $"--DynamoKv:Security:Tokens:{index}:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(token)))}",
        $"--DynamoKv:Security:Tokens:{index}:Scopes={scopes}",
        $"--DynamoKv:Security:Tokens:{index}:Name=the-{token}",
    ];
}
