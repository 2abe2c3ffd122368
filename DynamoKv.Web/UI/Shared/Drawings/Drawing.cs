namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>
/// An SVG element and its children. Painters build drawings as plain data, and <see cref="DrawingView"/> renders them.
/// Colors come from the classes in pictures.css.
/// </summary>
public sealed class Drawing
{
    private const double ArrowLength = 8;

    internal string Element { get; private init; } = "g";

    internal (string Name, string? Value)[] Attributes { get; private init; } = [];

    internal string? Content { get; private init; }

    internal PictureTarget? Target { get; private init; }

    internal List<Drawing> Children { get; } = [];

    internal long CountShapes() => 1 + Children.Sum(child => child.CountShapes());

    /// <summary>Adds a group. Its label is both its tooltip and its accessible name.</summary>
    internal Drawing Group(string cssClass, string? label = null) =>
        AddGroup(null, label, ("class", cssClass), ("role", label is null ? null : "img"));

    /// <summary>Adds a group that the user can select with the pointer or the keyboard.</summary>
    internal Drawing Button(string cssClass, string label, PictureTarget target, bool isSelected) => AddGroup(
        target, label, ("class", isSelected ? cssClass + " is-selected" : cssClass), ("role", "button"),
        ("tabindex", "0"), ("aria-pressed", isSelected ? "true" : "false"));

    /// <summary>Adds a group whose coordinates start at a point.</summary>
    internal Drawing Shift(Point origin) => AddGroup(null, null, ("transform", $"translate({origin})"));

    internal void Rect(Bounds box, string cssClass, double radius = 4) => Add(
        "rect", null, ("class", cssClass), ("x", Format(box.X)), ("y", Format(box.Y)), ("width", Format(box.Width)),
        ("height", Format(box.Height)), ("rx", Format(radius)));

    internal void Circle(Point center, double radius, string cssClass) =>
        Rect(Bounds.Around(center, 2 * radius, 2 * radius), cssClass, radius);

    internal void Path(string data, string cssClass) => Add("path", null, ("class", cssClass), ("d", data));

    internal void Line(Point from, Point to, string cssClass) => Path($"M{from}L{to}", cssClass);

    /// <param name="bend">The control point of a curve, or null for a straight arrow.</param>
    internal void Arrow(Point from, Point to, string cssClass, Point? bend = null)
    {
        var tail = bend ?? from;
        var neck = to.Toward(tail, ArrowLength / Math.Max(ArrowLength, to.DistanceTo(tail)));
        var (x, y) = ((neck.Y - to.Y) / 2, (to.X - neck.X) / 2);
        var arrow = Group("arrow " + cssClass);
        arrow.Path(bend is null ? $"M{from}L{neck}" : $"M{from}Q{bend} {neck}", "arrow-line");
        arrow.Path($"M{to}L{neck.Offset(x, y)}L{neck.Offset(-x, -y)}Z", "arrow-tip");
    }

    /// <summary>Adds text that starts at a point and is centered on it vertically. Returns its right edge.</summary>
    internal double Text(Point start, string text, PictureFont font, string cssClass = "")
    {
        if (text.Length > 0)
        {
            var baseline = Format(start.Y + (0.36 * font.Size));
            Add("text", text, ("class", $"{font.CssClass} {cssClass}"), ("x", Format(start.X)), ("y", baseline));
        }

        return start.X + font.Measure(text);
    }

    internal void CenteredText(Point center, string text, PictureFont font, string cssClass = "") =>
        Text(center, text, font, "text-centered " + cssClass);

    private static string Format(double number) => Math.Round(number, 1).ToString(CultureInfo.InvariantCulture);

    private void Add(string element, string? content, params (string, string?)[] attributes) =>
        Children.Add(new Drawing { Element = element, Content = content, Attributes = attributes });

    private Drawing AddGroup(PictureTarget? target, string? label, params (string, string?)[] attributes)
    {
        var group = new Drawing { Target = target, Attributes = [.. attributes, ("aria-label", label)] };
        if (label is not null)
        {
            group.Add("title", label);
        }

        Children.Add(group);
        return group;
    }
}
