namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Collects the cards beside the ring in one shaded box for each side of a partition.</summary>
internal sealed class SideGroups(RingLayout scene)
{
    private const double HeadHeight = 23;
    private const double Padding = 3;
    private const double Gap = 5;
    private const double TextMargin = 8;

    private readonly RingSides _sides = new(scene);

    /// <summary>Replaces the cards that belong to a side with the boxes of the sides, which come first.</summary>
    /// <param name="hasCards">True if the nodes inside the ring are cards, which need no list beside it.</param>
    public IEnumerable<RingInset> Group(IEnumerable<RingInset> insets, Extent size, double cardWidth, bool hasCards)
    {
        var bySide = insets.ToLookup(GetSide);
        var listsAll = !hasCards || _sides.AreInterleaved || !scene.Network.SideLinks.IsEmpty;
        var groups =
            from side in Enumerable.Range(1, scene.Network.Sides.Length)
            where listsAll || bySide.Contains(side)
            let list = size.Width < size.Height ? default : new Point(1, 0)
            select CreateGroup(side, [.. bySide[side]], size, cardWidth) with
            {
                Corner = listsAll ? list : GetCorner(side),
                IsListed = !hasCards,
            };
        return bySide[null].Where(inset => inset.IsMagnifier).Concat(groups)
            .Concat(bySide[null].Where(inset => !inset.IsMagnifier));
    }

    /// <summary>Shades each card separately, for a picture that has no room for the boxes.</summary>
    public IEnumerable<RingInset> Shade(IEnumerable<RingInset> insets) => insets.OrderBy(GetSide).Select(inset =>
        GetSide(inset) is not { } side ? inset : inset with
        {
            Corner = inset.IsListed ? inset.Corner : GetCorner(side),
            Paint = (drawing, box) =>
            {
                var group = drawing.Group("side-group");
                group.Rect(box.Grow(Gap / 2), SideStyle.GetShadeClass(scene.Network[side]) + " is-strong", 11);
                inset.Paint(group, box);
                if (_sides.AreInterleaved)
                {
                    SideStyle.PaintMark(group, box.At(1, 1), scene.Network[side]);
                }
            },
        });

    private int? GetSide(RingInset inset) => inset.Owner is { } node ? scene.Network.GetSide(node) : null;

    private Point GetCorner(int side)
    {
        var direction = _sides.GetDirection(side);
        return new Point(direction.X < -1e-9 ? 0 : 1, direction.Y > 1e-9 ? 1 : 0);
    }

    private RingInset CreateGroup(int side, RingInset[] cards, Extent size, double cardWidth)
    {
        // The boxes are beside a wide ring and below a tall one.
        var fitting = Math.Max(1, (int)((size.Width - Gap - (2 * Padding)) / (cardWidth + Gap)));
        var wanted = size.Width < size.Height ? cards.Length
            : (int)Math.Ceiling(MeasureColumn(cards) / (size.Height - HeadHeight - Padding - (2 * Gap)));
        var rows = (int)Math.Ceiling((double)cards.Length / Math.Clamp(wanted, 1, fitting));
        var columns = cards.Chunk(Math.Max(1, rows)).ToArray();
        var extent = new Extent(
            (Math.Max(1, columns.Length) * (cardWidth + Gap)) - Gap + (2 * Padding),
            HeadHeight + (cards.Length == 0 ? 0 : columns.Max(MeasureColumn) + Padding));
        return new RingInset(extent, default, (drawing, box) =>
        {
            var group = drawing.Group("side-group");
            group.Rect(box, SideStyle.GetShadeClass(scene.Network[side]), 11);
            PaintHead(group, box, scene.Network[side]);
            foreach (var (index, column) in columns.Index())
            {
                var at = box.At(Padding + (index * (cardWidth + Gap)), HeadHeight);
                foreach (var card in column)
                {
                    card.Paint(group, new Bounds(at.X, at.Y, cardWidth, card.Size.Height));
                    at = at.Offset(0, card.Size.Height + Gap);
                }
            }
        });
    }

    private static double MeasureColumn(RingInset[] cards) => cards.Sum(card => card.Size.Height + Gap) - Gap;

    private void PaintHead(Drawing group, Bounds box, NetworkSide side)
    {
        var (at, right) = (box.At(TextMargin, (HeadHeight / 2) - 0.5), box.Right - TextMargin);
        if (_sides.AreInterleaved)
        {
            SideStyle.PaintMark(group, at.Offset(SideStyle.MarkRadius, 0), side);
            at = at.Offset((2 * SideStyle.MarkRadius) + Gap, 0);
        }

        var count = side.Nodes.Length == 1 ? RingText.SideOneNode
            : TextTemplate.Format(RingText.LegendNodes, side.Nodes.Length);
        var left = right - PictureFont.Small.Measure(count);
        if (group.Text(at, side.Name, PictureFont.SmallBold, "side-name") + Gap <= left)
        {
            group.Text(at with { X = left }, count, PictureFont.Small, "side-count ink-quiet");
        }
    }
}
