using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// Reports the metric of a scenario's first chart, for questions that are not about harm, such as load balance. It
/// never displaces harm in a conclusion.
/// </summary>
internal sealed record ChartFinding(ConclusionClause Clause, bool RanksRows = false)
{
    private const double MinFactor = 1.05;

    /// <summary>Returns null if the file chooses no charts, or if the impact table already covers the first.</summary>
    public static ChartFinding? Find(ImmutableArray<SweepCellReport> cells, RowComparer comparer, CellNames names)
    {
        if (cells[0].Impact!.Cell.File.Charts is not [var word, ..] || MetricCatalog.Find(word) is not { } metric
            || metric == MetricCatalog.SuccessRate || ImpactColumns.All.Any(harm => harm.GetMetric() == metric))
        {
            return null;
        }

        return (cells is [var only] ? DescribeOverTime(only, metric) : null) ?? Compare(cells, metric, comparer, names);
    }

    // With only one row, a second chart in the same unit is the comparison, such as the mean beside the tail.
    private static ChartFinding? DescribeOverTime(SweepCellReport cell, MetricDefinition metric)
    {
        if (StateRangeOverTime(cell, metric) is not { } first)
        {
            return null;
        }

        var next = cell.Impact!.Cell.File.Charts.Distinct().Skip(1).Select(MetricCatalog.Find).FirstOrDefault();
        return next is not null && next.Unit == metric.Unit && StateRangeOverTime(cell, next) is { } second
            ? Create($"over time, {first}, and {second}", $"over time, {first}")
            : Create($"over time, {first}");
    }

    private static string? StateRangeOverTime(SweepCellReport cell, MetricDefinition metric)
    {
        double[] values = metric.Window == MetricWindow.Any && !cell.Timeline.Intervals.IsEmpty
            ? [.. cell.Timeline.GetChartValues(metric).Select(point => point.Value?.Value).OfType<double>()]
            : [];
        return values.Length == 0 ? null : State(metric, ImpactNumbers.FormatRange(metric.Unit, values));
    }

    private static ChartFinding? Compare(
        ImmutableArray<SweepCellReport> cells, MetricDefinition metric, RowComparer comparer, CellNames names)
    {
        List<(int Row, double Value, CellFigure Figure)> rows =
        [
            .. from cell in cells.Index()
               let figure = GetWholeRunValue(cell.Item, metric)
               where figure?.Value is not null
               orderby figure.Value
               select (cell.Index, figure.Value!.Value, figure),
        ];
        if (rows.Count < cells.Length)
        {
            return null;
        }

        var (low, high) = (rows[0], rows[^1]);
        var scope = metric.Window == MetricWindow.Any && cells[0].Impact!.During is not null ? "over the whole run, " : "";
        var range = scope + State(metric, ImpactNumbers.FormatRange(metric.Unit, [low.Value, high.Value]));
        if (high.Value <= low.Value * MinFactor || !comparer.IsSignificantlyHigher(high.Figure.PerSeed, low.Figure.PerSeed))
        {
            return Create(range);
        }

        var ranking = $"{scope}{State(metric, ImpactNumbers.Format(metric.Unit, high.Value))} with {names.Describe([high.Row])}, "
            + $"compared with {ImpactNumbers.Format(metric.Unit, low.Value)} for {names.Describe([low.Row])}";
        var order = $"{State(metric, "higher")} with {names.Describe([high.Row])} than with {names.Describe([low.Row])}";
        return Create(ranking, metric.Unit == MetricUnit.Milliseconds ? order : range) with { RanksRows = true };
    }

    private static CellFigure? GetWholeRunValue(SweepCellReport cell, MetricDefinition metric)
    {
        var index = SeedImpact.TotaledMetrics.IndexOf(metric);
        return index < 0 ? cell.Find(metric.Name) : new CellFigure(
            metric.Name, cell.Timeline.Total?[metric]?.Value, Text: "",
            [.. cell.Impact!.Impact!.Seeds.Select(seed => (seed.Seed, seed.Totals[index]))]);
    }

    private static ChartFinding Create(params string[] wordings) => new(new ConclusionClause(IsEssential: true, wordings));

    private static string State(MetricDefinition metric, string value)
    {
        var label = metric.Label.Split(" (")[0].ToLowerInvariant();
        return metric.Word switch
        {
            "reads_with_one_version" => $"{value} of reads return one version",
            "nodes_out_of_balance" => $"{value} of nodes are out of balance",
            "hints_kept" => $"{value} hints are stored",
            "divergence_key_seconds" => $"replicas diverge for {value} key-seconds",
            "pending_hints" or "divergent_keys" or "attempts_an_operation" => $"there are {value} {label}",
            _ when metric.Word.Contains("messages", StringComparison.Ordinal) => $"there are {value} {label}",
            _ when label.Split(", ") is [var name, var statistic] => $"the {statistic} {name} is {value}",
            _ => $"the {label} is {value}",
        };
    }
}
