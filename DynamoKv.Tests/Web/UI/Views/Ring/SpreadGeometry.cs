using Bunit;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using Microsoft.AspNetCore.Components;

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
        (bool IsBroken, string Problem)[] checks =
        [
            (frame.Size.Height > size.Height, $"the picture needs a height of {frame.Size.Height}"),
            (frame.Boxes.Any(box => frame.Boxes.Count(box.Overlaps) > 1), "cards overlap"),
            (arrows.Any(CrossesCard), "an arrow passes through a card"),
            (walls.Any(CrossesCard), "a wall crosses a card"),
            (clientArrows.Any(arrow => IsSeparated(arrow.Tail, arrow.Tip)), "a client's arrow crosses a wall"),
            (nodes.Any(one => nodes.Any(two => IsSeparated(one.Box.Center, two.Box.Center) == (one.Side == two.Side))),
                "the walls do not match the sides"),
            (frame.Routes.Count(HasRoom) < scene.Nodes.Length * (scene.Nodes.Length - 1), "a value has no room"),
        ];
        return checks.Where(check => check.IsBroken).Select(check => check.Problem);
    }

    private static bool IsLeftOf(Curve wall, Point point) =>
        (wall.Tip.X - wall.Tail.X) * (point.Y - wall.Tail.Y) < (wall.Tip.Y - wall.Tail.Y) * (point.X - wall.Tail.X);

    private static IEnumerable<Drawing> Find(Drawing drawing, string cssClass) =>
        ReadAttribute(drawing, "class").Split(' ').Contains(cssClass)
            ? [drawing]
            : drawing.Children.SelectMany(child => Find(child, cssClass));

    private static string ReadAttribute(Drawing drawing, string name) =>
        drawing.Attributes.FirstOrDefault(attribute => attribute.Name == name).Value ?? "";

    private static Curve ReadPath(Drawing path)
    {
        var points = ReadAttribute(path, "d")[1..].Split('L', 'Q', ' ')
            .Select(number => double.Parse(number, CultureInfo.InvariantCulture))
            .Chunk(2).Select(pair => new Point(pair[0], pair[1])).ToArray();
        return new Curve(points[0], points[1], points[^1]);
    }
}
