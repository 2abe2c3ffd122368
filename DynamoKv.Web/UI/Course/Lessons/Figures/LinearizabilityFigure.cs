namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Two timelines that show which values a linearizable store may return to a get.</summary>
internal static class LinearizabilityFigure
{
    private const double BarHeight = 26;
    private const string OldValue = "milk";
    private const string NewValue = "eggs";

    public static IdeaFigure Figure { get; } = IdeaFigure.Still(canvas =>
    {
        PaintTimeline(canvas, top: 0, overlaps: false);
        PaintTimeline(canvas, top: 114, overlaps: true);
        canvas.Result = FigureText.LinearizabilityResult;
    });

    private static void PaintTimeline(FigureCanvas canvas, double top, bool overlaps)
    {
        var drawing = canvas.Drawing.Shift(new(0, top));
        var (title, verdict, ink) = overlaps
            ? (FigureText.GetOverlapsPut, FigureText.EitherAllowed, "ink-good")
            : (FigureText.GetFollowsPut, FigureText.NotAllowed, "ink-bad");
        var put = new Bounds(4, 22, overlaps ? 156 : 92, BarHeight);
        var get = overlaps ? new Bounds(30, 54, 184, BarHeight) : new Bounds(112, 54, 124, BarHeight);

        drawing.Text(new(4, 9), title, PictureFont.Bold);
        drawing.Line(new(put.Right, 19), new(put.Right, 88), "stroke is-dashed ink-quiet");
        drawing.Text(new(put.Right + 6, put.Center.Y), FigureText.PutAcknowledged, PictureFont.Small, "ink-quiet");
        PaintRequest(drawing, put, FigureText.PutVerb, NewValue, "ink-quiet");
        var end = PaintRequest(drawing, get, FigureText.GetVerb, OldValue, overlaps ? "ink-quiet" : ink);
        if (overlaps)
        {
            end = drawing.Text(new(end + 4, get.Center.Y), FigureText.Or, PictureFont.SmallBold);
            drawing.Value(new(end + 4, get.Center.Y), NewValue, FigureCanvas.Width);
        }

        drawing.Text(new(get.Right + 6, get.Center.Y), verdict, PictureFont.SmallBold, ink);
        drawing.Arrow(new(4, 88), new(336, 88), "ink-quiet");
        drawing.CenteredText(new(322, 100), FigureText.Time, PictureFont.Small, "ink-quiet");
        canvas.Rows.Add((title, overlaps ? FigureText.OverlappingGetRow : FigureText.LaterGetRow));
    }

    /// <summary>Draws a request from its start to its response, and returns the right edge of its value.</summary>
    private static double PaintRequest(Drawing drawing, Bounds bar, string verb, string value, string ink)
    {
        drawing.Rect(bar, "hollow " + ink, 6);
        var end = drawing.Text(new(bar.X + 7, bar.Center.Y), verb, PictureFont.SmallBold);
        return drawing.Value(new(end + 4, bar.Center.Y), value, FigureCanvas.Width, value == OldValue ? "is-old" : "");
    }
}
