namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Finds a place for each label on or near its line, where it covers no node and no other text.</summary>
internal sealed class LinkLabelPlacer(Extent size, IEnumerable<Bounds> obstacles)
{
    private const double MaxLineWidth = 132;
    private const double Margin = 2;

    private static readonly double[] Shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
    private static readonly Point[] Offsets =
    [
        default,
        .. from distance in new[] { 22, 32, 48, 70, 95, 125, 160 }
           from direction in new Point[] { new(0, 1), new(0, -1), new(1, 0), new(-1, 0) }
           select new Point(distance * direction.X, distance * direction.Y),
    ];

    private readonly List<Bounds> _taken = [.. obstacles];

    public static List<string> Wrap(string text) => PictureFont.SmallBold.Wrap(text, MaxLineWidth);

    public static Extent Measure(string text)
    {
        var lines = Wrap(text);
        return new Extent(
            Math.Ceiling(lines.Max(PictureFont.SmallBold.Measure)) + 16, (lines.Count * PictureFont.LineHeight) + 6);
    }

    /// <summary>Reserves a box on the line or near it. Returns null if there is no room.</summary>
    /// <param name="accepts">A further condition for the box, and for its offset from the line.</param>
    public (Bounds Box, Point Anchor)? Place(Extent label, Bounds from, Bounds to, Func<Bounds, Point, bool> accepts)
    {
        var (start, end) = (from.EdgeToward(to.Center), to.EdgeToward(from.Center));
        foreach (var (offset, share) in Offsets.SelectMany(offset => Shares.Select(share => (offset, share))))
        {
            var anchor = start.Toward(end, share);
            var box = Bounds.Around(anchor.Offset(offset.X, offset.Y), label.Width, label.Height);
            var hidesAnEnd = Math.Min(box.DistanceTo(start), box.DistanceTo(end)) < 4;
            if (box.IsInside(size) && !hidesAnEnd && !_taken.Exists(box.Grow(Margin).Overlaps) && accepts(box, offset))
            {
                _taken.Add(box);
                return (box, anchor);
            }
        }

        return null;
    }
}
