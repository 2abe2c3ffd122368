// Defines a plot's series, axes and shaded bands, independent of the renderer.
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>A named data series in a plot, with points in ascending x order.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlotLine(string Name, ImmutableArray<(double X, double Y)> Points)
{
    /// <summary>The x values that have no data, in ascending order. The line is drawn with gaps there.</summary>
    public ImmutableArray<double> Unknown { get; init; } = [];

    public bool IsMarksOnly { get; init; }

    /// <summary>True to draw a step line that holds each value until the next point.</summary>
    public bool IsStepped { get; init; }

    /// <summary>True to draw a shaded area on web pages, so that overlapping lines stay visible.</summary>
    public bool IsFilled { get; init; }

    /// <summary>The confidence interval of each point, or empty if the series has no intervals.</summary>
    public ImmutableArray<Interval> Spreads { get; init; } = [];

    /// <summary>True to draw the intervals as a band, and to mark only the points that have no neighbor.</summary>
    internal bool IsDense { get; init; }

    /// <summary>Creates a series from values in ascending x order, leaving a gap wherever y is null.</summary>
    public static PlotLine Of(string name, IReadOnlyList<(double X, double? Y)> values) =>
        new(name, [.. values.Where(value => value.Y is not null).Select(value => (value.X, value.Y!.Value))])
        {
            Unknown = [.. values.Where(value => value.Y is null).Select(value => value.X)],
        };

    internal string Description(string unit)
    {
        if (Points.IsEmpty)
        {
            return $"{Name}: no data.";
        }

        var (low, high) = (PlotScale.Label(Points.Min(point => point.Y)), PlotScale.Label(Points.Max(point => point.Y)));
        var count = Points.Length == 1 ? "1 data point" : $"{Points.Length} data points";
        var missing = Unknown.IsEmpty ? "" : $" ({Unknown.Length} missing)";
        return $"{Name}: {count}{missing}; {unit} ranges from {low} to {high}.";
    }
}

/// <summary>A labeled time range that is shaded in a plot.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlotBand(string What, double From, double Until);

/// <summary>A line chart with optional shaded time ranges.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Plot
{
    /// <summary>The plot's file name, such as "stale_reads", or null to use the plot's number.</summary>
    public string? Name { get; init; }

    public required string Title { get; init; }

    public required string XLabel { get; init; }

    public required string YLabel { get; init; }

    public required ImmutableArray<PlotLine> Lines { get; init; }

    /// <summary>An optional one-sentence summary of the data.</summary>
    public string? Note { get; init; }

    public ImmutableArray<PlotBand> Bands { get; init; } = [];

    /// <summary>The range of the x-axis, or null to fit the data.</summary>
    public (double From, double Until)? XRange { get; init; }

    /// <summary>The range of the y-axis, or null to fit the data and include 0.</summary>
    public (double From, double Until)? YRange { get; init; }

    /// <summary>Custom x-axis ticks in ascending order. If empty, round numbers are used.</summary>
    public ImmutableArray<(double At, string Text)> XPlaces { get; init; } = [];

    /// <summary>True if the x-axis is logarithmic, in which case non-positive values are omitted.</summary>
    public bool IsXLogarithmic { get; init; }

    public bool IsYLogarithmic { get; init; }

    /// <summary>True to offset the series horizontally so that their error bars do not overlap.</summary>
    public bool IsStaggered { get; init; }

    /// <summary>The unit that web pages put on the x-axis ticks, such as "s". Null to show the label instead.</summary>
    internal string? XUnit { get; init; }

    /// <summary>The unit that web pages put on the y-axis ticks, such as "%" or "ms". Null if there is none.</summary>
    internal string? YUnit { get; init; }

    /// <summary>The moments that web pages label, such as a change of settings. They are not faults.</summary>
    internal ImmutableArray<(double At, string Text)> Markers { get; init; } = [];

    public string ToSvg() => PlotSvgRenderer.Render(this);

    public string Description() => string.Join(' ', Lines.Select(line => line.Description(YLabel)));
}
