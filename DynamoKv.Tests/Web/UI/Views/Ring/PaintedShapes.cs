using DynamoKv.Web.UI.Shared.Drawings;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Reads the geometry of a drawing back from its SVG attributes.</summary>
internal static class PaintedShapes
{
    public static IEnumerable<Drawing> Find(Drawing drawing, string cssClass) => HasClass(drawing, cssClass)
        ? [drawing]
        : drawing.Children.SelectMany(child => Find(child, cssClass));

    public static string ReadAttribute(Drawing drawing, string name) =>
        drawing.Attributes.FirstOrDefault(attribute => attribute.Name == name).Value ?? "";

    public static Point[] ReadPoints(Drawing path) =>
    [
        .. ReadAttribute(path, "d").Split(['M', 'L', 'Q', 'Z', ' '], StringSplitOptions.RemoveEmptyEntries)
            .Select(Parse).Chunk(2).Select(pair => new Point(pair[0], pair[1])),
    ];

    /// <summary>Returns the first rectangle of a group, which is the outline of a card.</summary>
    public static Bounds ReadBox(Drawing group)
    {
        var rect = group.Children.First(child => child.Element == "rect");
        double Read(string name) => Parse(ReadAttribute(rect, name));
        return new Bounds(Read("x"), Read("y"), Read("width"), Read("height"));
    }

    /// <summary>Lists the text that overlaps other text or leaves the picture.</summary>
    public static IEnumerable<string> FindTextProblems(Drawing picture, Extent size)
    {
        var texts = ListTexts(picture).Select(text => (text.Content, Box: MeasureText(text).Grow(-0.5))).ToArray();
        return texts.SelectMany((text, index) => texts.Take(index).Where(other => other.Box.Overlaps(text.Box))
                .Select(other => $"\"{text.Content}\" overlaps \"{other.Content}\""))
            .Concat(texts.Where(text => !text.Box.IsInside(size)).Select(text => $"\"{text.Content}\" is clipped"));
    }

    /// <summary>Returns the side that a reader sees for a node: its mark, or else the area around it.</summary>
    public static string? ReadSide(Drawing picture, NodeId node, Point center)
    {
        var marks = Find(picture, "node-side").ToArray();
        var shape = marks.Length > 0
            ? marks.SingleOrDefault(mark => ReadAttribute(mark, "aria-label").Split(' ')[0] == node.Value)?.Children[^1]
            : Find(picture, "side-shade").SingleOrDefault(area => Contains(ReadPoints(area), center));
        return shape is null ? null
            : marks.Length > 0 ? ReadTint(shape)
            : $"{ReadTint(shape)} from {ReadPoints(shape)[0]}";
    }

    public static string ReadTint(Drawing shape) => ReadAttribute(shape, "class").Split(' ')[1];

    private static bool HasClass(Drawing drawing, string cssClass) =>
        ReadAttribute(drawing, "class").Split(' ').Contains(cssClass);

    private static bool Contains(Point[] outline, Point point) => outline.Zip(outline.Skip(1).Concat(outline.Take(1)))
        .Count(edge => edge.First.Y > point.Y != edge.Second.Y > point.Y && point.X
            < edge.First.Toward(edge.Second, (point.Y - edge.First.Y) / (edge.Second.Y - edge.First.Y)).X) % 2 == 1;

    private static IEnumerable<Drawing> ListTexts(Drawing drawing) =>
        drawing.Element == "text" ? [drawing] : drawing.Children.SelectMany(ListTexts);

    private static Bounds MeasureText(Drawing text)
    {
        var font = !HasClass(text, "text-small") ? PictureFont.Bold
            : HasClass(text, "text-bold") ? PictureFont.SmallBold
            : PictureFont.Small;
        var width = font.Measure(text.Content!);
        var left = Parse(ReadAttribute(text, "x")) - (HasClass(text, "text-centered") ? width / 2 : 0);
        return new Bounds(left, Parse(ReadAttribute(text, "y")) - (0.86 * font.Size), width, font.Size);
    }

    private static double Parse(string number) => double.Parse(number, CultureInfo.InvariantCulture);
}
