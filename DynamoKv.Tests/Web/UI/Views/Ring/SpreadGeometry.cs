using Bunit;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using Microsoft.AspNetCore.Components;
using static DynamoKv.Tests.UI.Views.Ring.PaintedShapes;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Measures the picture without a ring, if it has up to five nodes, at the sizes that pages give it.</summary>
internal static class SpreadGeometry
{
    private static readonly Extent Lesson = new(780, 465);
    private static readonly Extent WideSlide = new(800, 320);
    private static readonly Extent MagnifiedSlide = new(660, 280);
    private static readonly Extent SlideBesideText = new(518, 330);

    /// <summary>The picture of a lesson in a window of 375x667 pixels.</summary>
    private static readonly Extent Phone = new(375, 288);
    private static readonly Extent SlideOnPhone = new(350, 380);

    public static string[] FindProblems(IRenderedComponent<IComponent> page) =>
        [.. page.FindComponents<RingDiagram>().SelectMany(diagram => FindProblems(diagram.Instance))];

    public static IEnumerable<string> FindProblems(RingDiagram diagram) =>
        from size in new[] { Lesson, WideSlide, MagnifiedSlide, SlideBesideText, diagram.Scene.IsSlide ? SlideOnPhone : Phone }
        where diagram.Scene is { HasRing: false, Nodes.Length: <= 5 }
        from problem in FindProblems(diagram, size)
        select $"At {size.Width}x{size.Height}, {problem}.";

    private static IEnumerable<string> FindProblems(RingDiagram diagram, Extent size)
    {
        var scene = diagram.Scene;
        if (new SpreadPacker(scene).Pack(size, new()) is not { } frame)
        {
            return ["the cards are not spread"];
        }

        var picture = new RingPainter(scene, diagram.Ring, frame, diagram.Selection).Paint();
        var walls = Find(picture, "wall").Select(ReadPath).ToArray();
        var clientArrows = Find(picture, "client-line").Select(arrow => ReadPath(arrow.Children[0]));
        var arrows = Find(picture, "arrow-line").Select(ReadPath).Concat(frame.Routes.Select(route => route.Curve));
        var nodes = scene.Nodes.Zip(frame.Nodes, (node, box) => (Side: scene.Network.GetSide(node.View.Id), Box: box));
        bool CrossesCard(Curve curve) => Enumerable.Range(0, 201)
            .Any(step => frame.Boxes.Any(Bounds.Around(curve.At(step / 200.0), 2, 2).Overlaps));
        bool IsSeparated(Point one, Point other) => walls.Any(wall => IsLeftOf(wall, one) != IsLeftOf(wall, other));
        bool HasRoom(MessageRoute route) => route.LabelAt is { } share && new FreeSpace(frame.Size, frame.Boxes)
            .IsFree(Bounds.Around(route.Curve.At(share), DrawingMarks.MeasureValue("2 versions"), 20).Grow(5));
        var coordinator = nodes.Where((_, index) => scene.Nodes[index].View.Id == scene.Requests.Quorum?.Coordinator);
        var quorum = Find(picture, "quorum-meter").Select(ReadBox);
        (bool IsBroken, string Problem)[] checks =
        [
            (frame.Size.Height > size.Height, $"the picture needs a height of {frame.Size.Height}"),
            (frame.Boxes.Any(box => frame.Boxes.Count(box.Overlaps) > 1), "cards overlap"),
            (arrows.Any(CrossesCard), "an arrow passes through a card"),
            (walls.Any(CrossesCard), "a wall crosses a card"),
            (clientArrows.Any(arrow => IsSeparated(arrow.Tail, arrow.Tip)), "a client's arrow crosses a wall"),
            (quorum.Any(card => coordinator.Any(node => IsSeparated(card.Center, node.Box.Center))),
                "the quorum is not on its coordinator's side"),
            (scene is { IsPartitionedSlide: true, Requests.Quorum: not null } && !quorum.Any(),
                "the quorum is missing"),
            (nodes.Any(one => nodes.Any(two => IsSeparated(one.Box.Center, two.Box.Center) == (one.Side == two.Side))),
                "the walls do not match the sides"),
            (frame.Routes.Count(HasRoom) < scene.Nodes.Length * (scene.Nodes.Length - 1), "a value has no room"),
        ];
        return checks.Where(check => check.IsBroken).Select(check => check.Problem);
    }

    private static bool IsLeftOf(Curve wall, Point point) =>
        (wall.Tip.X - wall.Tail.X) * (point.Y - wall.Tail.Y) < (wall.Tip.Y - wall.Tail.Y) * (point.X - wall.Tail.X);

    private static Curve ReadPath(Drawing path)
    {
        var points = ReadPoints(path);
        return new Curve(points[0], points[1], points[^1]);
    }
}
