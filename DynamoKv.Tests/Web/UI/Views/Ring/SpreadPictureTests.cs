using Bunit;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Tests the picture without a ring in situations that the lessons do not script.</summary>
public sealed class SpreadPictureTests : ComponentTestBase
{
    private static readonly Extent Slide = new(800, 320);

    [Theory]
    [InlineData("ABCDE")]
    [SlowData("AB|CDE")]
    [SlowData("ACE|BD")]
    [SlowData("A|BCDE")]
    [SlowData("ABDE|C")]
    public void Two_clients_fit_on_a_slide_whichever_node_the_latest_contacts(string sides) => ProblemAssert.None(
        from entry in "ABCDE"
        let diagram = RenderPuts(sides, entry.ToString())
        let frame = new SpreadPacker(diagram.Scene).Pack(Slide, new())
        let hasBoth = frame is { IsDetailed: true }
        from problem in SpreadGeometry.FindProblems(diagram).Concat(hasBoth ? [] : ["A client is missing."])
        select $"Through {entry}: {problem}");

    [Fact]
    public void Nodes_keep_their_places_while_a_client_follows_its_node()
    {
        var cache = new LastResult<SpreadPacker.SpreadLayout?>();

        var first = new SpreadPacker(RenderPuts("ABCDE", "B").Scene).Pack(Slide, cache)!;
        var second = new SpreadPacker(RenderPuts("ABCDE", "D").Scene).Pack(Slide, cache)!;

        Assert.Equal<Bounds>(first.Nodes, second.Nodes);
        Assert.True(first.Insets[0].Box.X > second.Insets[0].Box.X);
    }

    [Fact]
    public void A_message_to_the_other_side_stops_at_the_wall()
    {
        var frame = new SpreadPacker(RenderPuts("AB|CDE", "C").Scene).Pack(Slide, new())!;

        var stopped = frame.Routes.Where(route => route.WallAt is not null).ToArray();

        Assert.Equal(2 * 2 * 3, stopped.Length);
        Assert.All(stopped, route => Assert.Equal(frame.Sides[1].X, route.Curve.At(route.WallAt ?? 0).X, 12.0));
    }

    [Fact]
    public void The_view_is_not_called_a_ring() => Assert.Equal(
        "Nodes", ViewCatalog.Find(ViewKind.Ring)!.GetHeading(Harness.Main, new StageOptions { ShowsTokens = false }));

    /// <summary>Renders a put through a node, and an earlier client that contacted A.</summary>
    private RingDiagram RenderPuts(string sides, string entry)
    {
        var cluster = StartCluster(5);
        if (sides.Split('|') is [var first, var second])
        {
            cluster.Partition([.. first.Select(char.ToString)], [.. second.Select(char.ToString)]);
        }

        cluster.Put("cart", "milk, tea", entry);
        var whole = RenderView<RingView>(cluster, "cart").FindComponent<RingDiagram>().Instance;
        var latest = whole.Scene.Requests.Clients.Single();
        var earlier = latest with { Name = "Ann", IsLatest = false, Entry = new NodeId("A") };
        var scene = whole.Scene with { Requests = whole.Scene.Requests with { Clients = [earlier, latest] } };
        return RenderRing(with => with.Add(it => it.Ring, whole.Ring).Add(it => it.Scene, scene.WithoutRing()))
            .FindComponent<RingDiagram>().Instance;
    }
}
