namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>
/// Finds the largest ring that leaves room for its nodes and insets. It prefers cards to discs, and details to none.
/// </summary>
internal sealed class RingPacker(RingLayout scene, RingInsets insets)
{
    private const int MaxCardNodes = 6;
    private const int MaxCardNodesInLesson = 7; // Beginners mistake the discs of nodes for their tokens.
    private const int MaxTiers = 3;
    private const double Gap = 5;
    private const double WidthStep = 40;
    private const int MaxWidthSteps = 5;
    private const double MinRadius = 56;
    private const double MinPitch = 25;
    private const double CenteringBonus = 10; // A centered ring is worth this much of its radius.
    private const double DetailWidth = 170;
    private const double WalkMargin = 27;
    private const double BandMargin = 12;
    private const double MinSideForWalkMargin = 514;

    private int Count => scene.Nodes.Length;

    public RingFrame Pack(Extent size)
    {
        var isWide = size.Width >= size.Height + DetailWidth;
        var frame = (isWide ? Widen(width => TryCards(size, width), hasCards: true) : null) ?? TryCards(size)
            ?? (scene.Network.IsConnected ? null : TryCards(size, isCompact: true))
            ?? (isWide ? Widen(width => TryDiscs(size, width), hasCards: false) : null)
            ?? (scene.Network.Sides.IsEmpty ? null : TryDiscs(size)) ?? TryCardsAmongDiscs(size);
        for (var height = size.Height; frame is null; height += NodeCard.Small.Height)
        {
            frame = TryDiscs(size with { Height = height });
        }

        return frame.IsDetailed && scene.ShowsOneClient ? ClientPlacer.MoveNearEntry(scene, frame) : frame;
    }

    /// <summary>Widens the cards beside the ring as far as their values need, unless the ring would shrink.</summary>
    private RingFrame? Widen(Func<double, RingFrame?> pack, bool hasCards)
    {
        if (pack(RingInsets.DetailWidth) is not { } regular)
        {
            return null;
        }

        var steps = (int)Math.Ceiling((insets.MeasureWidth(hasCards) - RingInsets.DetailWidth) / WidthStep);
        return Enumerable.Range(1, Math.Clamp(steps, 0, MaxWidthSteps)).Reverse()
            .Select(step => pack(RingInsets.DetailWidth + (step * WidthStep)))
            .FirstOrDefault(wide => wide?.Radius >= regular.Radius, regular);
    }

    private RingFrame? TryCards(Extent size, double? detailWidth = null, bool isCompact = false)
    {
        if (Count > (scene.Subject is null ? MaxCardNodes : MaxCardNodesInLesson)
            || PlaceRing(size, insets.Create(size, detailWidth, hasCards: true, isCompact)) is not { } frame)
        {
            return null;
        }

        var isDetailed = detailWidth is not null;
        return NodeCard.ListSizes(scene, isDetailed).Select(card => PlaceCards(frame, card))
            .Where(boxes => boxes.All(box => box.ReachFrom(frame.Center) <= GetInnerRadius(frame)
                && boxes.Count(box.Grow(Gap).Overlaps) == 1))
            .Select(boxes => frame with { Nodes = boxes, HasCards = true, IsDetailed = isDetailed })
            .FirstOrDefault();
    }

    private static double GetInnerRadius(RingFrame frame) => frame.Radius - RingFrame.BandWidth;

    /// <summary>Moves each card outward until one of its corners is near the band.</summary>
    private ImmutableArray<Bounds> PlaceCards(RingFrame frame, Extent card) =>
    [
        .. Enumerable.Range(0, Count).Select(index =>
        {
            var direction = default(Point).Orbit((double)index / Count, 1);
            var along = ((Math.Abs(direction.X) * card.Width) + (Math.Abs(direction.Y) * card.Height)) / 2;
            var (reach, corner) = (GetInnerRadius(frame) - 1, double.Hypot(card.Width, card.Height) / 2);
            var distance = Math.Sqrt(Math.Max(0, (along * along) + (reach * reach) - (corner * corner))) - along;
            return Bounds.Around(frame.Center.Orbit((double)index / Count, distance), card.Width, card.Height);
        }),
    ];

    /// <summary>Lists the replicas' cards in the middle of a crowded ring, where they cost the ring no room.</summary>
    private RingFrame? TryCardsAmongDiscs(Extent size)
    {
        var boxes = insets.Create(size, detailWidth: null, hasCards: false, isCompact: !scene.Network.Sides.IsEmpty)
            .ToLookup(inset => inset.IsListed);
        if (!scene.IsCrowded || boxes[true].ToArray() is not [var first, .. var rest]
            || TryDiscs(size, outside: [.. boxes[false]]) is not { } frame)
        {
            return null;
        }

        // The circle is widest in the middle, so only the middle rows hold two cards.
        RingInset[][] rows = rest.Length == 0 ? [[first]] : [[first], .. rest[..^1].Chunk(2), [rest[^1]]];
        var top = frame.Center.Y - ((rows.Sum(row => row.Max(card => card.Size.Height) + Gap) - Gap) / 2);
        List<RingInset> cards = [];
        foreach (var row in rows)
        {
            var (pitch, y) = (first.Size.Width + Gap, top);
            var left = frame.Center.X - (((row.Length * pitch) - Gap) / 2);
            cards.AddRange(row.Select((card, index) =>
                card with { Box = new Bounds(left + (index * pitch), y, card.Size.Width, card.Size.Height) }));
            top += row.Max(card => card.Size.Height) + Gap;
        }

        var room = frame.Nodes.Min(disc => disc.Center.DistanceTo(frame.Center) - (disc.Width / 2))
            - (scene.Network.Sides.IsEmpty ? Gap : (2 * SideStyle.MarkRadius) + Gap);
        return cards.TrueForAll(card => card.Box.ReachFrom(frame.Center) <= room)
            ? frame with { Insets = [.. frame.Insets, .. cards] }
            : null;
    }

