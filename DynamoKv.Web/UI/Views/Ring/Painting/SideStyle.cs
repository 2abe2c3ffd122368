namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>The shade and the mark of each side. A mark is a shape, because a number would look like a rank.</summary>
internal static class SideStyle
{
    public const double MarkRadius = 6;

    /// <summary>A triangle, a square, a diamond and an inverted triangle.</summary>
    private static readonly (int Corners, double Turn, double Scale)[] Shapes =
        [(3, 0, 1.1), (4, 0.125, 1), (4, 0, 1), (3, 0.5, 1.1)];

    public static string GetShadeClass(NetworkSide side) => "side-shade " + side.TintClass;

    public static void PaintMark(Drawing drawing, Point center, NetworkSide side, double radius = MarkRadius)
    {
        var (corners, turn, scale) = Shapes[side.Number - 1];
        var points = Enumerable.Range(0, corners)
            .Select(corner => center.Orbit(turn + ((double)corner / corners), radius * scale));
        drawing.Path($"M{string.Join('L', points)}Z", "side-mark " + side.TintClass);
    }
}
