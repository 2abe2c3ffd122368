using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats the main metrics of each sweep cell before, during and after its faults.</summary>
internal static class PeriodTable
{
    private static readonly MetricDefinition[] Metrics =
        [MetricCatalog.SuccessRate, MetricCatalog.StaleReads, MetricCatalog.GetP99, MetricCatalog.PutP99];

    /// <summary>Returns the table after a blank line, or an empty string if no fault affected any request.</summary>
    public static string Format(
        string titleHeader, IEnumerable<(string Title, SweepCellReport Cell)> cells, int? maxWidth = null)
    {
        var rows = cells.SelectMany(one => one.Cell.Timeline.Periods, (one, slice) => (one.Title, Slice: slice))
            .Where(row => row.Slice is { Period: not RunPeriod.All, Operations: > 0 }).ToList();
        if (rows.Count == 0)
        {
            return "";
        }

        var table = new TextTable(
            titleHeader, "Period", "Time (s)", "Success rate (95% CI)", "Stale reads", "Get p99 (ms)", "Put p99 (ms)")
        {
            KeyColumns = 2,
        };
        foreach (var (title, slice) in rows)
        {
            table.Add([
                title, TimelineTables.GetName(slice.Period!.Value), FormattableString.Invariant($"{slice.From:0.###} to {slice.Until:0.###}"),
                .. Metrics.Select(metric => slice[metric] is { } value ? FormatValue(metric, value) : "-")]);
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        text.WriteLine();
        table.Write(text, maxWidth);
        return text.ToString();
    }

    private static string FormatValue(MetricDefinition metric, MetricValue value)
    {
        return value.Interval is { } interval
            ? $"{FormatNumber(value.Value)} ({interval.Format(FormatNumber)})"
            : FormatNumber(value.Value);

        string FormatNumber(double number) => metric.Unit == MetricUnit.Share
            ? NumberText.FormatPercent(number, 2)
            : number.ToString("0.0", CultureInfo.InvariantCulture);
    }
}
