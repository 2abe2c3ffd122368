using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Builds a sweep's standard plots: latency by cell, and divergence and pending hints over time.</summary>
internal static class SweepPlots
{
    private const int MaxLines = 10;

    private static readonly string[] LatencyMetrics = ["get p50, ms", "get p99, ms", "get p99.9, ms", "put p50, ms", "put p99, ms"];

    public static IEnumerable<Plot> CreateAll(
        ImmutableArray<SweepCellReport> cells, IReadOnlyList<(string Cell, SweepRun Run)> runs)
    {
        if (cells.Length > 1)
        {
            yield return CreateLatencyPlot(cells);
        }

        yield return CreateTimeSeriesPlot("Replica divergence over time", "Keys whose replicas differ", SweepCellRunner.DivergentKeysSeries, runs);
        yield return CreateTimeSeriesPlot("Hinted handoff over time", "Pending hints", SweepCellRunner.PendingHintsSeries, runs);
    }

    private static Plot CreateLatencyPlot(ImmutableArray<SweepCellReport> cells)
    {
        var axis = cells[0].Values.Length == 1 ? SweptAxis.ForParameter(cells, parameterIndex: 0) : SweptAxis.CreateCategorical(FormatParameterNames(cells[0]), cells.Select(FormatParameterValues));
        return new Plot
        {
            Title = "Client latency by sweep cell",
            XLabel = axis.Label,
            YLabel = "Latency (ms)",
            IsYLogarithmic = true,
            XRange = axis.Range,
            XPlaces = axis.Ticks,
            IsXLogarithmic = axis.IsLogarithmic,
            IsStaggered = true,
            Lines = [.. LatencyMetrics.Select(name => PlotLine.Of(CellMetric.LabelOf(name), GetPoints(name)) with { IsMarksOnly = cells[0].Values.Length > 1 })],
        };

        (double X, double? Y)[] GetPoints(string name) =>
            [.. cells.Select(cell => (axis.GetPosition(FormatParameterValues(cell)), cell.Find(name)?.Value)).OrderBy(one => one.Item1)];
    }

    private static string FormatParameterNames(SweepCellReport cell) => string.Join(", ", SweepNames.GetParameterLabels(cell.Values));

    private static string FormatParameterValues(SweepCellReport cell) => string.Join(", ", cell.Values.Select(one => one.Value));

    private static Plot CreateTimeSeriesPlot(
        string title, string label, string name, IReadOnlyList<(string Cell, SweepRun Run)> runs)
    {
        var cells = runs.Where(one => one.Run.Series.ContainsKey(name))
            .GroupBy(one => one.Cell).Take(MaxLines).ToArray();
        return new Plot
        {
            Title = runs.Select(one => one.Cell).Distinct().Count() > MaxLines ? $"{title} (first {MaxLines} cells)" : title,
            XLabel = "Simulated time (s)",
            YLabel = $"{label} (mean across seeds)",
            Bands = GetSharedFaultBands([.. cells.Select(cell => cell.First().Run.Faults)]),
            Lines = [.. cells.Select(cell => new PlotLine(cell.Key.Length == 0 ? label : cell.Key, AverageSeries([.. cell.Select(one => one.Run.Series[name])])))],
        };
    }

    // Shades only the faults that all plotted lines share, because the sweep may vary fault times.
    private static ImmutableArray<PlotBand> GetSharedFaultBands(ImmutableArray<ImmutableArray<SweepFault>> cells) => cells.IsEmpty
        ? []
        : [.. cells[0].Where(fault => cells.All(faults => faults.Contains(fault)))
            .Select(fault => new PlotBand(fault.What, fault.From, fault.Until))];

    private static ImmutableArray<(double X, double Y)> AverageSeries(double[][] series) =>
        [.. Enumerable.Range(0, series.Min(one => one.Length) / 2).Select(index => (series[0][2 * index], Mean.Of(series.Select(one => one[(2 * index) + 1])).Value))];
}
