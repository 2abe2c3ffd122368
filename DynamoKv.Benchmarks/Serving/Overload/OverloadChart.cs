using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>
/// Draws successful against offered load, in the style of <see cref="Plot"/>. A plot derives each line's dashes from
/// its index, so it cannot show two builds in one color. The white background keeps it readable on a dark page.
/// </summary>
internal static class OverloadChart
{
    private const int Width = 480;
    private const int Height = 356;
    private const int Left = 62;
    private const int Right = 456;
    private const int Top = 84;
    private const int Bottom = 304;
    private const int LegendColumns = 4;
    private const string Ink = "#222222";
    private const string Dashes = " stroke-dasharray=\"5 4\"";

    /// <summary>Draws the curves with the fewest cores. The curves of the other build are dashed.</summary>
    public static string Render(
        IReadOnlyList<OverloadCurve> curves, IReadOnlyList<OverloadCurve> otherCurves, int nodeCount)
    {
        var cores = curves.Min(curve => curve.Cores);
        var title = $"Successful against offered load ({nodeCount} nodes on {OverloadCurve.DescribeCores(cores)})";
        var svg = new List<string>
        {
            $"<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{Width}\" height=\"{Height}\" "
            + $"viewBox=\"0 0 {Width} {Height}\" role=\"img\" font-family=\"Helvetica, Arial, sans-serif\" "
            + $"font-size=\"13\" fill=\"{Ink}\">",
            $"<title>{title}</title>",
            $"<rect width=\"{Width}\" height=\"{Height}\" fill=\"#ffffff\"/>",
            Text(10, 20, title, "font-weight=\"bold\""),
        };
        svg.AddRange(DrawAxes());
        var shown = curves.Where(curve => curve.Cores == cores).ToList();
        foreach (var (index, curve) in shown.Index())
        {
            var style = PlotStyle.Of(index);
            svg.Add(DrawLegendEntry(index, curve.Workload, style, ""));
            svg.AddRange(otherCurves.Where(other => (other.Workload, other.Cores) == (curve.Workload, cores))
                .Select(other => DrawCurve(other, style, Dashes)));
            svg.Add(DrawCurve(curve, style, ""));
        }

        if (otherCurves.Count > 0)
        {
            svg.Add(DrawLegendEntry(shown.Count, "other build", null, Dashes));
        }

        return string.Join('\n', svg) + "\n</svg>\n";
    }

    private static IEnumerable<string> DrawAxes()
    {
        for (var percent = 0; percent <= 100; percent += 20)
        {
            var y = GetY(percent / 100.0);
            yield return Line($"M{Left},{y} H{Right}", "#dddddd");
            yield return Text(Left - 7, y + 4.5, $"{percent}%", "text-anchor=\"end\"");
        }

        foreach (var multiple in OverloadCurve.Multiples)
        {
            yield return Line($"M{GetX(multiple)},{Bottom} v4", Ink);
            yield return Text(GetX(multiple), Bottom + 18, $"{multiple}×", "text-anchor=\"middle\"");
        }

        const int middle = (Top + Bottom) / 2;
        yield return Line($"M{Left},{Top} V{Bottom} H{Right}", Ink);
        yield return Text(
            (Left + Right) / 2, Bottom + 40, "Offered load (1× saturates the cluster)", "text-anchor=\"middle\"");
        yield return Text(
            16, middle, "Successful rate, share of peak",
            $"text-anchor=\"middle\" transform=\"rotate(-90 16 {middle})\"");
    }

    private static string DrawCurve(OverloadCurve curve, PlotStyle style, string dashes)
    {
        var points = curve.Points.Select(one => (X: GetX(one.Multiple), Y: GetY(curve.GetShareOfPeak(one)))).ToList();
        var path = "M" + string.Join(' ', points.Select(point => $"{point.X},{point.Y}"));
        return Line(path, style.Colour, $" stroke-width=\"1.6\"{dashes}")
            + string.Concat(points.Select(point => Marker(style, point.X, point.Y)));
    }

    private static string DrawLegendEntry(int index, string name, PlotStyle? style, string dashes)
    {
        var (x, y) = (10 + (index % LegendColumns * 115), 43 + (index / LegendColumns * 18));
        return Line($"M{x},{y - 4.5} h24", style?.Colour ?? Ink, $" stroke-width=\"1.6\"{dashes}")
            + (style is null ? "" : Marker(style, x + 12, y - 4.5)) + Text(x + 30, y, name, "text-anchor=\"start\"");
    }

    // The x-axis is logarithmic.
    private static double GetX(int multiple) =>
        Math.Round(Left + 16 + ((Right - Left - 32) * Math.Log(multiple, OverloadCurve.Multiples[^1])));

    private static double GetY(double share) => Math.Round(Bottom - (share * (Bottom - Top)));

    private static string Marker(PlotStyle style, double x, double y) =>
        $"<path fill=\"{style.Colour}\" d=\"{style.Marker(x, y, 3.5)}\"/>";

    private static string Line(string path, string color, string attributes = "") =>
        $"<path d=\"{path}\" stroke=\"{color}\" fill=\"none\"{attributes}/>";

    private static string Text(double x, double y, string text, string attributes) =>
        $"<text x=\"{x}\" y=\"{y}\" {attributes}>{text}</text>";
}
