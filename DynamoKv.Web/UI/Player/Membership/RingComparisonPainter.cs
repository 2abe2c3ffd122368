using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Draws the ring and, during a change, the next ring with thicker arcs where the owner changes.</summary>
internal sealed class RingComparisonPainter(MembershipModel model, Extent size)
{
    private const double MaxRadius = 150;
    private const double ThicknessPerRadius = 0.11;
    private const double ChangedThicknessPerRadius = 0.21;
    private const double ArrowSpacePerWidth = 0.11;
    private const int MaxSeparatedArcs = 200;
    private const double ArcGap = 0.003;
    private const int CornersPerTurn = 180;

    private static readonly PictureFont TitleFont = new(15, true, "text-large text-bold");

    private readonly Drawing _drawing = new();

    private double ArrowSpace => size.Width * ArrowSpacePerWidth;

    private double WidthPerRing => model.HasChange ? (size.Width - ArrowSpace) / 2 : size.Width;

    private double Radius => Math.Min(
        MaxRadius, (Math.Min(WidthPerRing, size.Height) - 8) / (2 + ChangedThicknessPerRadius));

    public Drawing Paint()
    {
        var now = new Point(WidthPerRing / 2, size.Height / 2);
        var unchanged = new RingComparison(model.Rings.Before, model.Rings.Before);
        PaintRing(_drawing.Group("ring-now"), now, unchanged, MembershipText.Now);
        if (model.HasChange)
        {
            var middle = new Point(size.Width / 2, now.Y);
            _drawing.Arrow(middle.Offset(-ArrowSpace / 3, 0), middle.Offset(ArrowSpace / 3, 0), "");
            var title = model.Plan is null ? MembershipText.AfterChange : MembershipText.AfterPlan;
            PaintRing(_drawing.Group("ring-after"), new Point(size.Width - now.X, now.Y), model.Rings, title);
        }

        return _drawing;
    }

    private void PaintRing(Drawing drawing, Point center, RingComparison rings, string title)
    {
        var gap = rings.Arcs.Count <= MaxSeparatedArcs ? ArcGap : 0;
        var shares = RingDisplayData.GetOrCreate(rings.After).OwnershipShares;
        foreach (var owned in rings.Arcs.GroupBy(arc => arc.NewOwner))
        {
            var label = TextTemplate.Format(
                MembershipText.Owns, owned.Key, MembershipSentences.FormatShare(shares[owned.Key]));
            var owner = drawing.Group(model.GetStyle(owned.Key).HueClass, label);
            foreach (var arcs in owned.GroupBy(arc => arc.IsChanged))
            {
                owner.Path(
                    string.Concat(arcs.Select(arc => BuildOutline(center, arc, gap))),
                    arcs.Key ? "solid ink-hue arc-changed" : "solid ink-hue arc-kept");
            }
        }

        var font = TitleFont.Measure(title) < 1.5 * Radius ? TitleFont : PictureFont.SmallBold;
        drawing.CenteredText(center.Offset(0, -9), title, font);
        var count = CountedNoun.Format(rings.After.Members.Length, "node");
        drawing.CenteredText(center.Offset(0, 12), count, PictureFont.Small, "ink-quiet");
    }

    // A thick stroke along an arc shorter than a pixel would be skewed by rounding, so each arc is a filled outline.
    private string BuildOutline(Point center, RingComparison.OwnedArc arc, double gap)
    {
        var span = Math.Max(arc.Share - gap, arc.Share / 2);
        var start = RingGeometry.ToTurns(arc.Range.Start) + ((arc.Share - span) / 2);
        var steps = (int)Math.Ceiling(span * CornersPerTurn);
        var turns = Enumerable.Range(0, steps + 1).Select(step => start + (span * step / steps)).ToArray();
        var thickness = Radius * (arc.IsChanged ? ChangedThicknessPerRadius : ThicknessPerRadius);
        var outer = turns.Select(turn => center.Orbit(turn, Radius + (thickness / 2)));
        var inner = turns.Select(turn => center.Orbit(turn, Radius - (thickness / 2)));
        return $"M{string.Join('L', outer.Concat(inner.Reverse()))}Z";
    }
}
