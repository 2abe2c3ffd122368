// Tests the cluster page of a real cluster.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Cluster;

public sealed class ClusterPageTests : LivePageTestBase
{
    [Fact]
    public async Task Shows_a_health_summary_for_the_cluster_and_for_each_member()
    {
        var page = BunitContext.Render<ClusterPage>();
        page.WaitForAssertion(() => Assert.Contains(DashboardText.AllKeysAvailable, page.Find(".cluster-health").TextContent, StringComparison.Ordinal));
        Assert.Equal(["n1", "n2", "n3"], GetNodeRows(page).Select(row => row.GetAttribute("data-node")));
        await page.InteractAsync(it => it.Find("#details-of-n3").Click());
        Assert.Matches("^n3 is (healthy|up) [(]uptime ", page.Find(".node-health").TextContent);
        page.WaitForAssertion(() => Assert.EndsWith(" MB", page.Find("[data-fact=Memory]").TextContent, StringComparison.Ordinal));

        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(() => Assert.Matches("^n3 is unreachable.*Do not stop another", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal("unknown", page.Find("[data-node=n3] [data-label=Keys]").TextContent));
        page.WaitForAssertion(() => Assert.Equal("unknown", page.Find("[data-fact=Memory]").TextContent));

        Harness.Network.Reconnect(LiveClusterHarness.N3);
        page.WaitForAssertion(() => Assert.Contains("n3 began to respond again", page.Find(".cluster-events").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_traffic_has_four_charts_and_a_table_view()
    {
        var page = BunitContext.Render<ClusterPage>();
        Assert.Equal(4, page.FindAll(".traffic-row").Count);
        Assert.Equal(DashboardText.MeasuredByNodes, page.Find(".traffic header p").TextContent);

        await page.InteractAsync(it => it.Find(".traffic-toggle").Click());
        page.WaitForElement(".traffic tbody tr");
    }

    [Fact]
    public async Task A_real_nodes_menu_offers_a_put_only_after_confirmation_and_never_a_crash()
    {
        var page = BunitContext.Render<ClusterPage>();
        string[] GetActions() => [.. page.FindAll(".card-actions button").Select(button => button.TextContent)];
        await page.InteractAsync(it => it.Find("#details-of-n2").Click());
        Assert.Equal(["Get through n2"], GetActions());

        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.Equal(["Get through n2", "Put through n2"], GetActions()));
    }

    [Slow]
    [Fact]
    public void Reports_that_no_key_has_a_quorum_when_too_few_members_are_up()
    {
        var page = BunitContext.Render<ClusterPage>();
        Harness.Network.Isolate(LiveClusterHarness.N2);
        Harness.Network.Isolate(LiveClusterHarness.N3);

        page.WaitForAssertion(() => Assert.Matches(
            "No key can be read or written through n1[.]", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal(
            "No events are arriving from n2 and n3.", page.Find(".cluster-events header p").TextContent));
        Assert.Equal("–", page.Find("[data-node=n2] [data-label=Uptime]").TextContent);
    }

    [Slow]
    [Fact]
    public async Task A_nodes_details_show_its_load_and_link_to_its_latest_requests()
    {
        var page = BunitContext.Render<ClusterPage>();
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        await Harness.SubmitAsync(LiveClusterHarness.N3, LiveClusterHarness.Get("tea"));
        await Harness.SubmitAsync(LiveClusterHarness.N2, LiveClusterHarness.Put("tea", "black"));
        await page.InteractAsync(it => it.Find("#details-of-n2").Click());

        var link = Assert.Single(page.WaitForElements(".node-requests a"));
        Assert.Equal("put tea", link.TextContent);
        Assert.StartsWith("lab/main?v=flow&sel=op", link.GetAttribute("href"), StringComparison.Ordinal);
        page.WaitForAssertion(() => Assert.Matches("%$", page.Find("[data-fact=CPU]").TextContent));
        page.WaitForAssertion(() => Assert.Matches(" ms from n1$", page.Find("[data-fact='Round trip']").TextContent));
    }

    [Fact]
    public async Task Changes_require_typing_the_cluster_name()
    {
        var page = BunitContext.Render<ClusterPage>();

        foreach (var tab in (string[])["repairs", "membership"])
        {
            BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("cluster/" + tab);
            page.Render();
            Assert.All(page.WaitForElements(".cluster-panels :not(.more) > button"), button => Assert.True(button.HasAttribute("disabled")));
        }

        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find("#add-member").HasAttribute("disabled")));
        page.WaitForAssertion(() => Assert.False(page.Find(".transfers button").HasAttribute("disabled")));
    }

    private static IReadOnlyList<AngleSharp.Dom.IElement> GetNodeRows(IRenderedComponent<ClusterPage> page) =>
        page.FindAll(".cluster-nodes tbody tr");
}

/// <summary>Tests the cluster page on a server that runs only the simulator.</summary>
public sealed class SimulatorClusterPageTests : ComponentTestBase
{
    [Fact]
    public void The_navigation_bar_links_to_lessons_experiments_and_the_cluster_page()
    {
        var bar = BunitContext.Render<NavMenu>().FindAll("#places > li > a").Select(link => link.GetAttribute("href")).ToArray();
        Assert.All(["lessons", "experiments", "cluster"], place => Assert.Contains(place, bar));
    }
}
