using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats a scenario's impact table and its conclusion for the terminal.</summary>
internal static class ImpactReport
{
    /// <summary>Returns the report after a blank line.</summary>
    /// <param name="maxWidth">The number of columns to fit, or null for no limit.</param>
    public static string Format(string scenario, Conclusion conclusion, int? maxWidth = null)
    {
        var rows = conclusion.Table.Rows;
        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        text.WriteLine();
        WriteWrapped(text, $"Impact in {scenario}{ImpactWording.DescribePeriod(rows)}:", maxWidth);
        CreateTable(rows).Write(text, maxWidth);
        foreach (var note in ImpactWording.ListNotes(rows))
        {
            WriteWrapped(text, note, maxWidth);
        }

        text.WriteLine();
        WriteWrapped(text, $"Conclusion: {conclusion.Text}", maxWidth);
        if (rows.Any(row => row is { HasFaults: true, Baseline: null, BaselineOmission: null }
            && row.Values.Any(value => value.LacksEarlierLatency)))
        {
            WriteWrapped(text, "To compare a p99 that has no value before the faults, use 'run --baseline'.", maxWidth);
        }

        return text.ToString();
    }

    /// <summary>Returns one line per scenario. With several scenarios, each line starts with the name.</summary>
    public static string FormatConclusions(ImmutableArray<(string Scenario, Conclusion Conclusion)> all) =>
        string.Concat(all.Select(one => $"{(all.Length > 1 ? $"{one.Scenario}: " : "")}{one.Conclusion.Text}\n"));

    private static TextTable CreateTable(ImmutableArray<ImpactRow> rows)
    {
        var table = new TextTable(["Cell", .. ImpactColumns.All.Select(harm => harm.GetHeading())]);
        foreach (var row in rows)
        {
            var label = row.Cell.Values.IsEmpty ? "all runs" : row.Cell.Label;
            table.Add([label, .. row.Values.Select(value => ImpactWording.FormatValue(row, value))]);
            AddDetails("failures per run", [.. row.Values.Select(value => value.FailedPerRunText)]);
            AddDetails("p99 before", [.. row.Values.Select(value => value.BeforeText)]);
            AddDetails(row.BaselineLabel, [.. row.Values.Select(value => value.BaselineText)]);
        }

        return table;

        void AddDetails(string name, string?[] details)
        {
            if (details.Any(detail => detail is not null))
            {
                table.Add([$"  {name}", .. details]);
            }
        }
    }

    private static void WriteWrapped(TextWriter text, string paragraph, int? maxWidth) =>
        text.WriteLine(maxWidth is { } width ? TextWrapper.Wrap(paragraph, width) : paragraph);
}
