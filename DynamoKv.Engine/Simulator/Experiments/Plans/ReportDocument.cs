// The machine-readable form of an experiment report.
namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>A measured result compared with its published and independently computed reference values.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportRow(string What, string Published, string Independent, string Measured, string Interval, long N, string Agrees, string Reason);

/// <summary>One metric for a sweep cell, with its combined value and its value for each seed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportFigure(string Name, double? Value, string Text, IReadOnlyDictionary<string, double> Seeds)
{
    /// <summary>The lower bound of the 95% confidence interval, or null if the metric has no interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper bound of the 95% confidence interval, or null if the metric has no interval.</summary>
    public double? High { get; init; }
}

/// <summary>One cell of a sweep: a combination of parameter values and the results of its runs.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportCell(string Title, IReadOnlyDictionary<string, string> Values, int Runs, int AsExpected, IReadOnlyList<ReportFigure> Figures);

/// <summary>One data series of a plot, as [x, y] points ordered from left to right.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportLine(string Name, IReadOnlyList<double[]> Points);

/// <summary>The title, axis labels and data series of a plot.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportPlot(string Title, string XLabel, string YLabel, IReadOnlyList<ReportLine> Lines)
{
    /// <summary>The category labels for x = 1, 2 and so on. Empty if the x-axis is numeric.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];
}

/// <summary>An experiment report in machine-readable form, as saved to a file or returned by the API.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReportDocument(
    string Name, string Title, string Claim, string Source, string Seeds, int Done, int Parts, string Agrees,
    IReadOnlyList<ReportRow> Rows, IReadOnlyList<ReportCell> Cells, IReadOnlyList<ReportPlot> Plots)
{
    public static ReportDocument Of(IExperiment experiment, ExperimentReport report)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(report);
        return new ReportDocument(
            experiment.Name, experiment.Title, experiment.Claim, experiment.Source, report.Seeds, report.Done, report.Parts, ReportText.Word(report.Agrees),
            [.. report.Rows.Select(row => new ReportRow(row.What, row.Published, row.Independent, row.Measured, row.Interval, row.Trials, ReportText.Word(row.Agrees), row.Reason))],
            [.. report.Cells.Select(cell => new ReportCell(
                cell.Title, cell.Values.ToImmutableSortedDictionary(one => one.Path, one => one.Value, StringComparer.Ordinal), cell.Runs, cell.AsExpected, [.. cell.Figures.Select(Of)]))],
            [.. report.Plots.Select(plot => new ReportPlot(
                plot.Title, plot.XLabel, plot.YLabel, [.. plot.Lines.Select(line => new ReportLine(line.Name, [.. line.Points.Select(point => new[] { point.X, point.Y })]))])
            {
                Names = plot.XPlaces.Any(place => !double.TryParse(place.Text, NumberStyles.Number, CultureInfo.InvariantCulture, out _)) ? [.. plot.XPlaces.Select(place => place.Text)] : [],
            })]);
    }

    private static ReportFigure Of(CellMetric metric) => new(
        metric.Name, metric.Value, metric.Text,
        metric.PerSeed.ToImmutableSortedDictionary(one => one.Seed.ToString(System.Globalization.CultureInfo.InvariantCulture), one => one.Value, StringComparer.Ordinal))
    {
        Low = metric.Interval?.Low,
        High = metric.Interval is { IsOpen: false } closed ? closed.High : null,
    };
}
