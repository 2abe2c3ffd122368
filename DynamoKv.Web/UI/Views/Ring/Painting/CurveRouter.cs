namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Finds curves that lead from one box of a picture to another, around the other boxes.</summary>
internal sealed class CurveRouter(RingFrame frame)
{
    private const double Clearance = 7;

    private static readonly double[] Bends = [0, 50, -50, 110, -110, 180, -180, 260, -260, 360, -360];

    /// <summary>Where a curve bends, as a fraction of its way. A symmetric curve is preferred.</summary>
    private static readonly double[] BendPlaces = [0.5, 0.3, 0.7];

    /// <summary>The label of a value in flight, with the margin that motion.js keeps around it.</summary>
    private static readonly Extent Label = new(104, 31);

    private readonly Bounds[] _boxes = [.. frame.Boxes];

    /// <summary>Returns the straightest of the curves that cross the fewest insets, and then nodes.</summary>
    public Curve Route(Bounds tail, Bounds tip) => FindClearCurves(tail, tip).FirstOrDefault()
        ?? ListCurves(tail, tip)
            .MinBy(curve => (CountCoveringInsets(curve, tail, tip), FindBlockedPoints(curve, tail, tip).Count()))!;

    public IEnumerable<Curve> FindClearCurves(Bounds tail, Bounds tip) =>
        ListCurves(tail, tip).Where(curve => !BendsInsideCard(curve, tail, tip)
            && !FindBlockedPoints(curve, tail, tip).Any());

    /// <summary>Returns the straightest clear route with room for a value, or else a route without room.</summary>
    public MessageRoute RouteMessage(int sender, int receiver)
    {
        var (tail, tip, space) = (frame.Nodes[sender], frame.Nodes[receiver], new FreeSpace(frame.Size, _boxes));
        var roomy =
            from curve in FindClearCurves(tail, tip)
            from share in curve.Sample()
            where space.IsFree(Bounds.Around(curve.At(share), Label.Width, Label.Height))
            select new MessageRoute(sender, receiver, curve, share);
        var route = roomy.FirstOrDefault() ?? new MessageRoute(sender, receiver, Route(tail, tip), LabelAt: null);
        var side = frame.GetSideAround(tail);
        var beyondWall = route.Curve.Sample().Where(share => side.DistanceTo(route.Curve.At(share)) > 0);
        return side.Overlaps(tip) ? route : route with { WallAt = beyondWall.DefaultIfEmpty(1).Min() };
    }

    private IEnumerable<Curve> ListCurves(Bounds tail, Bounds tip)
    {
        var (start, end) = (tail.Center, tip.Center);

        // Halfway between the centers of a wide card and a narrow one can be inside the wide card.
        var (exit, entry) = frame.IsSpread ? (tail.EdgeToward(end), tip.EdgeToward(start)) : (start, end);
        return
            from place in BendPlaces
            from share in Bends.Select(offset => offset / start.DistanceTo(end))
            let bend = (place == 0.5 ? exit.Toward(entry, place) : start.Toward(end, place))
                .Offset((start.Y - end.Y) * share, (end.X - start.X) * share)
            select new Curve(tail.Grow(2).EdgeToward(bend), bend, tip.Grow(3).EdgeToward(bend));
    }

    private int CountCoveringInsets(Curve curve, Bounds tail, Bounds tip) => frame.Insets.Select(inset => inset.Box)
        .Count(box => box != tail && box != tip && curve.Sample().Any(share => box.DistanceTo(curve.At(share)) < 1));

    private bool BendsInsideCard(Curve curve, Bounds tail, Bounds tip) =>
        frame.IsSpread && Math.Min(tail.DistanceTo(curve.Bend), tip.DistanceTo(curve.Bend)) < Clearance;

    /// <summary>A curve between two boxes on the same side of a partition must stay on that side.</summary>
    private IEnumerable<Point> FindBlockedPoints(Curve curve, Bounds tail, Bounds tip)
    {
        var side = frame.GetSideAround(tail);
        var area = (side.Overlaps(tip) ? side : frame.Area).Grow(-2);
        var others = Array.FindAll(_boxes, box => box != tail && box != tip);
        return curve.Sample().Select(curve.At).Where(point => area.DistanceTo(point) > 0
            || Array.Exists(others, Bounds.Around(point, 2 * Clearance, 2 * Clearance).Overlaps));
    }
}
