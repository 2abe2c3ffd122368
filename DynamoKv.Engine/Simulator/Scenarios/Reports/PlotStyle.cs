using static System.FormattableString;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>The color, dash pattern and marker that distinguish a series in a plot.</summary>
/// <param name="Colour">The color in standalone SVG files. Web pages use their own palette.</param>
/// <param name="Dash">The SVG dash array, or empty for a solid line.</param>
internal sealed record PlotStyle(int Index, string Colour, string Dash)
{
    private int MarkerIndex { get; init; } = Index;

    /// <summary>The base styles, each with a distinct color.</summary>
    public static ImmutableArray<PlotStyle> All { get; } =
        [new(0, "#0072b2", ""), new(1, "#d55e00", "6 3"), new(2, "#009e73", "2 3"), new(3, "#cc79a7", "8 3 2 3"), new(4, "#7f7f00", "1 2")];

    /// <summary>Returns a series' style. After five series, colors repeat with other dashes and markers.</summary>
    public static PlotStyle Of(int line)
    {
        var other = All[(line + (line / All.Length)) % All.Length];
        return All[line % All.Length] with { Dash = other.Dash, MarkerIndex = other.Index };
    }

    /// <summary>Returns the SVG path of the marker: a circle, square, triangle, diamond or cross.</summary>
    public string Marker(double x, double y, double radius) => MarkerIndex switch
    {
        0 => Invariant($"M{x - radius:0.##} {y:0.##}a{radius} {radius} 0 1 1 {2 * radius} 0a{radius} {radius} 0 1 1 {-2 * radius} 0Z"),
        1 => Invariant($"M{x - radius:0.##} {y - radius:0.##}h{2 * radius}v{2 * radius}h{-2 * radius}Z"),
        2 => Invariant($"M{x:0.##} {y - radius:0.##}l{radius} {2 * radius}h{-2 * radius}Z"),
        3 => Invariant($"M{x:0.##} {y - radius:0.##}l{radius} {radius}l{-radius} {radius}l{-radius} {-radius}Z"),
        _ => Invariant($"M{x - radius:0.##} {y - 1:0.##}h{2 * radius}v2h{-2 * radius}ZM{x - 1:0.##} {y - radius:0.##}h2v{2 * radius}h-2Z"),
    };
}
