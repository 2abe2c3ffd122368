using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Exports sweep results as CSV (RFC 4180, with LF line endings). Each swept parameter and metric has a column whose
/// name includes the unit. An empty field means no data.
/// </summary>
internal static class SweepTables
{
    public static string Runs(string scenario, ImmutableArray<SweepCellReport> cells)
    {
        var (swept, metrics) = (SweptColumns.Of([.. cells.Select(cell => cell.Values)]), GetMetricColumns(cells));
        var verdictColumns = GetVerdictColumns(cells);
        var text = new StringBuilder(Csv.Row("\n", [
            "scenario", .. swept.Names, "seed", .. metrics.Select(metric => metric.Column), .. verdictColumns]));
        foreach (var cell in cells)
        {
            var verdicts = cell.Verdicts.ToLookup(one => one.Seed);
            var values = metrics.Select(metric => cell.Find(metric.Name)?.PerSeed.ToDictionary(one => one.Seed, one => one.Value)).ToArray();
            foreach (var seed in cell.Figures.SelectMany(metric => metric.PerSeed)
                .Select(one => one.Seed).Distinct().Order())
            {
                text.Append(Csv.Row("\n", [
                    scenario, .. swept.TextsOf(cell.Values), seed.ToString(CultureInfo.InvariantCulture),
                    .. values.Select(metric =>
                        metric is not null && metric.TryGetValue(seed, out var value) ? FormatNumber(value) : ""),
                    .. ListAssertions(verdicts[seed]).Take(verdictColumns.Length)]));
            }
        }

        return text.ToString();
    }

    /// <summary>Returns a CSV table with one row per cell, including 95% confidence intervals.</summary>
    public static string Means(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        ArgumentNullException.ThrowIfNull(sweeps);
        var (parameters, cells) = ListCells(sweeps);
        ImmutableArray<SweepCellReport> reports = [.. cells.Select(one => one.Cell)];
        var (metrics, verdictColumns) = (GetMetricColumns(reports), GetVerdictColumns(reports));
        var text = new StringBuilder(Csv.Row("\n", [
            "scenario", .. parameters, "runs", "as_expected",
            .. metrics.SelectMany(metric => GetColumnsWithInterval(metric.Column)), .. verdictColumns]));
        foreach (var (fields, cell) in cells)
        {
            text.Append(Csv.Row("\n", [
                .. fields, FormatNumber(cell.Runs), FormatNumber(cell.AsExpected),
                .. metrics.Select(metric => cell.Find(metric.Name)).SelectMany(FormatMetricFields),
                .. ListAssertions(cell.Verdicts).Take(verdictColumns.Length)]));
        }

        return text.ToString();
    }

    /// <summary>Returns the columns of all swept parameters, and each cell's scenario and parameter values.</summary>
    internal static (string[] Parameters, (string[] Fields, SweepCellReport Cell)[] Cells) ListCells(
        IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        var swept = sweeps.Select(sweep => SweptColumns.Of([.. sweep.Cells.Select(cell => cell.Values)])).ToArray();
        string[] parameters = [.. swept.SelectMany(columns => columns.Names).Distinct()];
        return (parameters, [.. sweeps.Zip(swept, (sweep, columns) => sweep.Cells.Select(cell =>
        {
            var texts = columns.TextsOf(cell.Values);
            var values = parameters.Select(name => columns.Names.IndexOf(name) is >= 0 and var column ? texts[column] : "");
            return ((string[])[sweep.Scenario, .. values], cell);
        })).SelectMany(rows => rows)]);
    }

    internal static string[] GetColumnsWithInterval(string column) => [column, $"{column}_low", $"{column}_high"];

    /// <summary>Returns the names of the columns that list assertions, or none if there are no assertions.</summary>
    internal static string[] GetVerdictColumns(ImmutableArray<SweepCellReport> cells) =>
        cells.All(cell => cell.Verdicts.IsEmpty) ? [] : ["failed_assertions", "unexpected_assertions"];

    /// <summary>Returns the fields for <see cref="GetVerdictColumns"/>, with IDs separated by semicolons.</summary>
    internal static string[] ListAssertions(IEnumerable<CellVerdict> verdicts)
    {
        var byId = verdicts.ToLookup(verdict => verdict.Id);
        return [List(verdict => verdict is { HasFailed: true, IsMeasurement: false }), List(verdict => verdict.IsUnexpected)];

        string List(Func<CellVerdict, bool> matches) =>
            string.Join("; ", byId.Where(runs => runs.Any(matches)).Select(runs => runs.Key));
    }

    /// <summary>Returns the metrics of the cells in column order, with the metrics of assertions last.</summary>
    internal static (string Name, string Column)[] GetMetricColumns(ImmutableArray<SweepCellReport> cells) =>
    [
        .. cells.SelectMany(cell => cell.Figures).DistinctBy(metric => metric.Name)
            .OrderBy(metric => MetricCatalog.PerRun.TakeWhile(known => known.Name != metric.Name).Count())
            .Select(metric => (metric.Name, metric.Column)),
    ];

    private static string[] FormatMetricFields(CellMetric? metric) =>
        [FormatNumber(metric?.Value), FormatNumber(metric?.Interval?.Low), FormatNumber(metric?.Interval?.High)];

    internal static string FormatNumber(double? value) =>
        value is { } number && double.IsFinite(number) ? number.ToString("G9", CultureInfo.InvariantCulture) : "";
}
