// Label geometry and overlap avoidance for the space-time diagram.
namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>The bounds of a diagram label. Zooming moves a label but does not change its size.</summary>
/// <param name="X">The anchor position, in diagram units.</param>
/// <param name="Left">The offset of the left edge from the anchor, in pixels.</param>
/// <param name="Right">The offset of the right edge from the anchor, in pixels.</param>
/// <param name="Baseline">The y coordinate of the text baseline, in pixels.</param>
public readonly record struct FlowLabel(double X, double Left, double Right, double Baseline)
{
    public static FlowLabel StartingAt(double x, double baseline, string text, double gap = 0) => new(x, gap, gap + EstimateWidth(text), baseline);

    public static FlowLabel EndingAt(double x, double baseline, string text, double gap = 0) => new(x, -gap - EstimateWidth(text), -gap, baseline);

    /// <summary>Creates a label centered on a position, unless an edge of the diagram would clip it.</summary>
    public static FlowLabel CenteredAt(double x, double baseline, string text) => FlowAnchors.FromPosition(x) switch
    {
        FlowAnchor.Start => StartingAt(x, baseline, text),
        FlowAnchor.End => EndingAt(x, baseline, text),
        _ => new(x, EstimateWidth(text) / -2, EstimateWidth(text) / 2, baseline),
    };

    /// <summary>The minimum zoom at which the diagram's edges do not clip the label.</summary>
    public double MinUnclippedZoom => Math.Max(Left < 0 ? -Left / X : 0, Right > 0 ? Right / (FlowScale.Width - X) : 0);

    /// <summary>Returns an upper bound on the pixel width of text in common system fonts at 13 px.</summary>
    public static double EstimateWidth(string text)
    {
        return text.Sum(character =>
            "fijlrt .,:;'|!()·".Contains(character, StringComparison.Ordinal) ? 5.7
            : "mwMWQ✕✓…→".Contains(character, StringComparison.Ordinal) ? 13.5
            : char.IsUpper(character) ? 10.6
            : 9);
    }
}

/// <summary>A horizontal extent in the diagram that labels must not overlap.</summary>
public readonly record struct FlowLabelObstacle(double X1, double X2, double Baseline);

/// <summary>
/// Computes the minimum zoom at which each label is visible. Visible labels never overlap and stay visible at higher
/// zoom levels, so the browser can zoom without calling the server.
/// </summary>
public static class FlowLabelLayout
{
    /// <summary>The vertical distance, in pixels, at which two labels no longer overlap.</summary>
    public const double LineHeight = 14;

    private const double Gap = 4;

    /// <summary>Returns each label's minimum zoom in pixels per unit, or infinity if the label never fits.</summary>
    /// <param name="labels">The labels, highest priority first.</param>
    /// <param name="obstacles">The obstacles. A label ignores an obstacle that starts at its anchor.</param>
    public static ImmutableArray<double> ComputeMinZooms(IReadOnlyList<FlowLabel> labels, IReadOnlyList<FlowLabelObstacle> obstacles)
    {
        var minZooms = new double[labels.Count];
        for (var index = 0; index < minZooms.Length; index++)
        {
            var label = labels[index];
            minZooms[index] = obstacles.Where(obstacle => obstacle.X1 != label.X && Math.Abs(obstacle.Baseline - label.Baseline) < LineHeight)
                .Select(obstacle => GetMinZoomToSeparate(label, obstacle)).DefaultIfEmpty(0).Max();
            for (var before = 0; before < index; before++)
            {
                // A higher-priority label is hidden below its own minimum zoom, so overlaps at those zoom levels do not
                // matter.
                if (Math.Abs(labels[index].Baseline - labels[before].Baseline) < LineHeight
                    && GetMinZoomToSeparate(labels[index], labels[before]) is var separationZoom
                    && separationZoom > minZooms[before])
                {
                    minZooms[index] = Math.Max(minZooms[index], separationZoom);
                }
            }
        }

        return [.. minZooms];
    }

    /// <summary>Returns the minimum zoom at which labels of this width fit at the given spacing.</summary>
    public static double GetMinZoomForSpacing(FlowLabel label, double distance) => GetPixelsPerUnit(label.Right - label.Left + Gap, distance);

    private static double GetMinZoomToSeparate(FlowLabel label, FlowLabelObstacle obstacle) =>
        label.X <= obstacle.X1 ? GetPixelsPerUnit(label.Right + Gap, obstacle.X1 - label.X)
        : label.X >= obstacle.X2 ? GetPixelsPerUnit(Gap - label.Left, label.X - obstacle.X2)
        : double.PositiveInfinity;

    private static double GetPixelsPerUnit(double pixels, double units) =>
        pixels <= 0 ? 0 : units > 0 ? pixels / units : double.PositiveInfinity;

    private static double GetMinZoomToSeparate(FlowLabel first, FlowLabel second)
    {
        var (left, right) = first.X <= second.X ? (first, second) : (second, first);
        var overlap = left.Right + Gap - right.Left;
        return overlap <= 0 && left.X < right.X ? 0
            : left.X < right.X ? overlap / (right.X - left.X)
            : first.Right + Gap <= second.Left || second.Right + Gap <= first.Left ? 0 : double.PositiveInfinity;
    }
}
