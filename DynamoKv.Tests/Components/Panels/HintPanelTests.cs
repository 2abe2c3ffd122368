// What nodes keep for others, as a panel and on the ring.
using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Ring;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Panels;

public sealed class HintPanelTests : ComponentBench
{
    private static readonly DynamoKv.Engine.Primitives.Key Tea = DynamoKv.Engine.Primitives.Key.Of("tea");
    private readonly List<HintLine> _delivered = [];

    [Fact]
    public void A_hint_is_shown_with_holder_target_and_age_and_can_be_delivered()
    {
        var down = KeepHint();
        var panel = RenderPanel();
        var row = panel.FindAll("tbody tr").Single(line => line.QuerySelector("td")!.TextContent == down.Value);
        row.QuerySelector("button")!.Click();
        var line = Assert.Single(_delivered);
        Assert.Equal(down, line.Target);
        Assert.Contains(Tea, line.Keys);
    }

    [Fact]
    public void A_holder_that_is_down_says_why_nothing_can_be_delivered()
    {
        KeepHint();
        var holder = HintLine.Of(Snapshot)[0].Holder;
        Bench.Controls.Apply(new CrashAction(holder, CrashLoss.Memory));
        Play(1);
        var button = RenderPanel().Find("tbody button");
        Assert.True(button.HasAttribute("disabled"));
        Assert.Contains(holder.Value + " is down", button.GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_stand_in_and_its_hint_are_seen_on_the_ring()
    {
        var down = KeepHint();
        var scene = RingLayout.Of(Bench.Main.Ring, Snapshot, Tea, 3);
        var picture = Page.Render<RingPicture>(with => with.Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, scene));
        Assert.Equal("green → " + down.Value, picture.Find(".slip.is-hint text").TextContent);
        Assert.Empty(picture.FindAll(".node-hints")); // of a chosen key the slip tells it
        var (homes, holder) = (string.Join(", ", scene.Keys.Single(key => key.IsSelected).PreferenceList), HintLine.Of(Snapshot).First(line => line.Keys.Contains(Tea)).Holder);
        Assert.Equal($"Replicas for tea: {homes}. {down} is down. {holder} holds a hint for {down}.", RingLead.Of(scene));
        Assert.Null(RingLead.Of(scene.WithoutHomesOf(Tea))); // who keeps it is the question
        Assert.Contains(picture.FindAll(".node"), node => node.GetAttribute("aria-label")!.Contains(TextTemplate.Fill(RingText.KeptFor, "", down), StringComparison.Ordinal));
    }

    [Fact]
    public void While_no_key_is_chosen_an_envelope_tells_what_is_kept_and_for_whom()
    {
        var down = KeepHint();
        var scene = RingLayout.Of(Bench.Main.Ring, Snapshot, null, 3);
        var picture = Page.Render<RingPicture>(with => with.Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, scene));
        Assert.EndsWith(" → " + down.Value, picture.Find(".node-hints text").TextContent, StringComparison.Ordinal);
        Assert.Contains(TextTemplate.Fill(RingText.KeptFor, "", down), picture.Find(".node-hints title").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_sees_a_ring_for_the_first_time_sees_no_hints_for_other_keys()
    {
        var down = KeepHint();
        var other = DynamoKv.Engine.Primitives.Key.Of("cart:you");
        var scene = RingLayout.Of(Bench.Main.Ring, Snapshot, other, 3).Plain(other);
        var picture = Page.Render<RingPicture>(with => with.Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, scene));
        Assert.Empty(picture.FindAll(".node-hints, .slip"));
        Assert.DoesNotContain(TextTemplate.Fill(RingText.KeptFor, "", down), picture.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_partition_is_a_wall_on_the_ring_and_words_in_its_table()
    {
        Bench.Controls.Apply(new PartitionAction("p", [[new NodeId("A")], [new NodeId("B"), new NodeId("C"), new NodeId("D"), new NodeId("E")]]));
        Bench.Controls.Apply(new CutAction("c", new NodeId("B"), [new NodeId("D")]));
        Play(1);
        var scene = RingLayout.Of(Bench.Main.Ring, Snapshot, null, 3);
        var picture = Page.Render<RingPicture>(with => with.Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, scene));
        Assert.Equal(2, picture.FindAll(".wall:not(.is-one-way)").Count);
        Assert.Single(picture.FindAll(".wall.is-one-way"));
        Assert.Equal(["A", "B"], scene.Nodes.Single(mark => mark.View.Id.Value == "D").Deaf.Select(node => node.Value));
    }

    [Fact]
    public void Without_hints_the_panel_says_how_to_get_some() =>
        Assert.Contains(ClusterText.HintsNone, RenderPanel().Find(".quiet").TextContent, StringComparison.Ordinal);

    private NodeId KeepHint()
    {
        var down = Bench.Main.Ring.PreferenceListOf(Tea, 3)[2];
        Bench.Controls.Apply(new CrashAction(down, CrashLoss.Memory));
        _ = Bench.Submit(SessionBench.Put("tea", "green"));
        for (var tick = 0; tick < 60 && !HintLine.Of(Snapshot).Any(line => line.Keys.Contains(Tea)); tick++)
        {
            Play(1);
        }

        return down;
    }

    private IRenderedComponent<HintPanel> RenderPanel() => Page.Render<HintPanel>(with => with
        .Add(it => it.Snapshot, Snapshot).Add(it => it.Now, Viewer.State.Now).Add(it => it.OnDeliver, _delivered.Add));
}
