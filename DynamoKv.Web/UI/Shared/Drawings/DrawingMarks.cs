namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>Draws the marks that look the same in every picture: values, node names, clocks and footnotes.</summary>
internal static class DrawingMarks
{
    public const double ValuePadding = 10;
    public const double BadgeSize = 22;

    private const double MaxNameWidth = 52;

    public static double MeasureValue(string text) => PictureFont.Bold.Measure(text) + ValuePadding;

    public static double MeasureBadge(string name) =>
        name.Length <= 2 ? BadgeSize : PictureFont.SmallBold.Measure(FitName(name)) + 12;

    /// <summary>Shortens a node's name at its start, because names usually differ at the end.</summary>
    public static string FitName(string name) => Enumerable.Range(0, name.Length)
        .Select(start => start == 0 ? name : "…" + name[start..])
        .First(text => PictureFont.SmallBold.Measure(text) <= MaxNameWidth);

    /// <summary>Adds a yellow value label, and returns its right edge.</summary>
    public static double Value(this Drawing drawing, Point start, string text, double maxWidth, string cssClass = "")
    {
        var shown = PictureFont.Bold.Fit(text, maxWidth - ValuePadding);
        var box = new Bounds(start.X, start.Y - 10, MeasureValue(shown), 20);
        var label = drawing.Group("slip " + cssClass);
        label.Rect(box, "slip-paper");
        label.CenteredText(box.Center, shown, PictureFont.Bold, "slip-value");
        return box.Right;
    }

    /// <summary>Adds a node's name in the node's color, and returns its right edge.</summary>
    public static double Badge(this Drawing drawing, Point start, string name, NodeStyle style, string cssClass = "")
    {
        var box = new Bounds(start.X, start.Y - (BadgeSize / 2), MeasureBadge(name), BadgeSize);
        var badge = drawing.Group($"badge {style.HueClass} {cssClass}");
        badge.Rect(box, "badge-disc", cssClass.Contains("is-fallback", StringComparison.Ordinal) ? 4 : BadgeSize / 2);
        badge.CenteredText(box.Center, FitName(name), PictureFont.SmallBold, "badge-name");
        return box.Right;
    }

    /// <summary>Adds one entry of a vector clock in its node's color. An entry that is ahead is filled.</summary>
    public static void ClockEntry(this Drawing drawing, Bounds box, string text, NodeStyle style, bool isAhead)
    {
        var entry = drawing.Group($"clock-entry {style.HueClass} {(isAhead ? "is-ahead" : "")}");
        entry.Rect(box, isAhead ? "solid ink-hue" : "hollow ink-hue is-thin", 5);
        var shown = PictureFont.SmallBold.Fit(text, box.Width);
        entry.CenteredText(box.Center, shown, PictureFont.SmallBold, isAhead ? "ink-on-hue" : "");
    }

    /// <summary>Adds centered lines of text at the bottom of a picture.</summary>
    public static void Footnote(this Drawing drawing, Extent size, IReadOnlyList<string> lines)
    {
        foreach (var (index, line) in lines.Index())
        {
            var y = size.Height - ((lines.Count - index - 0.5) * PictureFont.LineHeight) - 1;
            drawing.CenteredText(new Point(size.Width / 2, y), line, PictureFont.Small, "footnote ink-quiet");
        }
    }

    /// <summary>Draws the cross that marks a lost message or a cut link.</summary>
    public static void Cross(this Drawing drawing, Point at, double reach = 5) => drawing.Path(
        $"M{at.Offset(-reach, -reach)}L{at.Offset(reach, reach)}M{at.Offset(-reach, reach)}L{at.Offset(reach, -reach)}",
        "stroke ink-bad is-thick");
}
