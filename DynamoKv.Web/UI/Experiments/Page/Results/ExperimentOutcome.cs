using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>Everything that the page shows of a sweep's results: the sentence, the charts and the tables.</summary>
public sealed class ExperimentOutcome
{
    private const int MaxRowsWithTwoCharts = 4;

    /// <param name="selectedRows">The rows that the user has selected to draw, if any.</param>
    internal ExperimentOutcome(SweepResults results, params ImmutableArray<int> selectedRows)
    {
        var reports = results.Reports;
        Results = results;
        IsOverTime = ExperimentLines.AreOverTime(results.File) && reports.All(cell => !cell.Timeline.Intervals.IsEmpty);
        SelectsRows = IsOverTime && ExperimentLines.SelectsRows(results.File);
        Conclusion = results.Conclude();
        DrawnRows = ChooseRows(selectedRows);
        NodeMetrics = ChartMetric.GetChosenByNode(results.File);
        var hasOneChart = reports.Length > MaxRowsWithTwoCharts || !NodeMetrics.IsEmpty;
        if (results.File.Charts.IsEmpty
            && NodeChartChoice.Suggest(reports.SelectMany(row => row.Timeline.NodeRuns)) is { } suggested)
        {
            NodeMetrics = [suggested];
        }

        Metrics = ChartMetric.GetChosen(results.File) is [_, ..] chosen
            ? chosen
            : [.. ChartMetric.Suggest(Conclusion).Take(hasOneChart ? 1 : 2)];
        RowNames = results.File.Sweep.IsEmpty
            ? [ResultText.AllRequests]
            : [.. results.Cells.Select((_, cell) => Conclusion.Names.GetName(cell))];
        Periods = [.. reports.SelectMany(PeriodColumns.List).Distinct().Order()];
        Plots = [.. Metrics.Select(metric => IsOverTime ? PlotOverTime(metric) : PlotAgainstValue(metric))];
        Warnings = [.. Conclusion.Warnings, .. ModelWarnings.Describe(reports)];
    }

    public string Headline => Conclusion.Text;

    /// <summary>True for lines over time, and false for metrics against the swept value.</summary>
    public bool IsOverTime { get; }

    public IReadOnlyList<Plot> Plots { get; }

    public ImmutableArray<string> RowNames { get; }

    /// <summary>True if the charts draw only the rows that the user selects.</summary>
    public bool SelectsRows { get; }

    /// <summary>The row of each line over time. Empty for charts against the swept value.</summary>
    public ImmutableArray<int> DrawnRows { get; }

    public ImmutableArray<string> Warnings { get; }

    internal SweepResults Results { get; }

    internal ImmutableArray<ChartMetric> Metrics { get; }

    /// <summary>The metrics of the charts by node, which follow the <see cref="Plots"/>.</summary>
    internal ImmutableArray<MetricDefinition> NodeMetrics { get; }

    /// <summary>The width in pixels of the first column of the values beside the charts.</summary>
    internal double RowNameWidth => Math.Clamp(RowNames.Max(PictureFont.Bold.Measure) + 28, 66, 116);

    /// <summary>The periods that any line has, in time order.</summary>
    internal ImmutableArray<RunPeriod> Periods { get; }

    internal Conclusion Conclusion { get; }

    /// <summary>The mean number of requests that a cell's runs have sent.</summary>
    internal long RequestsPerLine =>
        (long)Results.Cells.Average(cell => cell.Runs.Sum(run => run.Run.Shares.GetValueOrDefault(MetricCatalog.SuccessRate.Name)?[1] ?? 0));

    /// <summary>Returns the interval of a point, and the seed whose value there is closest to the pooled one.</summary>
    internal (ulong Seed, SliceEstimates Interval) FindTypicalRun(int chart, int line, double time)
    {
        var (cell, metric) = (Results.Cells[DrawnRows[line]], Metrics[chart].OverTime!);
        var (index, interval) = cell.Report.Timeline.Intervals.Index().MinBy(one => Math.Abs(one.Item.Middle - time));
        var pooled = cell.Report.Timeline.GetChartValues(metric).MinBy(point => Math.Abs(point.Time - time))
            .Value?.Value ?? 0;

        // A rare failure is worth watching only in a run that has it.
        var typical = cell.Runs.MinBy(run => run.Run.Timeline!.Intervals.ElementAtOrDefault(index) is { } slice && metric.Measure(slice) is { } value
            ? (metric.Unit == MetricUnit.Share && value is 0 or 1 && !value.Equals(pooled) ? 1 : 0, Math.Abs(value - pooled))
            : (2, 0));
        return (typical.Seed, interval);
    }

    private ImmutableArray<int> ChooseRows(ImmutableArray<int> selected)
    {
        if (!SelectsRows)
        {
            return IsOverTime ? [.. Enumerable.Range(0, Results.Cells.Length)] : [];
        }

        var existing = selected.RemoveAll(row => row >= Results.Cells.Length);
        return existing.IsEmpty ? DrawnRowChoice.Suggest(Conclusion) : existing;
    }

    private Plot PlotOverTime(ChartMetric metric)
    {
        var plot = TimelinePlots.Create([.. DrawnRows.Select(row => Results.Cells[row].Report)], metric.OverTime!);
        return plot with
        {
            Title = metric.Label,
            XUnit = "s",
            YUnit = metric.Definition.UnitSymbol,
            Lines = [.. plot.Lines.Zip(DrawnRows, (line, row) => line with { Name = RowNames[row] })],
        };
    }

    private Plot PlotAgainstValue(ChartMetric metric)
    {
        var plot = SweepFigurePlot.Of(Results.Reports, metric.Definition)
            ?? new Plot { Title = "", XLabel = "", YLabel = metric.Label, Lines = [] };
        return plot with { Title = metric.Label, YUnit = metric.Definition.UnitSymbol, YRange = null };
    }
}
