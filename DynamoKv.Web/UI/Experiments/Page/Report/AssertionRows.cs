using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Lists what each assertion measured in each sweep cell, and in how many runs it failed.</summary>
internal static class AssertionRows
{
    /// <summary>Returns the headers, followed by one row for each assertion of each cell.</summary>
    public static string[][] List(string titleHeader, IEnumerable<(string Title, SweepCellReport Cell)> cells) =>
    [
        [titleHeader, "Assertion", "Kind", "Failed", "Unexpected", "Measured (95% CI)"],
        .. from one in cells
           from runs in one.Cell.Verdicts.GroupBy(verdict => verdict.Id)
           select CreateRow(one.Title, one.Cell, runs),
    ];

    private static string[] CreateRow(string title, SweepCellReport cell, IGrouping<string, CellVerdict> runs)
    {
        var metric = runs.Select(verdict => verdict.Metric).OfType<string>().FirstOrDefault();
        return
        [
            title, runs.Key, runs.First().Kind,
            runs.Count(verdict => verdict.HasFailed).ToString(CultureInfo.InvariantCulture),
            runs.Count(verdict => verdict.IsUnexpected).ToString(CultureInfo.InvariantCulture),
            metric is not null && cell.Find(metric) is { } measured ? FormatValue(measured) : "missing",
        ];
    }

    private static string FormatValue(CellMetric metric)
    {
        var unit = AssertionMetrics.GetUnit(metric.Name);
        return metric.Value is not null && unit is "ms" or "s" ? $"{metric.Text} {unit}" : metric.Text;
    }
}
