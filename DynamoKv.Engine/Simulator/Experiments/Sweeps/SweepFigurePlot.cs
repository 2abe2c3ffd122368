using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Plots one metric of a sweep with 95% confidence intervals. The first swept parameter is the x-axis, and each
/// combination of the others is a line. If that gives too many lines, the parameter with the most values becomes the
/// x-axis.
/// </summary>
internal static class SweepFigurePlot
{
    private const int MaxLines = 10;
    private const int PreferredMaxLines = 5;
    private const double LogScaleRatio = 30; // The max/min ratio at which the y-axis becomes logarithmic.

    /// <summary>Plots a metric such as "stale_reads". Null if nothing is swept or no cell has the metric.</summary>
    public static Plot? Of(ImmutableArray<SweepCellReport> cells, string figure) => Of(cells, figure, label: null);

    /// <summary>Plots a metric over the whole run, even if the results do not store it once per run.</summary>
    internal static Plot? Of(ImmutableArray<SweepCellReport> cells, MetricDefinition metric)
    {
        return MetricCatalog.PerRun.Contains(metric)
            ? Of(cells, metric.Word)
            : Of([.. cells.Select(cell => cell with { Figures = [FromTimeline(cell)] })], metric.Word, metric.Label);

        CellMetric FromTimeline(SweepCellReport cell)
        {
            var total = cell.Timeline.Total?[metric];
            return new CellMetric(metric.Name, total?.Value, "", [])
            {
                Interval = total?.Interval,
                IsShare = metric.Unit == MetricUnit.Share,
            };
        }
    }

    internal static Plot? Of(ImmutableArray<SweepCellReport> cells, string figure, string? label)
    {
        if (cells.Length < 2 || cells[0].Values.IsEmpty
            || cells.Select(cell => FindMetric(cell, figure)).FirstOrDefault(one => one is not null) is not { } known)
        {
            return null;
        }

        cells = MoveXAxisParameterFirst(cells);
        var (axis, names) = (SweptAxis.ForParameter(cells, parameterIndex: 0), SweepNames.GetParameterLabels(cells[0].Values));
        var isSecondHalf = MetricCatalog.FindByName(known.Name)?.Window == MetricWindow.SecondHalf;
        label ??= CellMetric.LabelOf(known.Name) + (isSecondHalf ? " (second half)" : "");
        var metricName = label.Split(" (")[0];
        var groups = cells.GroupBy(cell => string.Join(", ", cell.Values.Skip(1).Select((one, index) => $"{names[index + 1]} = {one.Value}"))).ToArray();
        var seriesLabels = SweptAxis.ShortenLabels([.. groups.Select(group => group.Key)]);
        var lines = groups.Take(MaxLines).Select((group, index) => CreateLine(group.Key.Length == 0 ? metricName : seriesLabels[index], [.. group], axis, figure)).ToImmutableArray();
        double[] yValues = [.. lines.SelectMany(line => line.Points).Select(point => point.Y)];
        var isLogarithmic = !known.IsShare && yValues.Min() > 0 && yValues.Max() / yValues.Min() >= LogScaleRatio;
        var truncationNote = groups.Length > MaxLines ? $", first {MaxLines} of {groups.Length} series shown" : "";
        return new Plot
        {
            Name = figure,
            Title = $"{metricName} by {string.Join(" and ", names)} ({FormatSeedCount(cells)}{truncationNote})",
            XLabel = axis.Label,
            YLabel = known.IsShare ? $"{label} (%)" : label,
            Lines = lines,
            XRange = axis.Range,
            XPlaces = axis.Ticks,
            IsXLogarithmic = axis.IsLogarithmic,
            YRange = isLogarithmic ? null : GetYRange(lines, known.IsShare),
            IsYLogarithmic = isLogarithmic,
            IsStaggered = true,
        };
    }

    private static ImmutableArray<SweepCellReport> MoveXAxisParameterFirst(ImmutableArray<SweepCellReport> cells)
    {
        int[] counts = [.. cells[0].Values.Select(
            (_, word) => cells.Select(cell => cell.Values[word].Value).Distinct().Count())];
        var widestParameter = Array.IndexOf(counts, counts.Max());
        return cells.Length / counts[0] <= PreferredMaxLines || widestParameter == 0
            ? cells
            : [.. cells.Select(cell => cell with { Values = [cell.Values[widestParameter], .. cell.Values.RemoveAt(widestParameter)] })];
    }

    // The y-axis starts at 0 unless all values are high percentages, where the gap to 100% is what matters.
    private static (double From, double Until) GetYRange(ImmutableArray<PlotLine> lines, bool isShare)
    {
        const double RoomForOpenBound = 1.5;
        var low = lines.SelectMany(line => line.Spreads).Min(spread => spread.Low);
        var high = lines.SelectMany(line => line.Spreads.Zip(
            line.Points, (spread, point) => spread.IsOpen ? point.Y * RoomForOpenBound : spread.High)).Max();
        return (isShare && low > 50 && low < high ? low : 0, high > 0 ? high : 1);
    }

    private static PlotLine CreateLine(string name, ImmutableArray<SweepCellReport> cells, SweptAxis axis, string figure)
    {
        var values = cells.Select(cell => (X: axis.GetPosition(cell.Values[0].Value), Figure: FindMetric(cell, figure)))
            .OrderBy(one => one.X).ToArray();
        var scale = values.Any(one => one.Figure is { IsShare: true }) ? 100 : 1;
        var line = PlotLine.Of(name, [.. values.Select(one => (one.X, one.Figure?.Value * scale))]);
        return line with
        {
            Spreads =
            [
                .. values.Where(one => one.Figure?.Value is not null).Select(one =>
                    one.Figure!.Interval is { } interval ? new Interval(interval.Low * scale, interval.High * scale) : new Interval(one.Figure.Value!.Value * scale, one.Figure.Value.Value * scale)),
            ],
        };
    }

    private static CellMetric? FindMetric(SweepCellReport cell, string figure) =>
        cell.Figures.FirstOrDefault(one => one.Word == figure) is { Value: { } value } found
            && double.IsFinite(value) ? found : null;

    private static string FormatSeedCount(ImmutableArray<SweepCellReport> cells) =>
        cells.Max(cell => cell.Runs) is var runs && runs == 1
            ? "1 seed" : string.Create(CultureInfo.InvariantCulture, $"{runs} seeds, 95% confidence intervals");
}
