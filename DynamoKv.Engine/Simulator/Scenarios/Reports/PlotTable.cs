using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>The table view of a plot, with one row per x value and one column per series.</summary>
internal sealed record PlotTable(ImmutableArray<string> Head, ImmutableArray<ImmutableArray<string>> Rows)
{
    private const int Decimals = 5;

    public static PlotTable Of(Plot plot)
    {
        ArgumentNullException.ThrowIfNull(plot);
        var xValues = plot.Lines.SelectMany(line => line.Points).Select(point => point.X).Distinct().Order();
        return new PlotTable([plot.XLabel, .. plot.Lines.Select(line => line.Name)], [.. xValues.Select(x => BuildRow(plot, x))]);
    }

    /// <summary>Returns the table as CSV (RFC 4180) with LF line endings.</summary>
    public string ToCsv() =>
        string.Concat(Rows.Prepend(Head).Select(row => Csv.Row("\n", row.AsSpan())));

    private static ImmutableArray<string> BuildRow(Plot plot, double x) =>
        [FormatXValue(plot, x), .. plot.Lines.Select(line => FormatYValues(line, x))];

    // Uses the tick label only for categories, because numeric tick labels are rounded.
    private static string FormatXValue(Plot plot, double x) =>
        plot.XPlaces.FirstOrDefault(place => place.At.Equals(x)).Text is { } name && !double.TryParse(name, NumberStyles.Number, CultureInfo.InvariantCulture, out _)
            ? name : FormatDecimal(x, Decimals);

    // A series can have several measurements at the same x value.
    private static string FormatYValues(PlotLine line, double x) =>
        string.Join(", ", Enumerable.Range(0, line.Points.Length).Where(index => line.Points[index].X.Equals(x))
            .Select(index => FormatDecimal(line.Points[index].Y, Decimals) + FormatInterval(line, index)));

    private static string FormatInterval(PlotLine line, int index) =>
        index < line.Spreads.Length ? $" ({line.Spreads[index].Format(end => FormatDecimal(end, Decimals))})" : "";
}
