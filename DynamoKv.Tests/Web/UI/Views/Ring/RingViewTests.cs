// Tests the ring view, including the preview of a staged membership change before it is committed.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingViewTests : ViewTestBase
{
    private static readonly NodeId A = new("A");

    private static readonly NodeId E = new("E");

    [Fact]
    public void The_accessible_label_uses_the_singular_for_one_key()
    {
        var eventNumber = Enumerable.Range(1, (int)Session.LastEvent).First(number => GetStoredKeys(Session.SnapshotAt(number)).Any());
        var view = BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetContextAt(eventNumber)));
        Assert.StartsWith("Ring with 5 nodes and 1 key at ", view.Find("svg.ring").GetAttribute("aria-label"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_planned_removal_previews_the_keys_that_would_move()
    {
        var before = BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetLatestContext()));
        Assert.Empty(before.FindAll(".band-next"));
        Assert.Contains(RingText.ChangeNone, before.Find(".ring-change").TextContent, StringComparison.Ordinal);

        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("session:17", "milk")); // Node E is a replica of this key.
        AdvanceTicks(3);
        var stagedRing = StageLeaveAndGetRing();
        Assert.Null(Session.PlacementAt(Session.LastEvent).Next);
        var view = BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetLatestContext() with { StagedRing = stagedRing }));
        Assert.NotEmpty(view.FindAll(".band-next"));
        Assert.Contains(RingText.ChangeStaged, view.Find(".ring-change").TextContent, StringComparison.Ordinal);
        Assert.Contains("E: ", view.Find(".change-shares").TextContent, StringComparison.Ordinal);

        var moving = GetStoredKeys(Session.SnapshotAt(Session.LastEvent))
            .Where(
                key =>
                    !GetReplicas(Session.PlacementAt(Session.LastEvent).Current, key)
                        .SequenceEqual(GetReplicas(stagedRing, key)))
            .ToArray();
        Assert.NotEmpty(moving);
        Assert.Equal(moving.Length, view.FindAll(".key-dot.is-moving").Count);
        Assert.All(moving, key => Assert.Contains(key.Text, view.Find(".ring-change").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public void The_table_view_shows_a_zero_future_share_for_a_leaving_node()
    {
        var stagedRing = StageLeaveAndGetRing();
        var table = BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetLatestContext() with { StagedRing = stagedRing, IsTableView = true }));
        var leaving = table.FindAll("tbody")[0].QuerySelectorAll("tr").Single(row => row.QuerySelector("th")!.TextContent.Trim() == "E");
        Assert.Equal("0.0%", leaving.QuerySelectorAll("td")[5].TextContent);
        Assert.Contains("leaving", leaving.TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void The_table_and_diagram_match_the_snapshot_at_200_random_events()
    {
        Harness.Controls.Apply(new CrashAction(E, CrashLoss.Memory));
        AdvanceTicks(20);
        Harness.Controls.Apply(new RestartAction(E));
        AdvanceTicks(20);
        foreach (var eventNumber in SampleEventNumbers(200, seed: 9))
        {
            var snapshot = Session.SnapshotAt(eventNumber);
            var (diagram, table) = (Render(GetContextAt(eventNumber)), Render(GetContextAt(eventNumber) with { IsTableView = true }).FindAll("tbody"));
            var (nodes, keys) = (table[0].QuerySelectorAll("tr"), table[1].QuerySelectorAll("tr"));
            Assert.Equal(
                snapshot.Nodes.Values.Select(node => (node.Id.Value, NodeConditionFormatter.GetLabel(node), node.KeyCount)),
                nodes.Select(
                    row =>
                        (GetCellText(row, 0), GetCellText(row, 1).Split(' ')[1].TrimEnd(','),
                            long.Parse(GetCellText(row, 3), System.Globalization.CultureInfo.InvariantCulture))));
            Assert.Equal(
                GetStoredKeys(snapshot)
                    .Order()
                    .Select(
                        key =>
                            (key.Text, string.Join(" → ", GetReplicas(Session.PlacementAt(eventNumber).Current, key)))),
                keys.Select(row => (GetCellText(row, 0), GetCellText(row, 2))));
            Assert.Equal(nodes.Select(row => GetCellText(row, 0)), diagram.FindAll(".node .badge-name")
                .Select(letter => letter.TextContent));
            Assert.Equal(
                nodes.Select(row => $"Node {GetCellText(row, 0)}: {GetCellText(row, 1).Split(' ')[1].TrimEnd(',')}"),
                diagram.FindAll(".node").Select(node => node.GetAttribute("aria-label")!.Split(',')[0]));
            Assert.Equal(keys.Length, diagram.FindAll(".key-dot").Count);
        }
    }

    private IRenderedComponent<RingView> Render(ViewContext context) =>
        BunitContext.Render<RingView>(with => with.Add(it => it.Context, context));

    private static string GetCellText(IElement row, int column) => row.Children[column].TextContent.Trim();

    private HashRing StageLeaveAndGetRing()
    {
        var response = Session.SendCommandAsync(A, new NodeCommand.StageLeave(default, E), CancellationToken.None);
        AdvanceTicks(3);
        Assert.IsType<CommandAnswer.PlanShown>(response.Result);
        return Assert.IsType<HashRing>(Assert.IsType<NodeSnapshot>(Session.GetNodeStatus(A)).Membership.StagedRing(RingFactory.With(Session.Ring.Options)));
    }

    private static IEnumerable<Key> GetStoredKeys(ClusterSnapshot snapshot) =>
        snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct();

    private ImmutableArray<NodeId> GetReplicas(HashRing ring, Key key) =>
        ring.PreferenceListOf(key, Session.Options.Quorum.N);
}
