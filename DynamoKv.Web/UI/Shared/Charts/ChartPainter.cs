namespace DynamoKv.Web.UI.Shared.Charts;

/// <summary>Paints a chart's faults, rules, ticks and series. The style sheets use the same margins.</summary>
internal static class ChartPainter
{
    public const double Left = 48;
    public const double Right = 16;
    public const double Margin = 8;

    private const int MaxMarkerRows = 3;

    /// <summary>Returns the additional height of a chart that shows the x-axis.</summary>
    public static double MeasureAxis(SharedAxis axis) => PictureFont.LineHeight * (axis.Label is null ? 1 : 2);

    public static Drawing Paint(ChartLayout chart, Extent size, bool showsAxis)
    {
        var drawing = new Drawing();
        var height = size.Height - (2 * Margin) - (showsAxis ? MeasureAxis(chart.X) : 0);
        var area = new Bounds(Left, Margin, size.Width - Left - Right, height);
        foreach (var (from, until) in chart.X.Tints)
        {
            var box = area with { X = area.X + (from * area.Width), Width = Math.Max(1, (until - from) * area.Width) };
            drawing.Rect(box, until > from ? "chart-tint" : "chart-tint is-instant", radius: 0);
        }

        PaintRules(drawing, chart, area);
        if (showsAxis)
        {
            PaintAxis(drawing, chart.X, area, size.Width);
        }

        SeriesPainter.Paint(drawing, chart, area);
        PaintMarkers(drawing, chart, area);
        if (chart.IsEmpty)
        {
            var center = area.At(area.Width / 2, area.Height / (chart.Y.Ticks.Length == 3 ? 4 : 2));
            drawing.CenteredText(center, ChartText.TooFewSamples, PictureFont.Small, "ink-quiet");
        }

        return drawing;
    }

    private static void PaintRules(Drawing drawing, ChartLayout chart, Bounds area)
    {
        var unit = chart.TickUnit;
        foreach (var tick in chart.Y.Ticks)
        {
            var y = Math.Floor(area.Bottom - (chart.Y.ShareOf(tick) * area.Height)) + 0.5;
            drawing.Line(new Point(area.X, y), new Point(area.Right, y), "chart-rule");
            if (!chart.IsEmpty)
            {
                var text = PictureFont.Small.Fit(ChartNumbers.FormatTick(tick, unit), Left - 1);
                var x = Math.Max(0, Left - 6 - PictureFont.Small.Measure(text));
                drawing.Text(new Point(x, y), text, PictureFont.Small, "ink-quiet");
            }
        }
    }

    /// <summary>Draws a line at each marked moment. A label with no room at its line becomes a tooltip.</summary>
    private static void PaintMarkers(Drawing drawing, ChartLayout chart, Bounds area)
    {
        var space = new FreeSpace(new Extent(area.Right + Right, area.Bottom));
        var placed = new Stack<(double X, string Text, Bounds? Label)>();
        foreach (var (at, text) in chart.Plot.Markers.Where(marker => chart.X.Holds(marker.At)))
        {
            var (x, width) = (area.X + (chart.X.ShareOf(at) * area.Width), PictureFont.SmallBold.Measure(text));

            // The label goes after its line, before it, or across it if the chart is too narrow for either.
            double[] starts = [x + 6, x - 6 - width, Math.Max(area.X, Math.Min(x, area.Right + Right - width - 1))];
            var places =
                from start in starts
                where start >= area.X
                from row in Enumerable.Range(0, MaxMarkerRows)
                select new Bounds(start, area.Y + 2 + (row * PictureFont.LineHeight), width, PictureFont.LineHeight);
            placed.Push((x, text, space.Take(places)));
        }

        // A label can extend over later lines, so those are painted first.
        foreach (var (x, text, label) in placed)
        {
            var marker = drawing.Group("chart-marker", text);
            marker.Line(new Point(x, area.Y), new Point(x, area.Bottom), "stroke is-dashed");
            if (label is { } box)
            {
                marker.CenteredText(box.Center, text, PictureFont.SmallBold, "text-halo");
            }
        }
    }

    private static void PaintAxis(Drawing drawing, SharedAxis axis, Bounds area, double width)
    {
        var y = area.Bottom + 15;
        foreach (var (x, text) in axis.PlaceLabels(area, width))
        {
            drawing.CenteredText(new Point(x, y), text, PictureFont.Small, "chart-x ink-quiet");
        }

        var label = PictureFont.Small.Fit(axis.Label ?? "", area.Width + (2 * Right));
        drawing.CenteredText(
            new Point(area.Center.X, y + PictureFont.LineHeight), label, PictureFont.Small, "ink-quiet");
    }
}
