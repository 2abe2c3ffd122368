namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws a partition: a numbered badge for each node's side, the legend of the sides, and the wall.</summary>
internal static class SidePainter
{
    public const double BadgeSize = 16;

    /// <summary>The width at the right of the legend that is left free for the Heal button.</summary>
    public const double HealWidth = 44;

    private const double RowHeight = 20;
    private const int MaxRows = 5;
    private const int WallDirections = 360;

    /// <summary>Replaces the legend in a picture that has room only for the Heal button.</summary>
    public static RingInset HealSpace { get; } = new(new Extent(HealWidth, 24), default, (_, _) => { })
    {
        IsLegend = true,
    };

    /// <summary>Returns the badges inside the ring. Discs that are too crowded for badges get none.</summary>
    public static (NodeId Node, int Side, Bounds Box)[] LocateBadges(RingLayout scene, RingFrame frame)
    {
        Bounds Locate(Bounds node) => Bounds.Around(
            frame.HasCards ? node.At(node.Width - 4, 0)
                : node.Center.Toward(frame.Center, ((node.Width / 2) + 10) / node.Center.DistanceTo(frame.Center)),
            BadgeSize, BadgeSize);
        if (scene.Network.Sides.IsEmpty || scene.DrawsNodesAsDots || frame.IsSpread)
        {
            return [];
        }

        var badges = scene.Nodes.Zip(frame.Nodes, (node, box) =>
            (Node: node.View.Id, Side: scene.Network.GetSide(node.View.Id) ?? 0, Box: Locate(box))).ToArray();
        var isCrowded = !frame.HasCards && badges.Any(badge =>
            frame.Nodes.Any(disc => disc.Center.DistanceTo(badge.Box.Center) < (disc.Width / 2) + 9)
            || badges.Count(other => other.Box.Grow(-2).Overlaps(badge.Box)) > 1);
        return isCrowded ? [] : [.. badges.Where(badge => badge.Side > 0)];
    }

    public static void PaintBadge(Drawing drawing, Bounds box, int side)
    {
        drawing.Rect(box, side % 2 == 1 ? "solid" : "hollow is-thin");
        drawing.CenteredText(
            box.Center, TextTemplate.Format("{0}", side), PictureFont.SmallBold, side % 2 == 1 ? "ink-stage" : "");
    }

    public static RingInset CreateLegend(RingNetwork network, double width)
    {
        var sides = network.Sides.Length <= MaxRows ? network.Sides : [];
        var hasSummary = sides.IsEmpty || !network.Cuts.IsEmpty;
        var size = new Extent(width, 10 + (RowHeight * (sides.Length + (hasSummary ? 1 : 0))));
        return new RingInset(size, default, (drawing, box) =>
        {
            var legend = drawing.Group("side-legend", network.Description);
            legend.Rect(box, "soft", 8);
            Point GetRow(int index) => box.At(14, 15 + (index * RowHeight));
            void Write(int index, params string[] wordings) => legend.Text(
                GetRow(index).Offset(13, 0), PictureFont.Small.Choose(width - 27 - HealWidth, wordings),
                PictureFont.Small);
            foreach (var (index, side) in sides.Index())
            {
                PaintBadge(legend, Bounds.Around(GetRow(index), BadgeSize, BadgeSize), index + 1);
                var names = TextTemplate.FormatList(side);
                Write(index, names, side.Length == 1 ? names : TextTemplate.Format(RingText.LegendNodes, side.Length));
            }

            if (hasSummary)
            {
                legend.Cross(GetRow(sides.Length));
                Write(sides.Length, network.Sides.Length > MaxRows
                    ? TextTemplate.Format(RingText.LegendSides, network.Sides.Length)
                    : network.Cuts.Length == 1 ? RingText.LegendCut
                    : TextTemplate.Format(RingText.LegendCuts, network.Cuts.Length));
            }
        })
        {
            IsLegend = true,
        };
    }

    /// <summary>Draws the straight line that leaves the most room between two sides, if any separates them.</summary>
    public static void PaintWall(Drawing drawing, Bounds[] first, Bounds[] second, RingFrame frame)
    {
        var (best, path) = (double.NegativeInfinity, (string?)null);
        for (var step = 0; step < WallDirections; step++)
        {
            var turn = (double)step / WallDirections;
            var normal = default(Point).Orbit(turn, 1);
            double Project(Bounds box) =>
                ((box.Center.X - frame.Center.X) * normal.X) + ((box.Center.Y - frame.Center.Y) * normal.Y);
            double Reach(Bounds box) => !frame.HasCards ? box.Width / 2
                : ((Math.Abs(normal.X) * box.Width) + (Math.Abs(normal.Y) * box.Height)) / 2;
            var near = first.Max(box => Project(box) + Reach(box));
            var far = second.Min(box => Project(box) - Reach(box));
            var offset = (near + far) / 2;
            if (far - near > best && first.Max(Project) < offset - 1 && second.Min(Project) > offset + 1)
            {
                var (middle, radius) = (frame.Center.Orbit(turn, offset), frame.Radius - RingFrame.BandWidth);
                var half = Math.Sqrt(Math.Max(0, (radius * radius) - (offset * offset)));
                (best, path) = (far - near, $"M{middle.Orbit(turn - 0.25, half)}L{middle.Orbit(turn + 0.25, half)}");
            }
        }

        if (path is not null)
        {
            drawing.Path(path, "wall");
        }
    }
}
