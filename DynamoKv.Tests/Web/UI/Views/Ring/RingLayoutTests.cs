// Tests the ring layout: preference list walks, ownership shares, pending ring changes and very large rings.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Views.Ring;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingLayoutTests : ComponentTestBase
{
    private static readonly Key AliceKey = Key.Of("cart:alice");

    [Fact]
    public void The_preference_list_walk_strikes_out_skipped_tokens()
    {
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, AliceKey, 3);
        var walk = BunitContext.Render<KeyWalk>(with => with.Add(it => it.Scene, scene));
        Assert.Equal(scene.Walk.Length, walk.FindAll("li").Count);
        Assert.Equal(scene.Walk.Count(step => step.Rank is null), walk.FindAll("li s").Count);
        Assert.Equal(
            Harness.Main.Ring.PreferenceListOf(AliceKey, 3).Select(node => node.Value),
            walk.FindAll("li strong").Select(step => step.TextContent.Split(' ')[0]));
        walk.FindAll("button")[0].Click();
        Assert.Empty(walk.FindAll("li"));
        walk.FindAll("button")[1].Click();
        Assert.Single(walk.FindAll("li"));
    }

    [Fact]
    public void Only_the_key_position_is_shown_while_a_question_hides_the_replicas()
    {
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, AliceKey, 3).HideReplicasOf(AliceKey);

        var mark = scene.Keys.Single(key => key.IsSelected);
        Assert.Equal((AliceKey, RingPosition.OfKey(AliceKey)), (mark.Key, mark.Position));
        Assert.All(scene.Nodes, node => Assert.True(node is { PreferenceRank: null, ValueLabels.IsEmpty: true }));
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Empty(diagram.FindAll(".walk-range, .walk-stop"));
        Assert.Equal(AliceKey.Text, diagram.Find(".key-dot.is-selected").GetAttribute("aria-label"));
        Assert.Contains(RingText.WalkHiddenForQuestion, BunitContext.Render<KeyWalk>(with => with.Add(it => it.Scene, scene)).Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_join_highlights_exactly_the_keys_that_move()
    {
        var ring = Harness.Main.Ring;
        var next = ring.Join(new RingMember(new NodeId("F")));
        var scene = RingLayout.Create(new Placement(ring, next, 1), Snapshot, AliceKey, 3);
        Assert.All(scene.Keys, key => Assert.Equal(next.PreferenceList(key.Position, 3), key.NextPreferenceList));
        Assert.All(scene.Keys, key => Assert.Equal(key.NextPreferenceList.Contains(new NodeId("F")), key.IsMoving));
        var diagram = RenderRing(with => with.Add(it => it.Ring, ring).Add(it => it.Scene, scene));
        Assert.Equal(new NodeId("F"), Assert.Single(scene.PendingMembers).Id);
        Assert.Equal(scene.Nodes.Length + 1, diagram.FindAll(".band-next").Count);
        Assert.Equal(scene.Keys.Count(key => key.IsMoving), diagram.FindAll(".key-dot.is-moving").Count);
        var table = BunitContext.Render<RingTable>(with => with.Add(it => it.Scene, scene));
        Assert.Equal(
            scene.Keys.Select(key => key.IsMoving ? string.Join(" → ", key.NextPreferenceList) : "–"),
            table.FindAll("tbody")[1].QuerySelectorAll("tr").Select(row => row.Children[3].TextContent));
    }

    [Fact]
    public void Nodes_are_labeled_as_starting_when_a_run_begins()
    {
        var scene = RingLayout.Create(Harness.Main.Ring, Harness.Main.SnapshotAt(0), AliceKey, 3);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.Equal(5, diagram.FindAll(".node.is-up").Count);
        Assert.Empty(diagram.FindAll(".node-role.ink-bad"));
        Assert.All(diagram.FindAll(".node"), node => Assert.Contains(": starting,", node.GetAttribute("aria-label"), StringComparison.Ordinal));
        // In a real cluster, members do not necessarily start at the same time.
        Assert.Equal(ControlText.Polling, NodeConditionFormatter.GetLabel(NodeView.Unheard(new NodeId("A")) with { IsTraced = false }));
    }

    [Fact]
    public void The_simplified_ring_shows_the_position_of_an_unwritten_key()
    {
        var key = Key.Of("cart:you");
        var whole = RingLayout.Create(Harness.Main.Ring, Snapshot, key, 3);
        Assert.Empty(Assert.Single(whole.Simplify(key).Keys).Holders);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring)
            .Add(it => it.Scene, whole.Simplify(key)));
        Assert.Single(diagram.FindAll(".key-dot.is-selected"));
        Assert.Equal(34, diagram.Find(".token").GetAttribute("d")!.Count('M')); // One for each change of owner.
        Assert.Empty(diagram.FindAll(".walk-stop"));

        diagram.Render(with => with.Add(it => it.Scene, whole));
        Assert.Equal(40, diagram.Find(".token").GetAttribute("d")!.Count('M'));
        Assert.Equal(3, diagram.FindAll(".walk-stop").Count);

        var many = HypotheticalRing.WithTokensPerNode(Harness.Main.Ring, 150);
        diagram.Render(with => with.Add(it => it.Ring, many).Add(it => it.Scene, RingLayout.Create(many, Snapshot, key, 3).Simplify(key)));
        // There are too many tokens to mark individually.
        Assert.Equal(5, diagram.FindAll(".band:not([tabindex])").Count);
    }

    [Theory]
    [InlineData(5, 8, RingDetail.Tokens)]
    [InlineData(20, 2, RingDetail.Tokens)]
    [InlineData(5, 9, RingDetail.Arcs)]
    [InlineData(41, 100, RingDetail.Parts)]
    public void The_level_of_detail_decreases_as_the_token_count_grows(int nodes, int tokens, RingDetail detail)
    {
        var ring = BuildRing(nodes, tokens);
        var scene = RingLayout.Create(ring, ClusterSnapshot.Before(ring.Members.Select(member => member.Id)), null, 3);
        Assert.Equal(detail, RingDisplayData.GetOrCreate(ring).Detail);
        Assert.Equal(detail == RingDetail.Tokens ? ring.Tokens.Length : 0, scene.Tokens.Length);
        var diagram = RenderRing(with => with.Add(it => it.Ring, ring).Add(it => it.Scene, scene));
        Assert.Equal(nodes, diagram.FindAll(".band").Count);
        Assert.Equal(nodes, RingDisplayData.GetOrCreate(ring).BandPaths.Count);
    }

    [Slow]
    [Fact]
    public void A_ring_of_1000_nodes_with_150_tokens_each_renders_as_compact_markup()
    {
        var ring = BuildRing(1_000, 150);
        var scene = RingLayout.Create(ring, ClusterSnapshot.Before(ring.Members.Select(member => member.Id)), null, 3);
        var diagram = RenderRing(with => with.Add(it => it.Ring, ring).Add(it => it.Scene, scene));
        Assert.Equal(1_000, diagram.FindAll(".node").Count);
        Assert.True(diagram.Markup.Length < 700_000, $"The diagram markup has {diagram.Markup.Length} characters.");
    }

    [Fact]
    public void A_node_is_flagged_if_its_share_deviates_by_more_than_15_percent()
    {
        var ring = HashRing.Build([.. "ABCD".Select(name => new RingMember(new NodeId(name.ToString()), name == 'A' ? 300 : 150))], new RingOptions());
        var scene = RingLayout.Create(ring, ClusterSnapshot.Before(ring.Members.Select(member => member.Id)), null, 3);
        Assert.True(scene.Nodes[0].IsOutOfBalance);
        Assert.Equal(
            scene.Nodes.Select(node => Math.Abs((node.Share * 4) - 1) > 0.15), scene.Nodes.Select(node => node.IsOutOfBalance));
        var notes = BunitContext.Render<RingSummaryPanels>(with => with.Add(it => it.Scene, scene).Add(it => it.Ring, ring));
        Assert.Contains("A (" + (scene.Nodes[0].Share * 100).ToString("0.0", CultureInfo.InvariantCulture), notes.Find(".ring-notes p").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_transfer_is_drawn_as_a_line_until_it_completes_or_its_node_crashes()
    {
        var (b, f) = (new NodeId("B"), new NodeId("F"));
        var links = TransferLinks.None.Apply(new LogEntry(1, Instant.Zero, f, 0, new TraceEvent.TransferStarted(b, 3, "F is joining")));
        var scene = RingLayout.Create(
            BuildRing(6, 8), ClusterSnapshot.Before([.. "ABCDEF".Select(name => new NodeId(name.ToString()))]), null,
            3) with
        { Transfers = [.. links.Links] };
        Assert.Single(RenderRing(with => with.Add(it => it.Ring, BuildRing(6, 8)).Add(it => it.Scene, scene))
            .FindAll(".transfer-line"));
        Assert.Empty(links.Apply(new LogEntry(2, Instant.Zero, f, 1, new TraceEvent.TransferCompleted(b, 9, "F is joining"))).Links);
        Assert.Empty(links.Apply(new LogEntry(2, Instant.Zero, null, 0, new WorldEvent.NodeCrashed(f, CrashLoss.Memory, "test"))).Links);
        Assert.Empty(links.Apply(new LogEntry(2, Instant.Zero, f, 0, new TraceEvent.PlacementChanged(2, [b, f], []))).Links);
    }

    private static HashRing BuildRing(int nodes, int tokens) => HashRing.Build(
        Enumerable.Range(0, nodes).Select(number => new RingMember(new NodeId($"n{number:0000}"), tokens)), new RingOptions());
}
