// Computes the pixel layout of a plot: its frame, ticks, shaded bands and series.
namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>An axis tick, with its pixel position and label.</summary>
internal sealed record PlotTick(double At, string Text);

/// <summary>A shaded time range, laid out as a full-height rectangle.</summary>
internal sealed record PlotBox(string What, double X, double Width);

/// <summary>A data series laid out in pixel coordinates.</summary>
/// <param name="Outline">The SVG path data, with a new subpath after each gap.</param>
/// <param name="Bars">The vertical error bars.</param>
internal sealed record PlotTrace(
    PlotLine Line, PlotStyle Style, string Outline, ImmutableArray<(double X, double Y)> Marks, ImmutableArray<(double X, double Top, double Bottom)> Bars)
{
    /// <summary>The SVG path of the area under the line, or empty if the series is not filled.</summary>
    public string Area { get; init; } = "";

    /// <summary>The SVG path of a dense series' confidence band, or an empty string.</summary>
    internal string Ribbon { get; init; } = "";
}

/// <summary>The left, right (End), top and bottom (Base) edges of a plot area, in pixels.</summary>
internal sealed record PlotFrame(int Left, int End, int Top, int Base);

/// <summary>The pixel layout of a plot, shared by web pages and SVG files.</summary>
internal sealed record PlotScene
{
    public const int Width = 720;

    public const int Height = 320;

    /// <summary>The x-coordinate of the y-axis.</summary>
    public const int Left = 68;

    /// <summary>The x-coordinate of the right edge of the plot area.</summary>
    public const int End = Width - 20;

    public const int Top = 16;

    /// <summary>The y-coordinate of the x-axis.</summary>
    public const int Base = Height - 50;

    private const int MaxMarkers = 48;
    private const int CharacterWidth = 8; // An estimate, in pixels.
    // At least every fourth axis label is shown. The table view lists all labels.
    private const int MaxLabelStride = 4;
    private const double MaxStaggerOffset = 4; // Pixels between adjacent staggered series.

    private static readonly PlotFrame PageFrame = new(Left, End, Top, Base);

    public required ImmutableArray<PlotTick> XTicks { get; init; }

    public required ImmutableArray<PlotTick> YTicks { get; init; }

    public required ImmutableArray<PlotBox> Boxes { get; init; }

    public required ImmutableArray<PlotTrace> Traces { get; init; }

    /// <summary>Lays out a plot for a web page, shortening the x-axis labels to fit.</summary>
    public static PlotScene Of(Plot plot)
    {
        var scene = Of(plot, PageFrame);
        return plot.XPlaces.IsEmpty ? scene : scene with { XTicks = FitTickLabels(scene.XTicks) };
    }

    public static PlotScene Of(Plot plot, PlotFrame frame)
    {
        ArgumentNullException.ThrowIfNull(plot);
        ArgumentNullException.ThrowIfNull(frame);
        var points = plot.Lines.SelectMany(line => line.Points).ToArray();
        var heights = points.Select(point => point.Y).Concat(plot.Lines.SelectMany(line => line.Spreads).SelectMany(spread => new[] { spread.Low, spread.High }));
        var x = PlotScale.Of(plot.XRange is { } range ? [range.From, range.Until] : points.Select(point => point.X), frame.Left, frame.End, plot.IsXLogarithmic, fromZero: false);
        var y = PlotScale.Of(plot.YRange is { } yRange ? [yRange.From, yRange.Until] : heights, frame.Base, frame.Top, plot.IsYLogarithmic, fromZero: plot.YRange is null);
        var staggerOffset = plot.IsStaggered ? GetStaggerOffset(points.Select(point => x.At(point.X)), plot.Lines.Length) : 0;
        return new PlotScene
        {
            XTicks = [.. (plot.XPlaces.IsEmpty ? x.Ticks() : plot.XPlaces).Select(tick => new PlotTick(x.At(tick.Item1), tick.Item2))],
            YTicks = [.. y.Ticks().Select(tick => new PlotTick(y.At(tick.Value), tick.Text))],
            Boxes = [.. plot.Bands.Select(band => LayOutBand(band, x)).OfType<PlotBox>()],
            Traces = [.. plot.Lines.Select((line, index) => LayOutSeries(line, PlotStyle.Of(index), ShiftScale(x, (index - ((plot.Lines.Length - 1) / 2.0)) * staggerOffset), y))],
        };
    }

    public static string Number(double value) => NumberText.FormatDecimal(value, 2);

    private static PlotScale ShiftScale(PlotScale scale, double by) =>
        scale with { From = scale.From + by, To = scale.To + by };

    // Limit the total offset at each x value to half the distance to the next value.
    private static double GetStaggerOffset(IEnumerable<double> positions, int lines)
    {
        double[] known = [.. positions.Distinct().Order()];
        var nearest = known.Zip(known.Skip(1), (left, right) => right - left).DefaultIfEmpty(End).Min();
        return Math.Min(MaxStaggerOffset, nearest / 2 / lines);
    }

