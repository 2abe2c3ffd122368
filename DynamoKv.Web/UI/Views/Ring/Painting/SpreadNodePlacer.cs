namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>
/// Spreads the cards of the nodes over a picture without a ring. Requests do not affect their places, but a partition
/// groups them by side.
/// </summary>
internal sealed class SpreadNodePlacer(RingLayout scene, Extent size, Extent card)
{
    private const double Margin = 6;
    private const double MinGap = 3;
    private const double ValueGap = 116;
    private const double MinWallGap = 18;
    private const double MinWidthForCorners = 440;
    private const double MinWidthForPentagon = 700;

    /// <summary>Returns a frame without insets, or null if the cards do not fit.</summary>
    public RingFrame? Place()
    {
        var frame = new RingFrame(size, new Point(size.Width / 2, size.Height / 2), Radius: 0) { HasCards = true };
        frame = scene.Network.Sides.IsEmpty
            ? frame with { Sides = [frame.Area], Nodes = [.. ListClockwise().Take(scene.Nodes.Length).Select(ToCard)] }
            : GroupBySide(frame);
        bool Fits(Bounds box) => box.IsInside(size) && frame.Nodes.Count(box.Grow(MinGap).Overlaps) == 1
            && frame.Sides.Count(box.Grow(MinGap).Overlaps) == 1;
        return frame.Nodes.All(Fits) ? frame : null;
    }

    private Bounds ToCard(Point center) => Bounds.Around(center, card.Width, card.Height);

    /// <summary>Lists the top row, the right edge, the bottom row and the left edge. Clients use the corners.</summary>
    private IEnumerable<Point> ListClockwise()
    {
        var (count, left, top) = (scene.Nodes.Length, Margin + (card.Width / 2), Margin + (card.Height / 2));
        var (right, bottom) = (size.Width - left, size.Height - top);
        if (count <= 5 && size.Width < MinWidthForCorners)
        {
            // A phone has two columns, with the messages between them and the client at the top left.
            return
            [
                new(right, top), new(right, size.Height / 2), new(right, bottom),
                new(left, bottom), new(left, size.Height / 2),
            ];
        }

        if (count <= 3)
        {
            return [.. ListRow(1, top), .. ListRow(2, bottom).Reverse()];
        }

        var topCount = (count - 2) / 2;
        var middle = double.Lerp(top, bottom, count == 5 && size.Width >= MinWidthForPentagon ? 0.42 : 0.5);
        return
        [
            .. ListRow(topCount, top), new(right, middle),
            .. ListRow(count - 2 - topCount, bottom).Reverse(), new(left, middle),
        ];
    }

    private IEnumerable<Point> ListRow(int count, double y)
    {
        var widestPitch = (size.Width - card.Width - (2 * Margin)) / Math.Max(1, count - 1);
        var pitch = Math.Min(widestPitch, Math.Max(card.Width + ValueGap, size.Width / (count + 1)));
        var left = (size.Width - (pitch * (count - 1))) / 2;
        return Enumerable.Range(0, count).Select(index => new Point(left + (index * pitch), y));
    }

    /// <summary>Gives each side a strip, with its cards in pairs along the wall. Narrow pictures stack them.</summary>
    private RingFrame GroupBySide(RingFrame frame)
    {
        var sides = Enumerable.Range(0, scene.Nodes.Length)
            .GroupBy(index => scene.Network.GetSide(scene.Nodes[index].View.Id) ?? 1)
            .Select(side => side.Chunk(2).ToArray()).ToArray();
        var pairCount = sides.Sum(pairs => pairs.Length);
        var isStacked = size.Width < Math.Max(MinWidthForCorners, pairCount * (NodeCard.Small.Width + MinWallGap));
        var (length, breadth) = isStacked ? (size.Height, size.Width) : (size.Width, size.Height);
        var (cardLength, cardBreadth) = isStacked ? (card.Height, card.Width) : (card.Width, card.Height);

        // A side with an odd number of nodes has a free place for a client, so it needs less of the spare room.
        static double Weigh(int[][] pairs) => pairs[^1].Length == 1 ? 2 : 3;
        var sparePerWeight = (length - (pairCount * cardLength)) / sides.Sum(Weigh);
        var (cards, start, edge) = (new Bounds[scene.Nodes.Length], 0.0, Margin + (cardBreadth / 2));
        foreach (var (number, pairs) in sides.Index())
        {
            var spare = sparePerWeight * Weigh(pairs);
            var span = spare + (pairs.Length * cardLength);
            var wallGap = Math.Min(spare / 2, MinWallGap);
            var gap = Math.Min(
                isStacked ? 2 * MinWallGap : ValueGap, (spare - wallGap - Margin) / Math.Max(1, pairs.Length - 1));
            foreach (var (rank, pair) in pairs.Index())
            {
                var fromWall = wallGap + (cardLength / 2) + (rank * (cardLength + gap));
                var along = number == 0 ? span - fromWall : start + fromWall;
                foreach (var node in pair)
                {
                    var across = node == pair[^1] ? breadth - edge : edge;
                    cards[node] = ToCard(isStacked ? new(across, along) : new(along, across));
                }
            }

            Bounds strip = isStacked ? new(0, start, breadth, span) : new(start, 0, span, breadth);
            (frame, start) = (frame with { Sides = frame.Sides.Add(strip) }, start + span);
        }

        return frame with { Nodes = [.. cards] };
    }
}
