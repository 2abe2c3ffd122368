// Tests the inspector panel, which shows the selected item and highlights its changes.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Views;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Lab;

public sealed class SelectionInspectorTests : ViewTestBase
{
    private static readonly NodeId C = new("C");

    [Fact]
    public void A_crash_highlights_the_state_of_the_crashed_node()
    {
        Harness.Controls.Apply(new CrashAction(C, CrashLoss.Memory));
        AdvanceTicks(2);
        var crash = Session.ReadLog(1, int.MaxValue).Last(entry => entry.What is WorldEvent.NodeCrashed).Number;
        var panel = BunitContext.Render<InspectorPanel>(with => with.Add(it => it.Context, GetContextAt(crash, new Selection { Node = C })));
        var changed = panel.FindAll(".inspected .is-changed");
        Assert.Contains(changed, fact => fact.QuerySelector("dt")!.TextContent == "State" && fact.TextContent.Contains("down", StringComparison.Ordinal));
        Assert.All(changed, fact => Assert.Contains("(changed in this step)", fact.TextContent, StringComparison.Ordinal));

        var later = BunitContext.Render<InspectorPanel>(with => with.Add(it => it.Context, GetContextAt(crash, new Selection { Node = new NodeId("A") })));
        Assert.DoesNotContain(later.FindAll(".is-changed dt"), name => name.TextContent == "State");
    }

    [Fact]
    public void Only_fields_changed_by_the_current_event_are_highlighted()
    {
        foreach (var eventNumber in SampleEventNumbers(80, 5).Where(eventNumber => eventNumber > 0))
        {
            var (before, now) = (Session.SnapshotAt(eventNumber - 1), Session.SnapshotAt(eventNumber));
            foreach (var selection in GetSampleSelections(now))
            {
                var found = SelectionInspector.BuildSections(Session, now, before, selection);
                var old = SelectionInspector.BuildSections(Session, before, null, selection)
                    .SelectMany(one => one.Properties.Select(fact => (one.Title, fact.Name, fact.Value)))
                    .ToHashSet();
                Assert.All(found, one => Assert.All(one.Properties, fact => Assert.Equal(!old.Contains((one.Title, fact.Name, fact.Value)), fact.IsChanged)));
            }
        }
    }

    [Fact]
    public void Changes_are_not_highlighted_during_playback()
    {
        Assert.Empty(BunitContext.Render<InspectorPanel>(with => with.Add(it => it.Context, GetContextAt(40))).Markup.Trim());
        var playing = new ViewContext(Session, Viewer.State, new Selection { Node = C }, Host);
        Assert.True(playing.State.IsPlaying);
        Assert.Empty(BunitContext.Render<InspectorPanel>(with => with.Add(it => it.Context, playing)).FindAll(".is-changed"));
    }

    [Fact]
    public void The_panel_button_clears_the_selection()
    {
        BunitContext.Render<InspectorPanel>(with => with.Add(it => it.Context, GetContextAt(40, new Selection { Node = C }))).Find("button").Click();
        Assert.Equal([Selection.None], Host.Selections);
    }

    [Fact]
    public void A_clock_counts_the_writes_to_its_key_as_the_pictures_do()
    {
        var cluster = StartCluster(3);
        cluster.Put("other", "tea", via: "A");
        cluster.Put("cart", "milk", via: "A");
        var (head, key) = (cluster.Session.Current.Head, Key.Of("cart"));
        Assert.NotEqual(1, head.Nodes[new NodeId("A")].Rows[key].Siblings[0].Dot.Counter);

        var section = Assert.Single(SelectionInspector.BuildSections(cluster.Session, head, null, new() { Key = key }));

        Assert.Contains(section.Properties, property => property.Value == "milk [(A,1)]");
    }

    private static IEnumerable<Selection> GetSampleSelections(ClusterSnapshot now)
    {
        yield return new Selection { Node = C };
        yield return new Selection { Key = now.Nodes.Values.SelectMany(node => node.Rows.Keys).FirstOrDefault(Key.Of("cart:alice")) };
        if (now.Operations is [.., var last])
        {
            yield return new Selection { Operation = last.Id };
        }

        if (!now.InFlight.IsEmpty)
        {
            yield return new Selection { Message = now.InFlight.Keys.First() };
        }
    }
}
