// Tests the topology view, which shows network faults and lets the user create partitions by dragging nodes.
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Tests.UI.Views.Topology;

public sealed class TopologyViewTests : ViewTestBase
{
    private static readonly NodeId[] Nodes = [.. new[] { "A", "B", "C", "D", "E" }.Select(name => new NodeId(name))];
    private static readonly string AllConnectedText = TextTemplate.Format(TopologyText.FullyConnected, 5);

    [Fact]
    public async Task Dragging_a_node_across_the_divider_injects_a_partition()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var view = RenderView();
        Assert.Equal(AllConnectedText, GetStatusText(view));

        await DropAsync(view, "C", 500, 200);
        Assert.Equal(TextTemplate.Format(TopologyText.Partitioned, "A, B, D, E | C"), GetStatusText(view));
        var (majority, minority) = (TextTemplate.Format(TopologyText.SideAvailability, "A, B, D, E", 100, 100), TextTemplate.Format(TopologyText.SideAvailability, "C", 0, 0));
        Assert.Contains($"{majority} {minority}", view.Markup, StringComparison.Ordinal);
        var fault = Assert.Single(GetLatestSnapshot().Faults.Values);
        Assert.Equal("a network partition between A, B, D, E and C", fault.Description);
        Assert.Contains(Session.ReadLog(1, int.MaxValue - 1), entry => entry.What is WorldEvent.FaultInjected injected && injected.Fault == fault.Id);
        Assert.Equal("translate(500 200)", view.Find("[data-node-id=C]").GetAttribute("transform"));