    private RingFrame? TryDiscs(Extent size, double? detailWidth = null, RingInset[]? outside = null)
    {
        if (PlaceRing(size, outside ?? insets.Create(size, detailWidth, hasCards: false)) is not { } frame)
        {
            return null;
        }

        var nameWidth = scene.Nodes.Select(node => DrawingMarks.MeasureBadge(node.View.Id.Value)).DefaultIfEmpty()
            .Max();
        var discs = scene.DrawsNodesAsDots
            ? null
            : PlaceDiscs(frame, Math.Max(nameWidth, NodeDisc.Large), tiers: 1)
                ?? Enumerable.Range(1, MaxTiers).Select(tiers => PlaceDiscs(frame, NodeDisc.Small, tiers))
                    .FirstOrDefault(found => found is not null);
        if (discs is null && !scene.DrawsNodesAsDots && size.Height < 2 * size.Width)
        {
            return null;
        }

        var dots = Enumerable.Range(0, Count)
            .Select(index => Bounds.Around(frame.At((double)index / Count, -26), 8, 8));
        return frame with { Nodes = discs ?? [.. dots], IsDetailed = detailWidth is not null };
    }

    /// <summary>Alternates between concentric circles, so that the nodes stay in clockwise order.</summary>
    private ImmutableArray<Bounds>? PlaceDiscs(RingFrame frame, double diameter, int tiers)
    {
        var (pitch, perTier) = (Math.Max(MinPitch, diameter + 2), (Count + tiers - 1) / tiers);
        var outer = GetInnerRadius(frame) - (diameter * 0.7);
        var chord = 2 * (outer - ((tiers - 1) * pitch)) * Math.Sin(Math.PI / Math.Max(2, perTier));
        return chord < pitch ? null : [.. Enumerable.Range(0, Count).Select(index => Bounds.Around(
            frame.Center.Orbit((double)index / (perTier * tiers), outer - (index % tiers * pitch)), diameter,
            diameter))];
    }

    private static RingFrame? PlaceRing(Extent size, RingInset[] boxes)
    {
        var side = Math.Min(size.Width, size.Height);
        var margin = side >= MinSideForWalkMargin ? WalkMargin : BandMargin;
        var middle = new Point(size.Width / 2, size.Height / 2);
        var besideColumn = middle.X - (boxes.Select(inset => inset.Size.Width).DefaultIfEmpty().Max() / 2) - Gap;
        var candidates =
            from radius in Enumerable.InfiniteSequence((side / 2) - margin, -4).TakeWhile(radius => radius >= MinRadius)
            let edge = radius + BandMargin
            from center in new[] { middle, middle with { X = Math.Max(edge, besideColumn) }, middle with { X = edge },
                middle with { Y = edge }, new(edge, edge) }
            orderby radius + (center == middle ? CenteringBonus : 0) descending
            select PlaceInsets(new RingFrame(size, center, radius), boxes);
        return candidates.FirstOrDefault(frame => frame is not null);
    }

    /// <summary>Puts each inset against an edge or an earlier inset, as near to its corner as possible.</summary>
    private static RingFrame? PlaceInsets(RingFrame frame, RingInset[] insets)
    {
        var (size, space) = (frame.Size, new FreeSpace(frame.Size));
        var square = Bounds.Around(frame.Center, 2 * frame.Radius, 2 * frame.Radius);
        foreach (var inset in insets)
        {
            var ((width, height), corner, _) = inset;
            var (right, bottom) = (size.Width - width - Gap, size.Height - height - Gap);
            var candidates =
                from x in space.Occupied.SelectMany(box => new[] { box.Right + Gap, box.X - Gap - width })
                    .Union([Gap, right])
                from y in space.Occupied.SelectMany(box => new[] { box.Bottom + Gap, box.Y - Gap - height })
                    .Union([Gap, bottom])
                let box = new Bounds(x, y, width, height)
                where box.DistanceTo(frame.Center) >= frame.Radius + BandMargin
                    && !(inset.IsListed && box.Overlaps(square.Grow(BandMargin)))
                orderby (Math.Abs(x - (corner.X * right)) * 4) + Math.Abs(y - (corner.Y * bottom))
                select box;
            if (space.Take(candidates) is null)
            {
                return null;
            }
        }

        return frame with { Insets = [.. insets.Zip(space.Occupied, (inset, box) => inset with { Box = box })] };
    }
}
