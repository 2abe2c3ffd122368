namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>The tint and the mark of each side. A mark is a shape, because a number would look like a rank.</summary>
internal static class SideStyle
{
    public const double MarkRadius = 6;

    /// <summary>A triangle, a square, a diamond, an inverted triangle and a dot, each solid and then hollow.</summary>
    private static readonly (int Corners, double Turn, double Scale)[] Shapes =
        [(3, 0, 1.1), (4, 0.125, 1), (4, 0, 1), (3, 0.5, 1.1), (12, 0, 0.8)];

    public static string GetShadeClass(int side) => "side-shade " + GetTintClass(side);

    /// <summary>Returns false for a side beyond the last distinct mark.</summary>
    public static bool HasMark(int side) => side <= 2 * Shapes.Length;

    public static void PaintMark(Drawing drawing, Point center, int side, double radius = MarkRadius)
    {
        if (!HasMark(side))
        {
            return;
        }

        var (corners, turn, scale) = Shapes[(side - 1) % Shapes.Length];
        var points = Enumerable.Range(0, corners)
            .Select(corner => center.Orbit(turn + ((double)corner / corners), radius * scale));
        drawing.Path(
            $"M{string.Join('L', points)}Z",
            $"side-mark {GetTintClass(side)} {(side > Shapes.Length ? "is-hollow" : "")}");
    }

    private static string GetTintClass(int side) => TextTemplate.Format("side-tint-{0}", (side - 1) % Shapes.Length);
}
