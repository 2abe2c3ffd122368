// Tests the topology of a live cluster before every member has reported its status.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Tests.UI.Views.Topology;

public sealed class LiveTopologyStartupTests : LivePageTestBase
{
    [Fact]
    public void Newly_discovered_members_are_shown_as_awaiting_status()
    {
        var session = Harness[LocalNodeId];
        var first = Enumerable.Range(1, (int)session.LastEvent)
            .First(
                number =>
                    session.SnapshotAt(number).Nodes.Values is var nodes && nodes.Count() == 3
                        && nodes.Any(NodeConditionFormatter.IsAwaitingFirstStatus));
        var pendingNodes = session.SnapshotAt(first).Nodes.Values.Where(NodeConditionFormatter.IsAwaitingFirstStatus).Select(node => node.Id.Value).ToArray();

        var view = RenderAt(first);

        Assert.Matches("^" + TextTemplate.Format(TopologyText.SomePending, ".+"), view.Find(".topology-now").TextContent);
        Assert.All(pendingNodes, node => Assert.Contains(node, view.Find(".topology-now").TextContent, StringComparison.Ordinal));
        Assert.Contains("Asked", view.FindAll(".wire").Select(wire => wire.GetAttribute("data-state")));
        Assert.DoesNotContain("unknown", view.Markup, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_past_event_shows_the_link_states_reported_by_that_time()
    {
        var last = Harness[LocalNodeId].LastEvent;
        Assert.All(Harness[LocalNodeId].SnapshotAt(last).Nodes.Values, node => Assert.NotNull(node.Told));
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("cup", "blue"));
        await Harness.WaitUntilAsync(LocalNodeId, _ => Harness[LocalNodeId].LastEvent > last);

        Assert.Equal(["Open", "Open", "Open"], RenderAt(last).FindAll(".wire").Select(wire => wire.GetAttribute("data-state")));
    }

    [Fact]
    public void Links_between_responsive_members_are_never_shown_as_unknown()
    {
        var view = RenderAt(Harness[LocalNodeId].LastEvent); // The members may not have exchanged heartbeats yet.

        Assert.All(view.FindAll(".wire"), wire => Assert.Contains(wire.GetAttribute("data-state"), (string[])["Open", "Fresh"]));
    }

    [Fact]
    public void A_link_shows_its_status_when_only_one_node_has_reported()
    {
        var pendingNodes = new TopologyLink(LiveClusterHarness.N1, LiveClusterHarness.N3, TopologyLinkState.Asked);
        var unknown = pendingNodes with { State = TopologyLinkState.Unknown };

        Assert.Equal(TextTemplate.Format(TopologyText.ReversePending, "n3", "n1"), (pendingNodes with { ConfirmedReceiver = LiveClusterHarness.N3 }).StateDescription);
        Assert.Equal(TextTemplate.Format(TopologyText.ReverseUnknown, "n1", "n3"), (unknown with { ConfirmedReceiver = LiveClusterHarness.N1 }).StateDescription);
        Assert.Equal(TextTemplate.Format(TopologyText.UnresponsiveUnknown, "n3", "n1"), (unknown with { UnresponsiveNode = LiveClusterHarness.N3 }).StateDescription);
    }

    [Fact]
    public void The_summary_names_both_down_and_unresponsive_members()
    {
        using var viewer = new RunViewer(Harness[LocalNodeId], TimeProvider.System, Harness[LocalNodeId].LastEvent);
        var context = new ViewContext(Harness[LocalNodeId], viewer.State, Selection.None, new RecordingViewHost());
        var known = context.Snapshot;
        var lost = known with
        {
            Nodes = known.Nodes.SetItem(LiveClusterHarness.N2, known.Nodes[LiveClusterHarness.N2] with { Condition = NodeCondition.Down })
                .SetItem(LiveClusterHarness.N3, known.Nodes[LiveClusterHarness.N3] with { Condition = NodeCondition.Silent }),
        };

        Assert.Equal(TextTemplate.Format(TopologyText.SomeDownAndUnresponsive, "n2", "n3"), new TopologyNetwork(context, lost).Summary);
    }

    private IRenderedComponent<TopologyView> RenderAt(long number)
    {
        using var viewer = new RunViewer(Harness[LocalNodeId], TimeProvider.System, number);
        var context = new ViewContext(Harness[LocalNodeId], viewer.State, Selection.None, new RecordingViewHost());
        return BunitContext.Render<TopologyView>(with => with.Add(view => view.Context, context));
    }
}
