namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>Builds the SVG paths for the arrows in the version graph.</summary>
internal static class VersionPaths
{
    private const double CornerRadius = 8;
    private const double BoxClearance = VersionLayout.GapX / 2; // Centered in the gap between two boxes.
    private const double MaxStartOffset = 44;

    /// <summary>
    /// Builds an arrow to the top edge of a box or frame. The arrow is routed around intermediate rows so that it does not
    /// appear to start at an unrelated box.
    /// </summary>
    /// <param name="row">The first row below the start point.</param>
    public static string BuildArrow(double x, double y, int row, (double CenterX, double Y, int Row) to, IReadOnlyCollection<PlacedVersion> all)
    {
        var between = all.Where(box => box.Row >= row && box.Row < to.Row).ToArray();
        var end = to.Y - 3;
        if (between.Length == 0)
        {
            var lean = Math.Clamp((to.CenterX - x) / 3, -MaxStartOffset, MaxStartOffset);
            var (tail, tip) = (new Point(x + lean, y + 1), new Point(to.CenterX - (lean / 2), end));
            return $"M{tail}L{tip}{BuildHead(tail, tip)}";
        }

        var channelX = FindChannelX(between, x, to.CenterX);
        var (upper, lower) = (between.Min(box => box.Y) - (VersionLayout.GapY / 2), to.Y - (VersionLayout.GapY / 2));
        x = Math.Clamp(channelX, x - MaxStartOffset, x + MaxStartOffset);
        return $"M{Format(x)} {Format(y)}{BuildBend(x, channelX, upper, lower)}{BuildBend(channelX, to.CenterX, lower, end)}V{Format(end)}"
            + BuildHead(new Point(to.CenterX, y), new Point(to.CenterX, end));
    }

    private static string BuildHead(Point tail, Point tip)
    {
        var neck = tip.Toward(tail, 7 / tip.DistanceTo(tail));
        var (x, y) = ((neck.Y - tip.Y) / 2, (tip.X - neck.X) / 2);
        return $"M{neck.Offset(x, y)}L{tip}M{neck.Offset(-x, -y)}L{tip}";
    }

    /// <summary>Builds a path segment that runs down, across and down again, with rounded corners.</summary>
    private static string BuildBend(double from, double to, double y, double end)
    {
        var side = Math.Clamp(to - from, -CornerRadius, CornerRadius);
        var down = Math.Min(CornerRadius, end - y);
        return Math.Abs(to - from) < 1
            ? $"V{Format(y)}"
            : $"V{Format(y - CornerRadius)}Q{Format(from)} {Format(y)} {Format(from + (side / 2))} {Format(y)}H{Format(to - (side / 2))}Q{Format(to)} {Format(y)} {Format(to)} {Format(y + down)}";
    }

    /// <summary>Returns the x of the vertical route that avoids all boxes with the shortest detour.</summary>
    private static double FindChannelX(IReadOnlyCollection<PlacedVersion> boxes, double from, double to) => boxes
        .SelectMany(box => new[] { box.X - BoxClearance, box.Right + BoxClearance })
        .Where(x => boxes.All(box => x <= box.X - BoxClearance || x >= box.Right + BoxClearance))
        .MinBy(x => Math.Abs(x - from) + Math.Abs(x - to));

    public static string Format(double coordinate) => NumberText.FormatDecimal(coordinate, 1);
}
