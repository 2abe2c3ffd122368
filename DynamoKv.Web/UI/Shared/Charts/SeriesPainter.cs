using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Web.UI.Shared.Charts;

/// <summary>Paints a chart's series: dense lines with confidence bands, and sparse ones with error bars.</summary>
internal static class SeriesPainter
{
    public const double KeyWidth = 18;

    private const int MaxSparsePoints = 30;
    private const double MarkerRadius = 3.5;
    private const double CapWidth = 6;

    public static void Paint(Drawing drawing, ChartLayout chart, Bounds area)
    {
        var shading = drawing.Group("chart-shading"); // Under every line.
        foreach (var (index, line) in chart.Plot.Lines.Index())
        {
            var style = SeriesStyle.ClassOf(index, chart.Hues[index]);
            var series = drawing.Group("series " + style);
            var isDense = !line.IsMarksOnly && (line.IsDense || line.IsStepped || line.Points.Length > MaxSparsePoints);
            foreach (var run in SplitAtGaps(chart, index, area))
            {
                var outline = Trace(run.Select(sample => sample.At), line.IsStepped);
                if (line.IsFilled)
                {
                    var (start, end) = (run[0].At with { Y = area.Bottom }, run[^1].At with { Y = area.Bottom });
                    shading.Path($"{outline}L{end}L{start}Z", "series-area " + style);
                    shading.Path(outline, "series-edge " + style);
                }
                else if (run.Count > 1 && !line.IsMarksOnly)
                {
                    series.Path(outline, "series-line");
                }

                if (run.Count == 1 || !isDense)
                {
                    PaintMarkers(series, run, line.IsMarksOnly ? index : 0);
                }
                else if (run.Any(sample => sample.High != sample.Low))
                {
                    var edge = run.Select(sample => sample.High).Concat(run.Select(sample => sample.Low).Reverse());
                    shading.Path(Trace(edge, isStepped: false) + "Z", "series-band " + style);
                }
            }
        }
    }

    /// <summary>Paints the sample of a series that legends show, starting at a point.</summary>
    public static void PaintKey(Drawing drawing, Point start, int index, PlotLine? line, string? hue)
    {
        var key = drawing.Group("series-sample " + SeriesStyle.ClassOf(index, hue));
        if (line is { IsFilled: true })
        {
            key.Rect(new Bounds(start.X, start.Y - 5, KeyWidth, 10), "series-area", radius: 2);
        }
        else if (line is { IsMarksOnly: true })
        {
            key.Path(PlotStyle.Of(index).Marker(start.X + (KeyWidth / 2), start.Y, MarkerRadius + 1), "series-marker");
        }
        else
        {
            key.Line(start, start.Offset(KeyWidth, 0), "series-line");
        }
    }

    private static void PaintMarkers(Drawing series, List<PlacedSample> run, int shape)
    {
        foreach (var (_, low, high, isOpen) in run.Where(sample => sample.High != sample.Low))
        {
            series.Path($"M{low}L{high}{Cap(low)}{(isOpen ? Arrowhead(high) : Cap(high))}", "series-bar");
        }

        var markers = run.Select(sample => PlotStyle.Of(shape).Marker(sample.At.X, sample.At.Y, MarkerRadius));
        series.Path(string.Join(' ', markers), "series-marker");

        static string Arrowhead(Point tip) =>
            $"M{tip.Offset(-CapWidth / 2, CapWidth / 2)}L{tip}L{tip.Offset(CapWidth / 2, CapWidth / 2)}";

        static string Cap(Point end) => $"M{end.Offset(-CapWidth / 2, 0)}L{end.Offset(CapWidth / 2, 0)}";
    }

    private static string Trace(IEnumerable<Point> points, bool isStepped) => "M" + string.Join('L', isStepped
        ? points.Take(1).Concat(points.Zip(points.Skip(1))
            .SelectMany(step => new[] { step.First with { X = step.Second.X }, step.Second }))
        : points);

    // A line ends at a missing value, and at a value that an axis cannot show.
    private static IEnumerable<List<PlacedSample>> SplitAtGaps(ChartLayout chart, int index, Bounds area)
    {
        var line = chart.Plot.Lines[index];
        List<List<PlacedSample>> runs = [[]];
        var gap = 0;
        foreach (var (number, point) in line.Points.Index())
        {
            for (; gap < line.Unknown.Length && line.Unknown[gap] < point.X; gap++)
            {
                runs.Add([]);
            }

            if (!chart.Holds(point))
            {
                runs.Add([]);
                continue;
            }

            var (low, high) = number < line.Spreads.Length
                ? (line.Spreads[number].Low, line.Spreads[number].High)
                : (point.Y, point.Y);
            runs[^1].Add(new PlacedSample(Place(point.Y), Place(low), Place(high), double.IsPositiveInfinity(high)));

            Point Place(double y) => chart.Place(index, (point.X, double.IsNaN(y) ? point.Y : y), area);
        }

        return runs.Where(run => run.Count > 0);
    }

    private readonly record struct PlacedSample(Point At, Point Low, Point High, bool IsOpen);
}
