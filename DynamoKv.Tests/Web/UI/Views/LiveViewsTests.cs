// Tests the Lab views on a live cluster.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Plots;

namespace DynamoKv.Tests.UI.Views;

public sealed class LiveViewsTests : LivePageTestBase
{
    [Slow]
    [Fact]
    public async Task The_flow_view_shows_a_gap_while_a_member_is_disconnected()
    {
        var page = await OpenAsync("/lab/main?v=flow&sel=flow:all");
        await Harness.SubmitAsync(LiveClusterHarness.N1, LiveClusterHarness.Put("tea", "black"));
        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(() =>
            Assert.Contains("no trace from n3", page.FindAll(".flow-span.is-missing text").Select(text => text.TextContent)));
        Assert.Matches("clock of n1.*error.*: n2 ±", page.Find(".flow-clocks").TextContent);

        Harness.Network.Reconnect(LiveClusterHarness.N3);
        await Harness.WaitUntilAsync(LiveClusterHarness.N1, tick => tick.Head.Nodes[LiveClusterHarness.N3] is { IsTraced: true, IsSilent: false });
        page.WaitForAssertion(() => Assert.DoesNotContain(GetFlowData(page).Spans, span => span.Node == LiveClusterHarness.N3 && span.To is null));
        Assert.DoesNotContain(GetFlowData(page).Spans, span => span.Kind == FlowSpanKind.Down);
    }

    [Slow]
    [Fact]
    public async Task The_timeline_marks_the_outage_of_a_member()
    {
        var page = await OpenAsync("/lab/main");
        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(() => Assert.Equal("n3 is not responding", page.Find(".scrub-stop").TextContent));
    }

    [Slow]
    [Fact]
    public async Task The_topology_reports_an_unreachable_member_once_instead_of_on_each_link()
    {
        var page = await OpenAsync("/lab/main?v=topology");
        Harness.Network.Isolate(LiveClusterHarness.N3);

        page.WaitForAssertion(
            () =>
                Assert.StartsWith(
                    TextTemplate.Format(TopologyText.SomeUnresponsive, "n3"),
                    page.Find(".topology-now").TextContent.Trim(), StringComparison.Ordinal));
        Assert.Empty(page.FindAll("[data-label$=':n3']"));
        Assert.Equal(2, page.FindAll(".wire.is-mute").Count);
    }

    [Slow]
    [Fact]
    public async Task The_member_list_shows_each_members_uptime()
    {
        var page = await OpenAsync("/lab/main");
        page.OpenDrawer(LabControlText.TabNodes);
        page.WaitForAssertion(() => Assert.Equal(3, page.FindAll(".node-life").Count(uptime => uptime.TextContent.TrimEnd().EndsWith(" s", StringComparison.Ordinal))));
    }

    [Slow]
    [Fact]
    public async Task The_merkle_view_shows_the_current_trees_of_two_members()
    {
        var (first, second, nonReplica) = Harness.GetPlacement("tea");
        var page = await OpenAsync("/lab/main?v=merkle&k=tea");
        page.OpenDrawer(LabControlText.TabViews);
        page.WaitForAssertion(() => Assert.Equal(
            TextTemplate.Format(MerkleText.NowSame, first, second), page.Find(".view-now").TextContent));
        Assert.Contains("Past trees are not stored", page.Find(".view-details").TextContent, StringComparison.Ordinal);
        Assert.Contains("keys: 1", page.Find(".merkle-cost").TextContent, StringComparison.Ordinal);
        Assert.Single(page.FindAll(".merkle-box.is-equal")); // Equal roots end the comparison.

        Harness.Network.Isolate(second);
        await page.InteractAsync(it => it.FindAll("button").Single(button => button.TextContent == MerkleText.Refresh).Click());
        page.WaitForAssertion(() => Assert.Contains("has no Merkle tree", page.Find(".merkle-view").TextContent, StringComparison.Ordinal));
        Assert.NotEqual(second, nonReplica);
    }

    [Fact]
    public async Task The_state_view_shows_the_peer_status_that_a_member_reports()
    {
        var page = await OpenAsync("/lab/main?v=state&sel=node:n2");
        page.WaitForAssertion(() =>
        {
            var text = page.Find(".state-view").TextContent;
            Assert.DoesNotContain(StateText.MemberUnknown, text, StringComparison.Ordinal);
            Assert.Contains("● up, phi", text, StringComparison.Ordinal);
        });
    }

