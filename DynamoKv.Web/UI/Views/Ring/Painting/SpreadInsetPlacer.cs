namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Places an inset among spread cards: near its node, on that node's side, and away from messages.</summary>
internal sealed class SpreadInsetPlacer(RingLayout scene, RingFrame frame)
{
    private const double Margin = 6;
    private const double GridPitch = 20;
    private const double DistinctPitch = 2 * GridPitch;
    private const double MinArrowLength = 22;
    private const double BestArrowLength = 70;

    /// <summary>An inset moves this much farther from its node to stay out of the way of one arrow.</summary>
    private const double ObstructionCost = 250;

    private const double OtherSideCost = 2 * ObstructionCost;
    private const double OtherHalfCost = 4 * ObstructionCost;

    /// <summary>Lists frames with the inset in distinct places, best first. Empty if it has no room.</summary>
    public IEnumerable<RingFrame> Add(RingInset inset)
    {
        var (home, router) = (FindCard(inset.Near), new CurveRouter(frame));
        var space = new FreeSpace(frame.Size, frame.Boxes.Select(box => box.Grow(Margin)));
        var ways = ListWays().Select(way => way.Sample().Select(way.At).ToArray()).ToArray();
        double GetCost(Bounds box) => MeasureDetour(box, home)
            + (inset.IsLeft is { } isLeft && isLeft != (box.Center.X < frame.Center.X) ? OtherHalfCost : 0)
            + (ObstructionCost * ways.Count(way => Crosses(way, box.Grow(2 * Margin))));
        var sides = FindCard(inset.Owner) is { } owner ? [frame.GetSideAround(owner)] : frame.Sides;
        var places = sides.SelectMany(side => ListPlaces(side.Grow(-Margin), inset.Size, home))
            .Where(space.IsFree);
        places = inset.PointsAt is not null && home is { } entry
            ? places.Where(box => frame.GetSideAround(entry).Overlaps(box) && !entry.Grow(MinArrowLength).Overlaps(box))
                .OrderBy(GetCost).Where(box => router.FindClearCurves(box, entry).Any())
            : places.OrderBy(GetCost);
        return places.DistinctBy(box => ((int)(box.X / DistinctPitch), (int)(box.Y / DistinctPitch)))
            .Select(box => frame with { Insets = frame.Insets.Add(inset with { Box = box }) });
    }

    /// <summary>Lists the ends of the arrows from the clients to their nodes.</summary>
    public IEnumerable<(Bounds Tail, Bounds Tip)> ListClientArrows() =>
        from inset in frame.Insets
        let card = FindCard(inset.PointsAt)
        where card is not null
        select (inset.Box, card.GetValueOrDefault());

    private static bool Crosses(Point[] way, Bounds box) =>
        Array.Exists(way, point => point.X > box.X && point.X < box.Right && point.Y > box.Y && point.Y < box.Bottom);

    private static IEnumerable<Bounds> ListPlaces(Bounds area, Extent size, Bounds? home) =>
        from y in ListOffsets(area.Height - size.Height)
        from x in ListOffsets(area.Width - size.Width).Concat(ListOffsetsBeside(home, area, size))
        select new Bounds(area.X + x, area.Y + y, size.Width, size.Height);

    /// <summary>On a phone, the gap between two columns of cards is too tight for the grid to find.</summary>
    private static IEnumerable<double> ListOffsetsBeside(Bounds? home, Bounds area, Extent size) => home is { } card
        ? new[] { card.X - MinArrowLength - 1 - size.Width, card.Right + MinArrowLength + 1 }
            .Select(x => x - area.X).Where(offset => offset >= 0 && offset <= area.Width - size.Width)
        : [];

    private static IEnumerable<double> ListOffsets(double room) =>
        room < 0 ? [] : Enumerable.Sequence(0, room, GridPitch).Append(room);

    /// <summary>An inset without a node belongs at the top of the wall, or else in the top left corner.</summary>
    private double MeasureDetour(Bounds box, Bounds? home)
    {
        if (home is not { } card)
        {
            return box.DistanceTo(frame.Sides[^1].At(0, 0));
        }

        var length = box.EdgeToward(card.Center).DistanceTo(card.EdgeToward(box.Center));
        var misalignment = Math.Min(Math.Abs(box.Center.X - card.Center.X), Math.Abs(box.Center.Y - card.Center.Y));
        return Math.Abs(length - BestArrowLength) + misalignment
            + (frame.GetSideAround(card).Overlaps(box) ? 0 : OtherSideCost);
    }

    private IEnumerable<Curve> ListWays()
    {
        var router = new CurveRouter(frame);
        var pairs = frame.Nodes.SelectMany((tail, index) => frame.Nodes.Take(index).Select(tip => (tail, tip)));
        foreach (var (tail, tip) in ListClientArrows().Concat(pairs))
        {
            yield return router.Route(tail, tip);
        }
    }

    private Bounds? FindCard(NodeId? node) => scene.Nodes.Zip(frame.Nodes)
        .Where(pair => pair.First.View.Id == node).Select(pair => (Bounds?)pair.Second).FirstOrDefault();
}
