using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Course.Lessons.Thumbnails;

/// <summary>Collects the SVG paths and labels of a thumbnail. Its style sheet defines the classes.</summary>
internal sealed class ThumbnailCanvas
{
    public const int Width = 320;
    public const int Height = 136;

    private const double NodeRadius = 15;
    private const int MaxInlineNameLength = 2;

    public List<(string Class, string Path)> Shapes { get; } = [];

    public List<(string Class, Point Center, string Text)> Labels { get; } = [];

    public void AddLine(string cssClass, params Point[] points) =>
        Shapes.Add((cssClass, $"M{string.Join('L', points)}"));

    public void AddDisc(string cssClass, Point center, double radius) =>
        Shapes.Add((cssClass, RingGeometry.BuildCirclePath(center, radius)));

    public void AddBox(string cssClass, double x, double y, double width, double height) =>
        Shapes.Add((cssClass, TextTemplate.Format("M{0}h{1:0.#}v{2:0.#}h-{1:0.#}Z", new Point(x, y), width, height)));

    /// <summary>Draws an arrow that stops short of both points, to leave space for the nodes there.</summary>
    public void AddArrow(string cssClass, Point from, Point to)
    {
        var angle = Math.Atan2(to.Y - from.Y, to.X - from.X);
        var tip = Move(to, angle, -(NodeRadius + 5));
        AddLine(cssClass, Move(from, angle, NodeRadius + 5), tip);
        AddLine("ink", Move(tip, angle - 0.5, -7), tip, Move(tip, angle + 0.5, -7));
    }

    public void AddNode(NodeId node, NodeStyle style, Point center, bool isDown = false)
    {
        AddDisc($"{style.HueClass} {(isDown ? "hue-line absent" : "hue-fill")}", center, NodeRadius);
        if (node.Value.Length <= MaxInlineNameLength)
        {
            Labels.Add((isDown ? "" : $"{style.HueClass} on-hue", center, node.Value));
        }
    }

    /// <summary>Draws a value label, which is yellow unless the value is an old one.</summary>
    public void AddValue(string text, Point center, bool isOld = false)
    {
        var width = PictureFont.Bold.Measure(text) + 12;
        AddBox(isOld ? "blank" : "written", center.X - (width / 2), center.Y - 10, width, 20);
        Labels.Add((isOld ? "" : "on-written", center, text));
    }

    public static Point Move(Point from, double angle, double distance) =>
        new(from.X + (distance * Math.Cos(angle)), from.Y + (distance * Math.Sin(angle)));
}