    // Prefers a few complete labels to many truncated labels.
    private static ImmutableArray<PlotTick> FitTickLabels(ImmutableArray<PlotTick> ticks)
    {
        var tickSpacing = ticks.Length < 2 ? End - Left : ticks.Zip(ticks.Skip(1), (left, right) => right.At - left.At).Min();
        var stride = Math.Clamp((int)Math.Ceiling(ticks.Max(tick => tick.Text.Length) * CharacterWidth / tickSpacing), 1, MaxLabelStride);
        var maxCharacters = Math.Max(3, (int)(stride * tickSpacing / CharacterWidth) - 1);
        return [.. ticks.Where((_, index) => index % stride == 0).Select(tick => tick.Text.Length <= maxCharacters ? tick : tick with { Text = tick.Text[..(maxCharacters - 1)] + "…" })];
    }

    private static PlotBox? LayOutBand(PlotBand band, PlotScale x)
    {
        var (from, until) = (x.At(Math.Max(band.From, x.Low)), x.At(Math.Min(band.Until, x.High)));
        return until > from ? new PlotBox(band.What, from, until - from)
            : band.From == band.Until && until == from ? new PlotBox(band.What, from - 1, 2)
            : null;
    }

    private static PlotTrace LayOutSeries(PlotLine line, PlotStyle style, PlotScale x, PlotScale y)
    {
        var segments = SplitIntoSegments(line, x, y);
        var positions = segments.SelectMany(segment => segment.Select(place => (Place: place, IsAlone: segment.Count == 1))).ToArray();

        // For a series that is mostly zero, such as failures, mark only the nonzero points.
        var nonzero = positions.Where(mark => mark.IsAlone || mark.Place.Y < y.From).ToArray();
        var marked = line.IsMarksOnly || nonzero.Length * 2 > positions.Length ? positions : nonzero;
        var stride = Math.Max(1, (marked.Length + MaxMarkers - 1) / MaxMarkers);
        var bars = line.Spreads.Zip(line.Points)
            .Where(pair => x.Holds(pair.Second.X) && (pair.First.IsOpen || y.Holds(pair.First.High)))
            .Select(pair => (x.At(pair.Second.X), Math.Max(y.At(pair.First.High), y.To), y.Holds(pair.First.Low)
                ? Math.Min(y.At(pair.First.Low), y.From)
                : y.From));
        if (line.IsDense)
        {
            return LayOutDenseSeries(line, style, segments, bars.ToLookup(bar => bar.Item1));
        }

        return new PlotTrace(
            line, style, string.Join(' ', segments.Select(segment => BuildSvgPath(segment, line.IsStepped))),
            [.. marked.Where((mark, index) => line.IsMarksOnly || mark.IsAlone || index % stride == 0).Select(mark => mark.Place)],
            [.. bars])
        {
            Area = !line.IsFilled ? "" : string.Join(' ', segments.Select(segment =>
                $"{BuildSvgPath(segment, line.IsStepped)} V{Base} H{Number(segment[0].X)}Z")),
        };
    }

    private static PlotTrace LayOutDenseSeries(
        PlotLine line, PlotStyle style, List<List<(double X, double Y)>> segments,
        ILookup<double, (double X, double Top, double Bottom)> bars)
    {
        var ribbons = segments.Select(segment => segment.SelectMany(point => bars[point.X]).ToList())
            .Where(edges => edges.Count > 1).Select(edges => BuildSvgPath(
                [.. edges.Select(bar => (bar.X, bar.Top)), .. edges.Select(bar => (bar.X, bar.Bottom)).Reverse()], isStepped: false));
        return new PlotTrace(
            line, style, string.Join(' ', segments.Select(segment => BuildSvgPath(segment, line.IsStepped))),
            [.. segments.Where(segment => segment.Count == 1).Select(segment => segment[0])], [])
        {
            Ribbon = string.Join(' ', ribbons),
        };
    }

    private static string BuildSvgPath(List<(double X, double Y)> positions, bool isStepped) => isStepped
        ? $"M{Number(positions[0].X)},{Number(positions[0].Y)}" + string.Concat(positions.Skip(1).Select(place => $" H{Number(place.X)} V{Number(place.Y)}"))
        : "M" + string.Join(' ', positions.Select(place => $"{Number(place.X)},{Number(place.Y)}"));

    // Splits a series at missing values and at values that an axis cannot show.
    private static List<List<(double X, double Y)>> SplitIntoSegments(PlotLine line, PlotScale x, PlotScale y)
    {
        var segments = new List<List<(double X, double Y)>>();
        var (isBroken, gap) = (true, 0);
        foreach (var point in line.Points)
        {
            for (; gap < line.Unknown.Length && line.Unknown[gap] < point.X; gap++)
            {
                isBroken = true;
            }

            if (!x.Holds(point.X) || !y.Holds(point.Y))
            {
                isBroken = true;
                continue;
            }

            if (isBroken)
            {
                segments.Add([]);
            }

            segments[^1].Add((x.At(point.X), y.At(point.Y)));
            isBroken = false;
        }

        return segments;
    }
}
