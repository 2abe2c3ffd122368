using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Shared.Charts;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Paints low charts on one time axis, each beside its latest value, and tints the outages.</summary>
internal static class TrafficPainter
{
    private const double NarrowWidth = 520;
    private const double HeadHeight = 20;
    private const double AxisHeight = 22;
    private const double RowGap = 17;

    private static readonly PictureFont NameFont = new(13, false, "");
    private static readonly PictureFont ValueFont = new(18, true, "traffic-value");
    private static readonly double[] AxisFactors = [1, 2, 5];

    public static Drawing Paint(Plot[] plots, PlotBand[] bands, Extent size)
    {
        var drawing = new Drawing();
        var charts = ChartLayout.Of(plots);
        var left = size.Width < NarrowWidth ? 136 : 164;
        var area = new Bounds(left, 0, size.Width - left - 6, size.Height - AxisHeight);
        PaintBands(drawing, bands, charts[0].X, area, new FreeSpace(size));
        var top = HeadHeight + (RowGap / 2);
        var pitch = (area.Height - top + RowGap) / charts.Length;
        foreach (var (index, chart) in charts.Index())
        {
            PaintRow(drawing, chart, area with { Y = top + (index * pitch), Height = pitch - RowGap });
        }

        var y = area.Bottom + 14;
        drawing.CenteredText(new Point(area.X, y), FormatAge(TrafficPlots.Window), PictureFont.Small, "ink-quiet");
        drawing.CenteredText(
            new Point(area.Center.X, y), FormatAge(TrafficPlots.Window / 2), PictureFont.Small, "ink-quiet");
        PaintTick(drawing, new Point(area.Right, y), DashboardText.Now);
        return drawing;
    }

    private static string FormatAge(TimeSpan age) => TextTemplate.Format(DashboardText.Ago, DurationText.Coarse(age));

    private static void PaintRow(Drawing drawing, ChartLayout chart, Bounds area)
    {
        var (plot, points) = (chart.Plot, chart.Plot.Lines[0].Points);
        var latest = points is [.., (0, var value)] ? ChartNumbers.FormatValue(value, plot.YUnit) : "–";
        var highest = ValueAxis.ListSteps(points.Select(point => point.Y).Append(1).Max(), AxisFactors).First();
        var row = drawing.Group("traffic-row", $"{plot.Title}: {latest}");
        row.Text(new Point(1, area.Center.Y - 11), plot.Title, NameFont, "ink-quiet");
        row.Text(new Point(1, area.Center.Y + 10), latest, ValueFont);
        row.Line(area.At(0, 0), area.At(area.Width, 0), "chart-rule");
        row.Line(area.At(0, area.Height), area.At(area.Width, area.Height), "chart-rule");
        PaintTick(row, area.At(-6, 0), ChartNumbers.FormatTick(highest, null));
        PaintTick(row, area.At(-6, area.Height - 2), "0");
        SeriesPainter.Paint(row, chart with { Y = new ValueAxis([0, highest], IsLogarithmic: false) }, area);
    }

    private static void PaintTick(Drawing drawing, Point end, string text) =>
        drawing.Text(end.Offset(-PictureFont.Small.Measure(text), 0), text, PictureFont.Small, "ink-quiet");

    private static void PaintBands(Drawing drawing, PlotBand[] bands, SharedAxis axis, Bounds area, FreeSpace space)
    {
        // The group is translucent as a whole, so that overlapping outages do not hide the lines.
        var tints = drawing.Group("chart-tint");
        foreach (var band in bands.OrderByDescending(band => band.Until))
        {
            var (from, until) = (area.Width * axis.ShareOf(band.From), area.Width * axis.ShareOf(band.Until));
            tints.Rect(area with { X = area.X + from, Width = Math.Max(2, until - from) }, "traffic-outage", radius: 0);
            var label = PictureFont.SmallBold.Fit(band.What, area.Width - 12);
            var width = PictureFont.SmallBold.Measure(label) + 12;
            if (space.Take(new Bounds(area.X + Math.Min(from, area.Width - width), 0, width, HeadHeight)) is { } box)
            {
                drawing.Text(box.At(6, HeadHeight / 2), label, PictureFont.SmallBold, "ink-bad");
            }
        }
    }
}