        await DropAsync(view, "C", 100, 300);
        Assert.Equal(AllConnectedText, GetStatusText(view));
        Assert.Empty(GetLatestSnapshot().Faults);
    }

    [Fact]
    public async Task Dragging_every_node_across_the_divider_heals_the_partition()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var view = RenderView();
        foreach (var node in new[] { "A", "B", "C", "D", "E" })
        {
            await DropAsync(view, node, 500, 200);
        }

        Assert.StartsWith($"{AllConnectedText} {TopologyText.AllOnOneSide}", GetStatusText(view), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dragged_node_snaps_back_when_the_cluster_rejects_the_fault()
    {
        var view = RenderView();
        var before = view.Find("[data-node-id=C]").GetAttribute("transform");
        await DropAsync(view, "C", 500, 200);
        Assert.IsType<PartitionAction>(Assert.Single(Host.Actions));
        Assert.Equal(before, view.Find("[data-node-id=C]").GetAttribute("transform"));
        Assert.Equal(AllConnectedText + " " + TextTemplate.Format(TopologyText.NotMoved, "C"), GetStatusText(view));
    }

    [Fact]
    public void Nodes_are_shown_as_starting_when_a_run_begins()
    {
        var moment = GetContextAt(1);
        Assert.Contains(moment.Snapshot.Nodes.Values, node => node.Condition == NodeCondition.Unknown);

        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, moment));

        Assert.Contains(view.FindAll(".host title"), title => title.TextContent.Contains("starting", StringComparison.Ordinal));
        Assert.DoesNotContain("unknown", view.Markup, StringComparison.Ordinal);
        Assert.Empty(view.FindAll(".host.is-hollow"));
    }

    [Fact]
    public void The_caption_names_the_replicas_of_the_selected_key()
    {
        var key = Session.SnapshotAt(long.MaxValue).Nodes[Nodes[0]].Rows.Keys.First();
        var context = GetLatestContext(new Selection { Key = key });
        var replicas = Session.PlacementAt(context.Cursor).Current.PreferenceListOf(key, 3);
        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, context));
        Assert.Contains(TextTemplate.Format(TopologyText.Replicas, key, string.Join(", ", replicas)), view.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rack_encloses_its_own_nodes_and_overlaps_no_other_node()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require("""
                dynamokv: 1
                name: racks
                until: 1s
                cluster: { nodes: { count: 6 }, racks: { east: [A, B], west: [C, D], north: [E, F] } }
                """),
            seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        using var viewer = new RunViewer(run, Harness.Time, run.LastEvent);
        var context = new ViewContext(run, viewer.State, Selection.None, Host);

        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, context));

        var racks = view.FindAll("[data-node-id]:has(.rack)").ToDictionary(rack => rack.QuerySelector(".rack-name")!.TextContent, GetBoundingBox);
        Assert.Equal(["east", "north", "west"], racks.Keys.Order());
        foreach (var (node, rack) in "ABCDEF".Zip((string[])["east", "east", "west", "west", "north", "north"]))
        {
            var (left, top, right, bottom) = GetBoundingBox(view.Find($"[data-node-id={node}]"));
            Assert.Equal(
                [rack],
                racks.Where(
                        other =>
                            other.Value is var it && it.Left < right && it.Right > left && it.Top < bottom
                                && it.Bottom > top)
                    .Select(other => other.Key));
            var area = racks[rack];
            Assert.True(area.Left < left && area.Right > right && area.Top < top && area.Bottom > bottom, $"{node} is not fully inside {rack}.");
        }
    }

    [Fact]
    public void The_partition_matches_the_node_positions_after_any_sequence_of_drags()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var random = new DeterministicRandom(5).Stream("moves");
        var view = RenderView(isTable: true);
        for (var move = 0; move < 60; move++)
        {
            var node = Nodes[random.NextInt32(Nodes.Length)];
            view.Find($"tr[data-node={node}] button").Click();
            var beyond = view.FindAll("tr[data-node]").Where(row => row.TextContent.Contains(TopologyText.OtherSide, StringComparison.Ordinal))
                .Select(row => new NodeId(row.GetAttribute("data-node")!)).ToHashSet();
            var head = GetLatestSnapshot();
            Assert.All(Nodes, one => Assert.All(Nodes.Where(other => other != one), other => Assert.Equal(beyond.Contains(one) != beyond.Contains(other), head.IsCut(one, other))));
            Assert.InRange(head.Faults.Count, 0, 1);
        }
    }

    [Fact]
    public void Faults_injected_elsewhere_appear_in_the_diagram_and_the_table()
    {
        Harness.Controls.Apply(new CutAction("deaf", Nodes[0], [Nodes[1]]));
        Harness.Controls.Apply(new LinkAction("late", Nodes[2], Nodes[3], Latency.Constant(TimeSpan.FromMilliseconds(50)), 0, 0));
        Harness.Controls.Apply(new CrashAction(Nodes[4], CrashLoss.Memory));
        var view = RenderView();
        Assert.Equal(TextTemplate.Format(TopologyText.LinksDown, "A – B"), GetStatusText(view));
        Assert.Equal("✕ A → B", view.Find("[data-link='A:B'] .wire-word").TextContent);
        Assert.Equal("slow", view.Find("[data-link='C:D'] .wire-word").TextContent);
        Assert.Equal("down", view.Find("[data-node-id=E] .is-hollow .host-word").TextContent);
        Assert.Equal(4, view.FindAll(".wire.is-down").Count);

        view.Render(with => with.Add(it => it.Context, GetLatestContext() with { IsTableView = true }));
        Assert.Contains(TextTemplate.Format(TopologyText.OneWay, "B", "A"), view.Find("tr[data-link='A:B']").TextContent, StringComparison.Ordinal);
        Assert.Contains(TopologyText.Slow, view.Find("tr[data-link='C:D']").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_link_can_be_cut_slowed_and_healed_from_its_menu()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var view = RenderView();
        view.Find("[data-link='A:C']").KeyDown("Enter");
        ClickMenuButton(view, "Cut");
        Assert.Equal("✕ cut", view.Find("[data-link='A:C'] .wire-word").TextContent);
        Assert.Equal(TextTemplate.Format(TopologyText.LinksDown, "A – C"), GetStatusText(view));
        Assert.Equal(TopologyText.SlowCut, view.FindAll(".topology-menu .tool-button")[1].GetAttribute("title"));
        ClickMenuButton(view, "Heal");
        ClickMenuButton(view, "Slow, +100 ms");
        Assert.Equal("slow", view.Find("[data-link='A:C'] .wire-word").TextContent);
        ClickMenuButton(view, "Heal");
        Assert.Empty(GetLatestSnapshot().Faults);
        Assert.Equal(TopologyText.NoFaults, view.FindAll(".topology-menu .tool-button")[2].GetAttribute("title"));
        view.Find(".topology-menu").KeyDown("Escape");
        Assert.Empty(view.FindAll(".topology-menu"));
    }

    [Fact]
    public async Task All_tools_are_disabled_with_a_reason_when_faults_are_not_allowed()
    {
        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, GetLatestContext() with { FaultsDisabledReason = "Somebody holds this run." }));
        Assert.Contains("Somebody holds this run.", view.Find(".topology-why").TextContent, StringComparison.Ordinal);
        Assert.Contains("locked", view.Find("[data-node-id=C]").ClassList);
        await DropAsync(view, "C", 500, 200);
        view.Find("[data-link='A:C']").Click();
        Assert.All(view.FindAll(".topology-menu .tool-button"), button => Assert.True(button.HasAttribute("disabled")));
        Assert.Empty(Host.Actions);
    }

    [Fact]
    public async Task Dragging_a_node_while_viewing_the_past_does_not_change_the_view()
    {
        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, GetContextAt(20)));
        var before = GetStatusText(view);
        await DropAsync(view, "C", 500, 200);
        Assert.IsType<PartitionAction>(Assert.Single(Host.Actions));
        Assert.Equal(before, GetStatusText(view));
    }

    [Fact]
    public async Task A_dragged_node_snaps_back_when_faults_are_not_allowed()
    {
        var view =
            BunitContext.Render<TopologyView>(
                with =>
                    with.Add(
                        it => it.Context,
                        GetLatestContext() with
                        {
                            HasTools = true,
                            FaultsDisabledReason = "Somebody holds this run."
                        }));
        var before = view.Find("[data-node-id=C]").GetAttribute("transform");
        Assert.DoesNotContain("locked", view.Find("[data-node-id=C]").ClassList);

        await DropAsync(view, "C", 500, 200);

        Assert.Equal(before, view.Find("[data-node-id=C]").GetAttribute("transform"));
        Assert.Equal(AllConnectedText + " " + TextTemplate.Format(TopologyText.NotMovedReason, "C", "Somebody holds this run."), GetStatusText(view));
        Assert.Empty(Host.Actions);
    }

    /// <summary>Returns the bounding box of a rack or node in the diagram.</summary>
    private static (double Left, double Top, double Right, double Bottom) GetBoundingBox(IElement element)
    {
        var place = Regex.Matches(element.GetAttribute("transform")!, @"-?[0-9.]+").Select(number => ParseNumber(number.Value)).ToArray();
        var (width, height) = element.QuerySelector(".rack-area") is { } area
            ? (ParseNumber(area.GetAttribute("width")!), ParseNumber(area.GetAttribute("height")!))
            : 2 * ParseNumber(element.QuerySelector(".host-disc")!.GetAttribute("r")!) is var size ? (size, size) : default;
        return (place[0], place[1], place[0] + width, place[1] + height);

        static double ParseNumber(string text) => double.Parse(text, CultureInfo.InvariantCulture);
    }

    private static string GetStatusText(IRenderedComponent<TopologyView> view) =>
        view.Find(".topology-now").TextContent.Trim();

    private static void ClickMenuButton(IRenderedComponent<TopologyView> view, string name) =>
        view.FindAll(".topology-menu button").First(button => button.TextContent == name).Click();

    private static Task DropAsync(IRenderedComponent<TopologyView> view, string node, double x, double y) =>
        view.InvokeAsync(() => view.FindComponent<Web.UI.Shared.Board.Board>().Instance.Drop(node, x, y));

    private Engine.Projections.ClusterSnapshot GetLatestSnapshot() => Session.SnapshotAt(long.MaxValue);

    private IRenderedComponent<TopologyView> RenderView(bool isTable = false) =>
        BunitContext.Render<TopologyView>(
            with => with.Add(it => it.Context, GetLatestContext() with { IsTableView = isTable }));
}
