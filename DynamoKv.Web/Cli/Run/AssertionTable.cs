using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats what each assertion measured in each sweep cell, and in how many runs it failed.</summary>
internal static class AssertionTable
{
    /// <summary>Returns the table after a blank line, or an empty string if there are no assertions.</summary>
    public static string Format(
        string titleHeader, IEnumerable<(string Title, SweepCellReport Cell)> cells, int? maxWidth = null)
    {
        if (Build(titleHeader, cells) is not { } table)
        {
            return "";
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        text.WriteLine();
        table.Write(text, maxWidth);
        return text.ToString();
    }

    /// <summary>Returns the table, or null if there are no assertions.</summary>
    public static TextTable? Build(string titleHeader, IEnumerable<(string Title, SweepCellReport Cell)> cells)
    {
        var asserted = cells.Where(one => !one.Cell.Verdicts.IsEmpty).ToArray();
        if (asserted.Length == 0)
        {
            return null;
        }

        var table = new TextTable(titleHeader, "Assertion", "Kind", "Failed", "Unexpected", "Measured (95% CI)")
        {
            KeyColumns = 2,
        };
        foreach (var (title, cell) in asserted)
        {
            foreach (var runs in cell.Verdicts.GroupBy(verdict => verdict.Id))
            {
                var metric = runs.Select(verdict => verdict.Metric).OfType<string>().FirstOrDefault();
                table.Add(
                    title, runs.Key, runs.First().Kind, runs.Count(verdict => verdict.HasFailed),
                    runs.Count(verdict => verdict.IsUnexpected),
                    metric is not null && cell.Find(metric) is { } measured ? FormatValue(measured) : "missing");
            }
        }

        return table;
    }

    private static string FormatValue(CellFigure metric)
    {
        var unit = AssertionMetrics.GetUnit(metric.Name);
        return metric.Value is not null && unit is "ms" or "s" ? $"{metric.Text} {unit}" : metric.Text;
    }
}
