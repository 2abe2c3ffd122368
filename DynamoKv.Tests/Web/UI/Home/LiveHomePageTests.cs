// Tests the start page and the Lab's tools for a live cluster.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster.Keys;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

public sealed class LiveHomePageTests : LivePageTestBase
{
    [Fact]
    public void The_start_page_leads_to_the_dashboard_and_cannot_change_the_cluster()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Equal("Nodes up: 3 of 3", page.Find(".start-live h2").TextContent);
        Assert.Equal("cluster", page.Find(".start-live a").GetAttribute("href"));
        Assert.StartsWith("lab/main", page.Find(".start-lab").GetAttribute("href"), StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".commands")); // The cluster has a key.
        page.Interact(it => it.Find(".node").Click());
        Assert.Empty(page.FindAll(".tour, .start-over, .node-menu, .can-partition"));
    }

    [Fact]
    public void The_Lab_lists_all_members_and_summarizes_a_nodes_health()
    {
        var page = RenderLabDrawer(LabControlText.TabNodes);
        Assert.Contains("shop", page.Find("h1").TextContent, StringComparison.Ordinal);
        Assert.Equal(["n1", "n2", "n3"], page.FindAll(".node-row .node-badge").Select(name => name.TextContent));
        page.Interact(it => it.Find(".node-row").Click());
        Assert.Matches("^n1 is (healthy|up) [(]uptime ", page.Find(".node-health").TextContent.Trim());
        Assert.Contains(TextTemplate.Format(LiveText.Responding, 3, 3), page.Find(".live-gate").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Simulator_tools_are_unavailable_on_a_live_cluster()
    {
        var page = RenderLabDrawer(LabControlText.TabNodes);
        Assert.DoesNotContain(page.FindAll(".drawer-tabs button"), tab => tab.TextContent == LabControlText.TabFaults);
        page.Interact(it => it.Find("[aria-controls=lab-more]").Click());
        var own = page.FindAll("#lab-more button")[^1];
        Assert.True(own.HasAttribute("disabled"));
        Assert.Contains("start a simulator", own.GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changes_are_disabled_until_the_cluster_name_is_typed()
    {
        var page = RenderLabDrawer(LabControlText.TabCluster);
        Assert.Contains("Type its name (shop)", FindPutButton(page).GetAttribute("title"), StringComparison.Ordinal);
        Assert.True(FindPutButton(page).HasAttribute("disabled"));
        Assert.True(page.Find("#add-member").HasAttribute("disabled"));

        await TypeClusterNameAsync(page, "ship");
        Assert.True(FindPutButton(page).HasAttribute("disabled"));
        await TypeClusterNameAsync(page);

        page.WaitForAssertion(() => Assert.False(FindPutButton(page).HasAttribute("disabled")));
        page.WaitForAssertion(() => Assert.False(page.Find("#add-member").HasAttribute("disabled")));
    }

    [Fact]
    public async Task Joining_a_node_to_a_live_cluster_requires_its_address()
    {
        var page = RenderLabDrawer(LabControlText.TabCluster);
        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find("#add-member").HasAttribute("disabled")));
        await page.InteractAsync(it => it.Find("#add-member").Click());
        await page.InteractAsync(it => it.Find(".members form").Submit());
        Assert.Contains(LiveText.JoinNeedsAddress, page.WaitForElement(".members [role=alert]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_key_page_does_not_claim_that_an_unobserved_key_had_no_activity()
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/keys/cup?history=1");
        var page = BunitContext.Render<KeysPage>();
        page.WaitForElement(".key-history");

        Assert.Contains(KeyText.NoOperationsSeen, page.Markup, StringComparison.Ordinal);
        Assert.Contains(KeyText.NoVersionsSeen, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_subscribes_to_traces_only_while_it_is_open()
    {
        var page = BunitContext.Render<HomePage>();
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, _ => Harness.GetHost(LiveClusterHarness.N3).ListenerCount == 1);
        await page.InvokeAsync(() => page.Instance.DisposeAsync().AsTask());
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, _ => Harness.GetHost(LiveClusterHarness.N3).ListenerCount == 0);
    }

    private static AngleSharp.Dom.IElement FindPutButton(IRenderedComponent<IComponent> page) =>
        page.Find(".request form button[type=submit]");
}
