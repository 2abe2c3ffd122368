// Tests how hints are shown in the hint panel and on the ring.
using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Cluster.Repairs;
using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Cluster.Repairs;

public sealed class HintPanelTests : ComponentTestBase
{
    private static readonly DynamoKv.Engine.Primitives.Key TeaKey = DynamoKv.Engine.Primitives.Key.Of("tea");
    private readonly List<HintTableRow> _deliveredHints = [];

    [Fact]
    public void A_hint_is_listed_with_its_target_and_can_be_delivered()
    {
        var down = CreateHint();
        var panel = RenderPanel();
        var row = panel.FindAll("li").Single(line => line.QuerySelectorAll(".node-badge")[1].TextContent == down.Value);
        row.QuerySelector("button")!.Click();
        var line = Assert.Single(_deliveredHints);
        Assert.Equal(down, line.Target);
        Assert.Contains(TeaKey, line.Keys);
    }

    [Fact]
    public void Delivery_is_disabled_with_a_reason_when_the_hint_holder_is_down()
    {
        CreateHint();
        var holder = HintTableRow.FromSnapshot(Snapshot)[0].Holder;
        Harness.Controls.Apply(new CrashAction(holder, CrashLoss.Memory));
        AdvanceTicks(1);
        var button = RenderPanel().Find("li button");
        Assert.True(button.HasAttribute("disabled"));
        Assert.Contains(holder.Value + " is down", button.GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_ring_shows_the_fallback_node_and_its_hint()
    {
        var down = CreateHint();
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, TeaKey, 3);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Equal(["hint for " + down.Value, "green"],
            diagram.FindAll(".node:has(.is-hint) :is(.node-role, .slip-value)").Select(line => line.TextContent));
        var (replicas, holder) = (string.Join(", ", scene.Keys.Single(key => key.IsSelected).PreferenceList),
            HintTableRow.FromSnapshot(Snapshot).First(line => line.Keys.Contains(TeaKey)).Holder);
        Assert.Equal($"{down} is down. Replicas for tea: {replicas}. {holder} holds a hint for {down}.", RingSummaryText.Format(scene));
        // No caption is shown while a lesson asks which nodes store the key.
        Assert.Null(RingSummaryText.Format(scene.HideReplicasOf(TeaKey)));
        Assert.Contains(diagram.FindAll(".node"), node => node.GetAttribute("aria-label")!.Contains(TextTemplate.Format(RingText.HintsFor, "", down), StringComparison.Ordinal));
    }

    [Fact]
    public void Without_a_selected_key_the_ring_shows_the_targets_of_hints()
    {
        var down = CreateHint();
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, null, 3);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Contains(TextTemplate.Format(RingText.HintsFor, "", down), diagram.Find(".node-note")
            .TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_simplified_ring_hides_hints_for_other_keys()
    {
        var down = CreateHint();
        var other = DynamoKv.Engine.Primitives.Key.Of("cart:you");
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, other, 3).Simplify(other);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Empty(diagram.FindAll(".node-hints, .slip"));
        Assert.DoesNotContain(TextTemplate.Format(RingText.HintsFor, "", down), diagram.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_cut_within_a_partition_divides_its_side_on_the_ring()
    {
        Harness.Controls.Apply(new PartitionAction("p", [[new NodeId("A")], [new NodeId("B"), new NodeId("C"), new NodeId("D"), new NodeId("E")]]));
        Harness.Controls.Apply(new CutAction("c", new NodeId("B"), [new NodeId("D")]));
        AdvanceTicks(1);
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, null, 3);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Equal(4, diagram.FindAll(".side-name").Count);
        Assert.Contains("2 to 4 is blocked", diagram.FindAll(".side-link").Select(label => label.TextContent));
        Assert.Equal(["A", "B"], scene.Nodes.Single(mark => mark.View.Id.Value == "D").BlockedSenders.Select(node => node.Value));
    }

    [Fact]
    public void The_empty_panel_explains_how_to_create_a_hint() =>
        Assert.Contains(MembershipText.HintsNone, RenderPanel().Find(".quiet").TextContent, StringComparison.Ordinal);

    private NodeId CreateHint()
    {
        var down = Harness.Main.Ring.PreferenceListOf(TeaKey, 3)[2];
        Harness.Controls.Apply(new CrashAction(down, CrashLoss.Memory));
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("tea", "green"));
        for (var tick = 0; tick < 60 && !HintTableRow.FromSnapshot(Snapshot).Any(line => line.Keys.Contains(TeaKey)); tick++)
        {
            AdvanceTicks(1);
        }

        return down;
    }

    private IRenderedComponent<HintPanel> RenderPanel() => BunitContext.Render<HintPanel>(with => with
        .Add(it => it.Snapshot, Snapshot).Add(it => it.Now, Viewer.State.Now).Add(it => it.OnDeliver, _deliveredHints.Add));
}
