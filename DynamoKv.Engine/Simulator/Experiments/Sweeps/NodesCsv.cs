using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Exports the values of each node in each run, in the conventions of <see cref="SweepTables"/>.</summary>
internal static class NodesCsv
{
    /// <summary>Returns a table with one row per run, node and period or interval. An interval has no period.</summary>
    public static string Format(IReadOnlyList<(string Scenario, ImmutableArray<SweepCellReport> Cells)> sweeps)
    {
        var (parameters, cells) = SweepTables.ListCells(sweeps);
        var text = new StringBuilder(Csv.Row("\n", [
            "scenario", .. parameters, "seed", "node", "period", "from_s", "until_s",
            .. NodeMetricCatalog.All.Select(NodeMetricCatalog.GetColumn)]));
        foreach (var (fields, cell) in cells)
        {
            foreach (var run in cell.Timeline.NodeRuns)
            {
                AppendRun(text, Csv.Row(",", [.. fields, run.Seed.ToString(CultureInfo.InvariantCulture)]), run);
            }
        }

        return text.ToString();
    }

    private static void AppendRun(StringBuilder text, string prefix, NodeTimeline run)
    {
        var grid = run.GetGrid();
        string[] periods =
            [.. run.Periods.Select(one => FormatWindow(TimelineTables.GetName(one.Period), one.From, one.Until))];
        var intervals = new Lazy<string[]>(() => Enumerable.Range(0, grid.Count)
            .Select(index => FormatWindow("", index * grid.Width, grid.GetEnd(index))).ToArray());
        foreach (var track in run.Tracks)
        {
            var start = prefix + Csv.Cell(track.Node);
            AppendRows(text, start, periods, metric => run.ReadPeriods(track, metric));
            if (track.Intervals is not null)
            {
                AppendRows(text, start, intervals.Value, metric => run.ReadIntervals(track.Intervals, metric));
            }
        }
    }

    private static void AppendRows(
        StringBuilder text, string start, string[] windows, Func<MetricDefinition, double?[]> read)
    {
        var columns = NodeMetricCatalog.All.Select(read).ToList();
        for (var index = 0; index < windows.Length; index++)
        {
            text.Append(start).Append(windows[index]);
            foreach (var values in columns)
            {
                text.Append(',').Append(SweepTables.FormatNumber(values[index]));
            }

            text.Append('\n');
        }
    }

    private static string FormatWindow(string period, long from, long until) =>
        $",{period},{SweepTables.FormatNumber(from / 1e6)},{SweepTables.FormatNumber(until / 1e6)}";
}
