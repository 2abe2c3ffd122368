using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Tests the ring in the situations that a lecturer shows.</summary>
public sealed class RingSituationTests : ComponentTestBase
{
    private static readonly Key Cart = Key.Of("cart");

    [Fact]
    public void Replicas_with_one_of_two_current_versions_are_missing_a_sibling()
    {
        var cluster = StartCluster(3);
        cluster.Partition(["A", "B"], ["C"]);
        cluster.Put("cart", "milk", "A");
        cluster.Put("cart", "tea", "C");

        var ring = RenderView<RingView>(cluster, "cart");

        Assert.Equal(3, ring.FindAll(".node-note").Count(note => note.TextContent == "missing a sibling"));
        Assert.Contains("Sides: A, B | C.", ring.Summary(), StringComparison.Ordinal);
        Assert.DoesNotContain("stale", ring.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_node_that_was_stopped_after_it_left_has_no_card_and_does_not_look_crashed()
    {
        var cluster = StartCluster(5);
        cluster.Apply(new LeaveAction(new NodeId("E")));
        cluster.Advance(30);
        cluster.Crash("E");

        var ring = RenderView<RingView>(cluster, "cart");

        Assert.Equal(4, ring.FindAll(".node").Count);
        Assert.Empty(ring.FindAll(".node.is-departed"));
        Assert.Empty(ring.FindAll(".node .is-dashed, .node .is-absent"));
        Assert.DoesNotContain("down", ring.Summary(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_join_says_which_keys_move_and_where()
    {
        var (ring, newcomer) = (Harness.Main.Ring, new NodeId("F"));
        var next = ring.Join(new RingMember(newcomer));
        var moving = Snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct()
            .Where(key => next.PreferenceListOf(key, 3).Contains(newcomer)).ToArray();
        var selected = moving[^1];
        var giver = ring.PreferenceListOf(selected, 3).Except(next.PreferenceListOf(selected, 3)).Single();
        var snapshot = Snapshot with { Nodes = Snapshot.Nodes.Add(newcomer, NodeView.Unheard(newcomer)) };
        var scene = RingLayout.Create(new Placement(ring, next, 1), snapshot, selected, 3);

        var picture = RenderRing(with => with.Add(it => it.Ring, ring).Add(it => it.Scene, scene));

        string ReadNote(NodeId node) => picture.Find($".node[aria-label^='Node {node}'] .node-note").TextContent;
        Assert.Contains($"Moving to F: {selected}", RingSummaryText.FormatBrief(scene), StringComparison.Ordinal);
        Assert.StartsWith($"gets {moving.Length} key", ReadNote(newcomer), StringComparison.Ordinal);
        Assert.Matches(@"^gives \d keys? to F$", ReadNote(giver));
    }

    [Fact]
    public void With_50_nodes_the_ring_keeps_its_size_and_only_the_replicas_are_colored()
    {
        static (RingLayout Scene, HashRing Ring, double Radius) Arrange(int count)
        {
            NodeId[] nodes = [.. Enumerable.Range(1, count).Select(number => new NodeId($"n{number}"))];
            var ring = HashRing.Build(nodes.Select(node => new RingMember(node, 8)), new RingOptions());
            var scene = RingLayout.Create(ring, ClusterSnapshot.Before(nodes), Cart, 3);
            var packer = new RingPacker(scene, new RingInsets(scene, ring, Selection.None));
            return (scene, ring, packer.Pack(new Extent(600, 516)).Radius);
        }

        var large = Arrange(50);
        var picture = RenderRing(with => with.Add(it => it.Ring, large.Ring).Add(it => it.Scene, large.Scene));

        Assert.Equal(Arrange(5).Radius, large.Radius);
        Assert.Equal(3, picture.FindAll(".node .badge:not(.is-aside)").Count);
    }
}
