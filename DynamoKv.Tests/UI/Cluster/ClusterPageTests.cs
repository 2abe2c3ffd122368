// Tests the cluster page of a real cluster.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Shared.Layout;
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

    [Fact]
    public void Reports_that_no_key_has_a_quorum_when_too_few_members_are_up()
    {
        var page = BunitContext.Render<ClusterPage>();
        Harness.Network.Isolate(LiveClusterHarness.N2);
        Harness.Network.Isolate(LiveClusterHarness.N3);

        page.WaitForAssertion(() => Assert.Matches("No key can be read or written[.]", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal(ClusterMetricsText.QuorumUnavailable, GetMetricText(page, ClusterMetricsText.Quorum)));
        page.WaitForAssertion(
            () =>
                Assert.Equal(
                    TextTemplate.Format(ClusterMetricsText.FewestReplicasUp, 0, 2, 2, 2),
                    GetMetricText(page, ClusterMetricsText.Quorum, "figure-more")));
    }

    [Slow]
    [Fact]
    public void Metrics_of_an_unreachable_member_are_shown_as_unknown()
    {
        var page = BunitContext.Render<ClusterPage>();
        string? GetMetric(string name) => GetMetricText(page, name);

        Assert.Equal("3 of 3", GetMetric(ClusterMetricsText.Nodes));
        Assert.Equal(ClusterMetricsText.QuorumAvailable, GetMetric("Quorum"));
        Assert.Equal("1", GetMetric("Keys"));
        Assert.EndsWith(" MB", GetMetric("Memory"), StringComparison.Ordinal);
        Assert.EndsWith("highest usage among 3 nodes", page.Find("[data-figure='Memory'] .figure-more").TextContent, StringComparison.Ordinal);
        page.WaitForAssertion(() => Assert.EndsWith("%", GetMetric(ClusterMetricsText.Cpu), StringComparison.Ordinal), TimeSpan.FromSeconds(5));
        page.WaitForAssertion(() => Assert.Equal("2 of 2", GetMetric("Heartbeats")));

        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(() => Assert.Equal("2 of 3", GetMetric(ClusterMetricsText.Nodes)));
        Assert.Equal(ClusterMetricsText.QuorumPartial, GetMetric("Quorum"));
        Assert.Equal("1 of 2", GetMetric("Heartbeats"));
    }

    [Slow]
    [Fact]
    public async Task Shows_the_operation_rate_error_count_and_uptime()
    {
        var page = BunitContext.Render<ClusterPage>();
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        await Harness.SubmitAsync(LiveClusterHarness.N1, LiveClusterHarness.Get("tea"));
        page.WaitForAssertion(
            () =>
                Assert.Matches(
                    "^0[.][1-9]\u00A0get, 0[.]0\u00A0put, 0[.]0\u00A0delete$",
                    GetMetricText(page, "Operations", "figure-more")),
            TimeSpan.FromSeconds(15));
        Assert.Matches("^0[.][1-9] per second$", GetMetricText(page, "Operations"));
        Assert.Equal("0", GetMetricText(page, "Errors"));
        Assert.Matches("^[0-9]+ s$", GetMetricText(page, "Uptime"));
        Assert.Matches("^longest.* n[123]$", GetMetricText(page, "Uptime", "figure-more"));

        var key = Enumerable.Range(0, 100).Select(number => $"cup:{number}").First(name => Harness.GetPlacement(name).Stranger == LiveClusterHarness.N2);
        Harness.Network.Isolate(LiveClusterHarness.N3);
        var response = await Harness.SubmitAsync(
            LiveClusterHarness.N1,
            LiveClusterHarness.Put(key, "blue") with
            {
                Options =
                new RequestOptions(Timeout: TimeSpan.FromMilliseconds(100))
            });
        Assert.IsType<ClientResponse.TimedOut>(response);
        page.WaitForAssertion(() => Assert.Equal("1", GetMetricText(page, "Errors")));
        Assert.Contains("is-bad", page.Find("[data-figure=Errors] .figure").ClassList);
    }

    [Fact]
    public async Task Changes_require_typing_the_cluster_name()
    {
        var page = BunitContext.Render<ClusterPage>();
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        var written = await Harness.SubmitAsync(LiveClusterHarness.N2, LiveClusterHarness.Put("tea", "black"));
        page.WaitForAssertion(() => Assert.Equal($"{written.Operation}", page.Find(".cluster-operations tbody th").TextContent.Trim()));
        Assert.StartsWith("lab/main?v=flow&sel=op", page.Find(".cluster-operations tbody a").GetAttribute("href"), StringComparison.Ordinal);

        foreach (var tab in (string[])["repairs", "membership"])
        {
            BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("cluster/" + tab);
            page.Render();
            Assert.All(page.WaitForElements(".cluster-panels button"), button => Assert.True(button.HasAttribute("disabled")));
        }

        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find(".members form button").HasAttribute("disabled")));
        page.WaitForAssertion(() => Assert.False(page.Find(".transfers button").HasAttribute("disabled")));
    }

    private static string? GetMetricText(IRenderedComponent<ClusterPage> page, string name, string part = "figure") =>
        page.FindAll($"[data-figure='{name}'] .{part}").Select(figure => figure.TextContent).FirstOrDefault();

    private static IReadOnlyList<AngleSharp.Dom.IElement> GetNodeRows(IRenderedComponent<ClusterPage> page) =>
        page.FindAll(".cluster-nodes tbody tr");
}

/// <summary>Tests the cluster page on the member that started last.</summary>
public sealed class NewestMemberClusterPageTests : LivePageTestBase
{
    private protected override NodeId LocalNodeId => LiveClusterHarness.N3;

    [Fact]
    public void An_unreachable_member_is_not_reported_as_having_the_longest_uptime()
    {
        var page = BunitContext.Render<ClusterPage>();
        Harness.Network.Isolate(LiveClusterHarness.N1);
        Harness.Network.Isolate(LiveClusterHarness.N2);

        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Format(ClusterMetricsText.LongestUptime, "n3"), page.Find("[data-figure=Uptime] .figure-more").TextContent));
    }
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
