using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Chooses the charts of a report, and gives them the names of the impact table's rows and columns.</summary>
internal static class ReportCharts
{
    private const string TimelinePrefix = "timeline-";

    /// <summary>An axis with more values keeps its numbers, because their names would not fit.</summary>
    private const int MaxNamedTicks = 4;

    /// <summary>Returns the charts that the scenario names, and the rest. If it names none, all are shown.</summary>
    public static (Plot[] Shown, Plot[] Collapsed) Choose(ReportSection section)
    {
        Plot[] all =
        [
            .. section.Report.Plots.Where(HasData).OrderByDescending(IsTimeline)
                .Select(plot => NameRows(NameMetric(plot), section)),
        ];
        var named = Array.FindAll(all, plot => section.File.Charts.Any(chart => Shows(plot, chart)));
        return named.Length > 0 ? (named, [.. all.Except(named)]) : (all, []);
    }

    private static bool HasData(Plot plot) => plot.Lines.Any(line => !line.Points.IsEmpty);

    private static bool IsTimeline(Plot plot) =>
        plot.Name?.StartsWith(TimelinePrefix, StringComparison.Ordinal) == true;

    private static bool Shows(Plot plot, string metric) => plot.Name == metric || plot.Name == TimelinePrefix + metric;

    private static Plot NameMetric(Plot plot)
    {
        if (ImpactColumns.All.Where(harm => Shows(plot, harm.GetMetric().Word)).ToList() is not [var column])
        {
            return plot;
        }

        // A chart over time uses the metric's label, and a chart by value uses its report label.
        var metric = column.GetMetric();
        var label = IsTimeline(plot) ? metric.Label : metric.ReportLabel.Split(" (")[0];
        return plot with
        {
            Title = Rename(plot.Title),
            YLabel = Rename(plot.YLabel),
            Lines = [.. plot.Lines.Select(line => line with { Name = Rename(line.Name) })],
        };

        string Rename(string text) => text.Replace(label, column.GetHeading(), StringComparison.Ordinal);
    }

    // A line stands for a whole cell, or for the swept fields that are not on the x-axis.
    private static Plot NameRows(Plot plot, ReportSection section)
    {
        var cells = section.Cells;
        for (var index = 0; index < cells[0].Values.Length; index++)
        {
            var axis = SweptAxis.ForParameter(section.Report.Cells, index);
            if (axis.Label == plot.XLabel)
            {
                var onAxis = cells.Select(cell => cell with { Values = [cell.Values[index]] });
                var onLines = cells.Select(cell => cell with { Values = cell.Values.RemoveAt(index) });
                return NameLines(NameTicks(plot, axis, [.. onAxis]), [.. onLines]);
            }
        }

        return NameLines(plot, [.. cells]);
    }

    private static Plot NameTicks(Plot plot, SweptAxis axis, SweepCell[] cells)
    {
        var names = new CellNames(cells);
        var ticks = cells.Select((cell, index) => (At: axis.GetPosition(cell.Values[0].Value), names.GetName(index)))
            .DistinctBy(tick => tick.At).OrderBy(tick => tick.At).ToList();
        return ticks.Count > MaxNamedTicks ? plot : plot with { XPlaces = [.. ticks] };
    }

    private static Plot NameLines(Plot plot, SweepCell[] cells)
    {
        var names = new CellNames(cells);
        return plot with { Lines = [.. plot.Lines.Select(Rename)] };

        PlotLine Rename(PlotLine line)
        {
            var index = Array.FindIndex(cells, cell => cell.Label == line.Name);
            return index < 0 ? line : line with { Name = names.GetName(index) };
        }
    }
}
