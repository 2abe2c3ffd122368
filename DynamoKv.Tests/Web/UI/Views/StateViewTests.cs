// Tests the view that shows a node's state.
using Bunit;
using DynamoKv.Engine.Projections.States;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.State;

namespace DynamoKv.Tests.UI.Views;

public sealed class StateViewTests : ViewTestBase
{
    [Slow]
    [Fact]
    public void Node_state_matches_the_log_at_200_random_events()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(120);
        var view = BunitContext.Render<StateView>(with => with.Add(it => it.Context, GetLatestContext()));
        var changes = 0;
        foreach (var cursor in SampleEventNumbers(200, seed: 6))
        {
            var node = new NodeId("ABCDE"[(int)(cursor % 5)].ToString());
            view.Render(with => with.Add(it => it.Context, GetContextAt(cursor, new Selection { Node = node })));
            var time = Session.SnapshotAt(cursor).Now;
            var (now, before) = (GetExpectedRows(node, cursor, time), GetExpectedRows(node, Math.Max(0, cursor - 1), time));
            var groups = view.FindAll(".state-group")
                .Where(
                    group =>
                        group.QuerySelector("h3")!.TextContent is var title && title != StateText.GroupReported
                            && title != StateText.GroupOptions);
            var rows = groups.SelectMany(group => group.QuerySelectorAll("tbody tr")).ToArray();
            Assert.Equal(now.Select(line => line.Name), rows.Select(row => row.GetAttribute("data-line")));
            Assert.All(rows.Zip(now), pair => Assert.Contains(pair.Second.Value, pair.First.TextContent, StringComparison.Ordinal));
            Assert.Equal(now.Select(line => !before.Contains(line)), rows.Select(row => row.QuerySelector("ins") is not null));
            changes += rows.Count(row => row.QuerySelector("ins") is not null);
            Assert.Equal(
                Session.SnapshotAt(cursor).Nodes[node].Rows.Keys.Select(key => key.Text), view.FindAll(".row-table tr[data-key]").Select(row => row.GetAttribute("data-key")));
        }

        Assert.NotEqual(0, changes);
    }

    [Fact]
    public void A_peer_with_no_reported_status_is_shown_as_unknown_rather_than_down()
    {
        var view = BunitContext.Render<StateView>(with => with.Add(it => it.Context, GetContextAt(0, new Selection { Node = new NodeId("A") })));
        var peers = view.FindAll(".state-group").Single(group => group.QuerySelector("h3")!.TextContent == StateText.GroupPeers);
        Assert.All(peers.QuerySelectorAll("tbody td"), cell => Assert.Contains("unknown", cell.TextContent, StringComparison.Ordinal));
        Assert.DoesNotContain("down", peers.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Clicking_a_node_selects_it_for_all_views()
    {
        var view = BunitContext.Render<StateView>(with => with.Add(it => it.Context, GetLatestContext()));
        Assert.Equal(Session.SnapshotAt(Session.LastEvent).Nodes.Keys.Select(node => node.Value), view.FindAll(".state-node").Select(node => node.GetAttribute("data-node")));
        view.Find(".state-node[data-node=D]").Click();
        Assert.Equal(new NodeId("D"), Assert.Single(Host.Selections).Node);
    }

    [Fact]
    public void The_view_shows_elapsed_times_as_durations()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(120);
        var context = GetLatestContext(new Selection { Node = new NodeId("A") });
        var view = BunitContext.Render<StateView>(with => with.Add(it => it.Context, context));
        var started = context.Snapshot.Now - context.Snapshot.Nodes[new NodeId("A")].StartedAt!.Value;
        Assert.Contains(TextTemplate.Format("{0:0.##} s ago", started.TotalSeconds), view.Find("[data-line=Started]").TextContent, StringComparison.Ordinal);
        Assert.Matches("● up for [0-9.]+ (s|ms)", view.Find("[data-line=B]").TextContent);
        var summary = TextTemplate.Format(StateText.Summary, "A", "up", context.Snapshot.Nodes[new NodeId("A")].KeyCount);
        Assert.Equal(summary + " " + TextTemplate.Format(StateText.Suspects, "C"), view.Find(".state-view > p > strong").TextContent);
        Assert.StartsWith("C is down.", view.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_grid_compares_each_key_across_nodes()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(150);
        var context = GetLatestContext();
        var view = BunitContext.Render<StateView>(with => with.Add(it => it.Context, context));
        var (caption, staleCount) = (view.Find(".view-now").TextContent, 0);
        foreach (var row in view.FindAll(".state-grid tbody tr"))
        {
            var key = DynamoKv.Engine.Primitives.Key.Of(row.QuerySelector("th")!.TextContent);
            var held = StoredValueLabels.Collect(context.Snapshot, key, Session.Options.VersionMode);
            foreach (var (cell, node) in row.QuerySelectorAll("td").Zip(context.Snapshot.Nodes.Values))
            {
                Assert.Equal(held.ContainsKey(node.Id), cell.TextContent.Any(char.IsLetterOrDigit) && !cell.TextContent.Contains(StateText.Missing, StringComparison.Ordinal));
                var isOld = node.Rows.ContainsKey(key) && held[node.Id].Where(value => value.HintTarget is null).All(value => value.IsOutdated);
                Assert.Equal(isOld, cell.TextContent.Contains("(old)", StringComparison.Ordinal));
                staleCount += cell.ClassList.Contains("is-behind") ? 1 : 0;
                Assert.True(
                    !cell.ClassList.Contains("is-behind")
                        || (caption.Contains(node.Id.Value, StringComparison.Ordinal)
                            && caption.Contains(key.Text, StringComparison.Ordinal)),
                    caption);
            }
        }

        Assert.NotEqual(0, staleCount);
    }

    private IReadOnlyList<NodeStateRow> GetExpectedRows(NodeId node, long cursor, Instant now)
    {
        var nodes = Session.SnapshotAt(cursor).Nodes;
        var memory = new NodeMemory(node).Apply(Session.ReadLog(1, (int)cursor));
        return NodeStateRowBuilder.Build(nodes[node], memory, nodes.Keys, Session.Options, now);
    }
}
