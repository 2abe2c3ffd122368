// Tests the fault injection tools on a member that was started with fault injection enabled.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Player.Faults;

public sealed class LiveFaultToolsTests : LivePageTestBase
{
    private protected override NodeId LocalNodeId => LiveClusterHarness.N2;

    private static string SlowDiskLabel => TextTemplate.Format(FaultText.SlowDisk, "n2");

    [Slow]
    [Fact]
    public async Task Fault_tools_inject_time_limited_faults_after_confirmation()
    {
        var page = await OpenWithLocalNodeSelectedAsync();
        Assert.All(page.FindAll(".faults .choice"), choice => Assert.Contains("Type its name (shop)", choice.GetAttribute("title"), StringComparison.Ordinal));
        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(FindFaultButton(page, SlowDiskLabel).HasAttribute("disabled")));
        Assert.True(FindFaultButton(page, "Crash").HasAttribute("disabled"));
        Assert.Contains("kill -9", FindFaultButton(page, "Crash").ParentElement!.GetAttribute("title"), StringComparison.Ordinal);

        await page.InteractAsync(it => it.Find(".lasts select").Change("600"));
        await page.InteractAsync(it => FindFaultButton(it, SlowDiskLabel).Click());

        page.WaitForAssertion(() => Assert.Contains("a slow disk on n2", page.Find(".fault-list li").TextContent, StringComparison.Ordinal));
        var fault = Assert.Single(Harness.Faults[LiveClusterHarness.N2].ActiveFaults);
        Assert.InRange(fault.ExpiresAt!.Value - DateTimeOffset.UtcNow, TimeSpan.Zero, TimeSpan.FromSeconds(600));
        await page.InteractAsync(it => it.Find(".fault-list button").Click());
        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".fault-list li")));
        Assert.Empty(Harness.Faults[LiveClusterHarness.N2].ActiveFaults);
    }

    [Slow]
    [Fact]
    public async Task Fault_tools_are_disabled_without_the_chaos_scope()
    {
        Visitor.Scopes &= ~AccessScope.Chaos;
        var page = await OpenWithLocalNodeSelectedAsync();
        await TypeClusterNameAsync(page);

        page.WaitForAssertion(() => Assert.False(page.Find(".request form button[type=submit]").HasAttribute("disabled")));
        Assert.All(page.FindAll(".faults button"), button => Assert.True(button.HasAttribute("disabled")));
        Assert.Contains("required scope: chaos", FindFaultButton(page, SlowDiskLabel).ParentElement!.GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public void Corrupting_a_single_key_is_disabled_even_with_fault_injection_enabled()
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=merkle&k=tea");
        var page = BunitContext.Render<Routes>();

        page.OpenDrawer(LabControlText.TabViews);
        page.WaitForAssertion(() => Assert.Contains(LiveText.NoMessageActions, page.Find(".merkle-acts").TextContent, StringComparison.Ordinal));
        var corrupt = page.FindAll(".merkle-acts button").Single(button => button.TextContent.StartsWith("Corrupt", StringComparison.Ordinal));
        Assert.True(corrupt.HasAttribute("disabled"));
    }

    private async Task<IRenderedComponent<Routes>> OpenWithLocalNodeSelectedAsync()
    {
        var page = RenderLabDrawer(LabControlText.TabNodes);
        page.WaitForElements(".node-row", 3);
        await page.InteractAsync(it => it.FindAll(".node-row").Single(row => row.TextContent.Contains("n2", StringComparison.Ordinal)).Click());
        page.WaitForAssertion(() => Assert.Contains("n2", page.Find(".node-row.is-selected").TextContent, StringComparison.Ordinal));
        page.OpenDrawer(LabControlText.TabFaults);
        return page;
    }

    private static AngleSharp.Dom.IElement FindFaultButton(IRenderedComponent<Routes> page, string name) =>
        page.FindAll(".faults button").Single(button => button.TextContent.Trim() == name);
}
