// Tests the ring diagram and its table view.
using Bunit;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingDiagramTests : ComponentTestBase
{
    private DynamoKv.Engine.Primitives.Key FirstStoredKey => Snapshot.Nodes.Values.First(node => !node.Rows.IsEmpty).Rows.Keys.First();

    private RingLayout Layout => RingLayout.Create(Harness.Main.Ring, Snapshot, FirstStoredKey, 3);

    [Fact]
    public void The_table_view_shows_the_same_nodes_and_keys_as_the_diagram()
    {
        var diagram = RenderDiagram();
        var table = BunitContext.Render<RingTable>(with => with.Add(it => it.Scene, Layout));
        var tables = table.FindAll("tbody");
        Assert.Equal(
            diagram.FindAll(".node .badge-name").Select(letter => letter.TextContent),
            tables[0].QuerySelectorAll("th").Select(cell => cell.TextContent.Trim()));
        Assert.Equal(
            diagram.FindAll(".key-dot title").Select(title => title.TextContent.Split(':')[..2]),
            tables[1].QuerySelectorAll("th").Select(cell => ("Key " + cell.TextContent).Split(':')[..2]));
    }

    [Fact]
    public void The_replicas_of_the_selected_key_are_numbered_in_preference_order()
    {
        var numbered = RenderDiagram().FindAll(".node").Where(
            node => node.QuerySelector(".node-role")!.TextContent.StartsWith("replica", StringComparison.Ordinal))
            .OrderBy(node => node.QuerySelector(".node-role")!.TextContent)
            .Select(node => node.QuerySelector(".badge-name")!.TextContent);
        Assert.Equal(Layout.Keys.Single(key => key.IsSelected).PreferenceList.Select(node => node.Value), numbered);
    }

    [Fact]
    public void Only_a_node_that_is_down_has_a_status_label()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(1);
        var node = RenderDiagram().Find(".node.is-down");
        Assert.EndsWith(
            "down", Assert.Single(RenderDiagram().FindAll(".node-role.ink-bad")).TextContent, StringComparison.Ordinal);
        Assert.Contains("Node C: down", node.GetAttribute("aria-label"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_can_be_selected_with_the_keyboard()
    {
        NodeId? selected = null;
        var diagram = RenderRing(with => with
            .Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, Layout).Add(it => it.NodeSelected, node => selected = node));
        diagram.FindAll(".node")[1].KeyDown("Enter");
        Assert.Equal(new NodeId("B"), selected);
    }

    [Theory]
    [InlineData("A")]
    [InlineData("E")]
    public void A_key_can_have_the_same_name_as_a_node(string name)
    {
        var diagram = RenderDiagram();
        var key = DynamoKv.Engine.Primitives.Key.Of(name);
        diagram.Render(with => with.Add(it => it.Scene, RingLayout.Create(Harness.Main.Ring, Snapshot, key, 3)));
        Assert.StartsWith($"Key {name}:", diagram.Find(".key-dot.is-selected").GetAttribute("aria-label"), StringComparison.Ordinal);
        diagram.Render(with => with.Add(it => it.Scene, Layout));
        Assert.Equal(5, diagram.FindAll(".node").Count);
    }

    [Fact]
    public void Gossip_and_pings_are_hidden_by_default()
    {
        var isBackgroundShown = false;
        var legend = BunitContext.Render<RingDisplayOptions>(with => with
            .Add(it => it.Ring, Harness.Main.Ring).Add(it => it.DisplayedRing, Harness.Main.Ring)
            .Add(it => it.IsBackgroundShownChanged, isShown => isBackgroundShown = isShown));
        Assert.False(legend.Find("input").HasAttribute("checked"));
        legend.Find("input").Change(true);
        Assert.True(isBackgroundShown);
    }

    [Fact]
    public void The_animation_layer_is_hidden_from_screen_readers() => Assert.Equal(
        "true", RenderDiagram().Find("canvas").GetAttribute("aria-hidden"));

    [Fact]
    public void A_partition_is_labeled_with_its_sides()
    {
        Harness.Controls.Apply(new PartitionAction("split", [[new("A"), new("B"), new("D"), new("E")], [new("C")]]));
        AdvanceTicks(1);
        Assert.Equal("Sides: A, B, D, E | C.", RenderDiagram().Find(".cut-links").GetAttribute("aria-label"));
    }

    [Fact]
    public void A_node_with_a_clock_offset_has_a_tag()
    {
        Harness.Controls.Apply(new ClockAction("skew", new NodeId("B"), TimeSpan.FromSeconds(10)));
        AdvanceTicks(1);
        var tag = Assert.Single(RenderDiagram().FindAll(".node-faults"));
        Assert.Equal("clock +10 s", tag.TextContent);
    }

    [Fact]
    public void The_tag_of_a_clock_that_is_set_back_grows_while_the_clock_is_stopped()
    {
        var node = new NodeId("B");
        Harness.Controls.Apply(new ClockAction("skew", node, TimeSpan.FromHours(-1)));
        AdvanceTicks(1);
        var first = RenderDiagram().Find(".node-faults").TextContent;
        AdvanceTicks(10);

        Assert.Matches(@"^clock -[\d.]+ m?s$", first);
        Assert.NotEqual(first, Assert.Single(NodeTag.GetFaults(node, Snapshot)));
    }

    [Fact]
    public void A_tag_counts_the_running_peers_that_mark_a_node_as_down()
    {
        var (a, b) = (Snapshot.Nodes[new NodeId("A")], new NodeId("B"));
        var snapshot = Snapshot with { Nodes = Snapshot.Nodes.SetItem(a.Id, a with { Suspects = a.Suspects.Add(b) }) };
        Assert.Equal("suspected by 1 of 4", string.Join(" ", NodeTag.GetLines(b, snapshot)));
        Assert.Empty(NodeTag.GetLines(a.Id, snapshot));
    }

    private IRenderedComponent<RingPicture> RenderDiagram() => RenderRing(with => with
        .Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, Layout));
}