    [Slow]
    [Fact]
    public async Task The_topology_view_shows_the_reachability_and_latency_of_each_link()
    {
        var page = await OpenAsync("/lab/main?v=topology");
        page.WaitForAssertion(() =>
        {
            Assert.Equal(["Open", "Open", "Open"], page.FindAll(".wire").Select(wire => wire.GetAttribute("data-state")));
            Assert.Equal(["n1:n2", "n1:n3", "n2:n3"], page.FindAll("[data-label]").Select(label => label.GetAttribute("data-label")).Order());
        });
        Assert.Contains("was not started with --enable-chaos", page.Find(".topology-why").TextContent, StringComparison.Ordinal);
        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(() => Assert.Equal(["Open"], page.FindAll(".wire").Select(wire => wire.GetAttribute("data-state")).Where(state => state == "Open")));
    }

    [Fact]
    public async Task Plots_show_gaps_where_no_trace_was_received()
    {
        var page = await OpenAsync("/lab/main?v=plots");
        await Harness.SubmitAsync(LiveClusterHarness.N1, LiveClusterHarness.Put("tea", "black"));
        page.WaitForAssertion(() => Assert.Contains("no trace from n1", page.Find(".chart-faults").TextContent, StringComparison.Ordinal));
        var gaps = page.FindComponent<PlotsView>().Find("section[aria-labelledby=plot-gaps]");
        Assert.Equal(3, gaps.QuerySelectorAll("li").Length);
    }

    [Slow]
    [Fact]
    public async Task The_ring_view_previews_a_removal_planned_on_another_member()
    {
        var page = await OpenAsync("/lab/main?v=ring");
        page.OpenDrawer(LabControlText.TabViews);
        page.WaitForAssertion(() => Assert.Contains(RingText.ChangeNone, page.Find(".ring-change").TextContent, StringComparison.Ordinal));
        await Harness[LiveClusterHarness.N1].SendCommandAsync(LiveClusterHarness.N2, new NodeCommand.StageLeave(default, LiveClusterHarness.N3), CancellationToken.None);
        page.WaitForAssertion(() =>
        {
            Assert.NotEmpty(page.FindAll(".band-next"));
            Assert.Contains(RingText.ChangeStaged, page.Find(".ring-change").TextContent, StringComparison.Ordinal);
            Assert.Contains("n3: ", page.Find(".change-shares").TextContent, StringComparison.Ordinal);
        });

        await Harness[LiveClusterHarness.N1].SendCommandAsync(LiveClusterHarness.N2, new NodeCommand.ClearPlan(default), CancellationToken.None);
        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".band-next")));
    }

    [Slow]
    [Fact]
    public async Task The_ring_view_previews_the_share_of_an_unresponsive_joining_node()
    {
        var page = await OpenAsync("/lab/main?v=ring");
        page.OpenDrawer(LabControlText.TabViews);
        await Harness[LiveClusterHarness.N1].SendCommandAsync(
            LiveClusterHarness.N2, new NodeCommand.StageJoin(default, LiveClusterHarness.N4, "http://n4", 8, null),
            CancellationToken.None);
        page.WaitForAssertion(() =>
        {
            Assert.Equal(4, page.FindAll(".band-next").Count(band => band.GetAttribute("d")!.Length > 0));
            Assert.Contains("n4: 0.0%", page.Find(".change-shares").TextContent, StringComparison.Ordinal);
        });

        await page.InteractAsync(it => it.Find(".pane-table").Click());
        page.WaitForAssertion(() =>
        {
            var row = page.FindAll(".ring-table tbody tr").Single(row => row.QuerySelector("th")!.TextContent == "n4");
            Assert.Contains("joining", row.TextContent, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Simulator_only_actions_are_disabled_with_a_reason_on_a_real_cluster()
    {
        var page = await OpenAsync("/lab/main?v=merkle&k=tea");
        page.OpenDrawer(LabControlText.TabViews);
        page.WaitForAssertion(() => Assert.Contains("real cluster", page.Find(".merkle-acts").TextContent, StringComparison.Ordinal));
        Assert.All(page.FindAll(".merkle-acts button"), button => Assert.True(button.HasAttribute("disabled")));
        Assert.Empty(page.FindAll("#lab-faults"));
    }

    private static FlowDiagramData GetFlowData(IRenderedComponent<Routes> page) =>
        page.FindComponent<FlowDiagram>().Instance.Scene.Data;
}
