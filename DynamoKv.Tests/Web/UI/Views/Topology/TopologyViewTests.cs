// Tests the topology view, which shows network faults and lets the user create partitions by dragging nodes.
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

    [Slow]
    [Fact]
    public async Task Dragging_a_node_to_the_other_side_injects_a_partition()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var view = RenderView();
        Assert.Equal(AllConnectedText, GetStatusText(view));

        await DropAsync(view, "C", 520, 200);
        Assert.Equal(TextTemplate.Format(TopologyText.Partitioned, "A, B, D, E | C"), GetStatusText(view));
        var (majority, minority) = (TextTemplate.Format(TopologyText.SideAvailability, "A, B, D, E", "100%", "100%"), TextTemplate.Format(TopologyText.SideAvailability, "C", "0%", "0%"));
        Assert.Contains($"{majority} {minority}", view.Markup, StringComparison.Ordinal);
        var fault = Assert.Single(GetLatestSnapshot().Faults.Values);
        Assert.Equal("a network partition between A, B, D, E and C", fault.Description);
        Assert.Contains(Session.ReadLog(1, int.MaxValue - 1), entry => entry.What is WorldEvent.FaultInjected injected && injected.Fault == fault.Id);
        Assert.Equal(["Side 1", "Side 2"], view.FindAll(".group-name").Select(name => name.TextContent));
        Assert.Empty(view.FindAll(".wire"));

        await DropAsync(view, "C", 100, 300);
        Assert.Equal($"{AllConnectedText} {TopologyText.AllOnOneSide}", GetStatusText(view));
        Assert.Empty(GetLatestSnapshot().Faults);
    }

    [Fact]
    public async Task Dragging_the_last_node_of_a_side_away_heals_the_partition()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        Harness.Controls.Apply(new PartitionAction("split", [[.. Nodes[..4]], [Nodes[4]]]));
        var view = RenderView();

        await DropOnAsync(view, "E", "A");

        Assert.Equal($"{AllConnectedText} {TopologyText.AllOnOneSide}", GetStatusText(view));
    }

    [Fact]
    public async Task A_move_that_leaves_the_sizes_of_the_sides_unchanged_is_not_reported_as_refused()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        Harness.Controls.Apply(new PartitionAction("split", [[.. Nodes[..2]], [Nodes[2]], [.. Nodes[3..]]]));
        var view = RenderView();

        await DropOnAsync(view, "A", "C");

        Assert.Equal(TextTemplate.Format(TopologyText.Partitioned, "A, C | B | D, E"), GetStatusText(view));
    }

    [Fact]
    public async Task A_move_between_overlapping_sides_says_that_it_separated_them()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        Harness.Controls.Apply(new PartitionAction("split", [[.. Nodes[..2]], [.. Nodes[3..]]]));
        var view = RenderView();
        Assert.Equal("Sides 1 and 3 cannot reach each other.", GetStatusText(view));

        await DropOnAsync(view, "B", "C");

        Assert.EndsWith(
            "A | B, C | D, E. " + TextTemplate.Format(TopologyText.MovedAndSeparated, "B"), GetStatusText(view),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dragged_node_snaps_back_when_the_cluster_rejects_the_fault()
    {
        var view = RenderView();
        var before = view.Find("[data-node-id=C]").GetAttribute("transform");
        await DropAsync(view, "C", 520, 200);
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
    public void Racks_are_groups_with_one_labeled_link_between_each_pair()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require("""
                dynamokv: 1
                name: racks
                until: 1s
                cluster: { nodes: { count: 6 }, racks: { east: [A, B], west: [C, D], north: [E, F] } }
                network:
                  latency: 1ms
                  links: [{ from: east, to: west, add: 40ms }, { from: west, to: east, add: 40ms }]
                """),
            seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        using var viewer = new RunViewer(run, Harness.Time, run.LastEvent);
        var context = new ViewContext(run, viewer.State, Selection.None, Host);

        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, context));

        Assert.Equal(["east", "west", "north"], view.FindAll(".group-name").Select(name => name.TextContent));
        Assert.Equal("Within a rack: 1 ms.", view.Find(".topology-rule").TextContent);
        Assert.Equal(["41 ms", "1 ms", "1 ms"], view.FindAll(".wire-word").Select(label => label.TextContent));
        Assert.Equal(3, view.FindAll(".bridge").Count);
        Assert.Empty(view.FindAll(".wire"));
    }

    [Fact]
    public void A_fault_on_every_link_is_stated_once_in_the_heading()
    {
        var delay = Latency.Constant(TimeSpan.FromMilliseconds(100));
        Harness.Controls.Apply(new LinkAction("all", null, null, delay, 0.05, 0));
        var view = RenderView();

        Assert.Matches(@"^Every link: ~?1\d\d(\.\d)? ms, 5% loss\.", view.Find(".topology-rule").TextContent);
        Assert.Equal(10, view.FindAll(".wire").Count);
        Assert.Empty(view.FindAll(".wire-word"));
    }

    [Fact]
    public void With_more_than_four_sides_the_cuts_are_counted()
    {
        foreach (var (index, sender) in Nodes[..4].Index())
        {
            Harness.Controls.Apply(new CutAction($"cut-{sender}", sender, [.. Nodes[(index + 1)..]]));
        }

        var view = RenderView();

        Assert.Empty(view.FindAll(".node-group, .wire-word"));
        Assert.Contains(
            "10 cut in one direction", view.Find(".topology-unlabeled").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_side_says_what_it_can_do_with_the_key_and_the_heal_button_reunites_them()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        var key = GetLatestSnapshot().Nodes[Nodes[0]].Rows.Keys.First();
        Harness.Controls.Apply(new PartitionAction("split", [[.. Nodes[..4]], [Nodes[4]]]));
        var context = GetLatestContext(new Selection { Key = key });
        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, context));
        Assert.Collection(
            view.FindAll(".side-verdict").Select(verdict => verdict.TextContent),
            majority => Assert.Contains("Can read and write", majority, StringComparison.Ordinal),
            minority => Assert.StartsWith("✕", minority, StringComparison.Ordinal));

        view.Find(".heal-button").Click();

        Assert.Empty(GetLatestSnapshot().Faults);
    }

    [Theory]
    [InlineData(32, true)]
    [InlineData(120, false)]
    public void A_verdict_has_a_condition_until_the_nodes_detect_the_partition(int seconds, bool hasCondition)
    {
        var view = RenderScenarioAt(seconds, "{ id: split, at: 30s, partition: { groups: [[A, B, C], [D, E]] } }");

        Assert.Equal(hasCondition ? 2 : 0, view.FindAll(".side-condition").Count);
        Assert.Equal(hasCondition, view.FindAll(".side-verdict.ink-good").Count == 0);
        Assert.Equal(hasCondition, view.Markup.Contains(TopologyText.Undetected, StringComparison.Ordinal));
    }

    [Fact]
    public void A_node_that_has_left_is_on_no_side()
    {
        var view = RenderScenarioAt(
            120, "{ id: leave, at: 1s, leave: { node: A } }",
            "{ id: split, at: 40s, partition: { groups: [[B, C], [D, E]] } }");

        Assert.Equal(TextTemplate.Format(TopologyText.Partitioned, "B, C | D, E"), GetStatusText(view));
        Assert.Equal(["Side 1", "Side 2"], view.FindAll(".group-name").Select(name => name.TextContent));
        Assert.Equal(2, view.FindAll(".side-verdict").Count);
        Assert.Empty(view.FindAll("[data-node-id=A]"));
    }

    [Fact]
    public void Moving_a_node_between_three_sides_keeps_the_third_side_apart()
    {
        Host.FaultHandler = Harness.Controls.Apply;
        Harness.Controls.Apply(new PartitionAction("split", [[.. Nodes[..2]], [.. Nodes[2..4]], [Nodes[4]]]));
        var view = RenderView(isTable: true);

        view.Find("tr[data-node=B] button[aria-label='Move to side 3: B']").Click();

        Assert.Equal(TextTemplate.Format(TopologyText.Partitioned, "A | B, E | C, D"), GetStatusText(view));
    }

    [Slow]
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
            var sides = view.FindAll("tr[data-node]")
                .ToDictionary(row => new NodeId(row.GetAttribute("data-node")!), row => row.Children[2].TextContent);
            var head = GetLatestSnapshot();
            Assert.All(Nodes, one => Assert.All(
                Nodes.Where(other => other != one),
                other => Assert.Equal(sides[one] != sides[other], head.IsCut(one, other))));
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
        Assert.Equal("✕ A to B is cut", ReadLabel(view, "A:B"));
        Assert.Equal("C to D: +50 ms", ReadLabel(view, "C:D"));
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
        Assert.Equal("✕ cut", ReadLabel(view, "A:C"));
        Assert.Equal(TextTemplate.Format(TopologyText.LinksDown, "A – C"), GetStatusText(view));
        Assert.Equal(TopologyText.SlowCut, view.FindAll(".topology-menu .tool-button")[1].GetAttribute("title"));
        ClickMenuButton(view, "Heal");
        ClickMenuButton(view, "Slow, +100 ms");
        Assert.Equal("+100 ms", ReadLabel(view, "A:C"));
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
        await DropAsync(view, "C", 520, 200);
        view.Find("[data-link='A:C']").Click();
        Assert.All(view.FindAll(".topology-menu .tool-button"), button => Assert.True(button.HasAttribute("disabled")));
        Assert.Empty(Host.Actions);
    }

    [Fact]
    public async Task Dragging_a_node_while_viewing_the_past_does_not_change_the_view()
    {
        var view = BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, GetContextAt(20)));
        var before = GetStatusText(view);
        await DropAsync(view, "C", 520, 200);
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

        await DropAsync(view, "C", 520, 200);

        Assert.Equal(before, view.Find("[data-node-id=C]").GetAttribute("transform"));
        Assert.Equal(AllConnectedText + " " + TextTemplate.Format(TopologyText.NotMovedReason, "C", "Somebody holds this run."), GetStatusText(view));
        Assert.Empty(Host.Actions);
    }

    private static string ReadLabel(IRenderedComponent<TopologyView> view, string link) =>
        string.Join(' ', view.FindAll($"[data-label='{link}'] text").Select(line => line.TextContent));

    private static string GetStatusText(IRenderedComponent<TopologyView> view) =>
        view.Find(".topology-now").TextContent.Trim();

    private static void ClickMenuButton(IRenderedComponent<TopologyView> view, string name) =>
        view.FindAll(".topology-menu button").First(button => button.TextContent == name).Click();

    private static Task DropAsync(IRenderedComponent<TopologyView> view, string node, double x, double y) =>
        view.InvokeAsync(() => view.FindComponent<Web.UI.Shared.Board.Board>().Instance.Drop(node, x, y));

    private static Task DropOnAsync(IRenderedComponent<TopologyView> view, string node, string other)
    {
        var target = view.FindComponent<Web.UI.Shared.Board.Board>().Instance.Items.First(item => item.Id == other);
        return DropAsync(view, node, target.X, target.Y);
    }

    private IRenderedComponent<TopologyView> RenderScenarioAt(int seconds, params string[] faults)
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require($$"""
                dynamokv: 1
                name: sides
                until: 300s
                cluster: { nodes: 5, ring: { tokens: 8 } }
                faults: [{{string.Join(", ", faults)}}]
                """),
            seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(seconds)), TestContext.Current.CancellationToken);
        using var viewer = new RunViewer(run, Harness.Time, long.MaxValue);
        var selection = new Selection { Key = Engine.Primitives.Key.Of("cart:home") };
        var context = new ViewContext(run, viewer.State, selection, Host);
        return BunitContext.Render<TopologyView>(with => with.Add(it => it.Context, context));
    }

    private Engine.Projections.ClusterSnapshot GetLatestSnapshot() => Session.SnapshotAt(long.MaxValue);

    private IRenderedComponent<TopologyView> RenderView(bool isTable = false) =>
        BunitContext.Render<TopologyView>(
            with => with.Add(it => it.Context, GetLatestContext() with { IsTableView = isTable }));
}
