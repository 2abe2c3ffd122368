using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.Cli.Admin;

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
        WriteWrapped(text, $"Impact in {scenario}{DescribePeriod(rows)}:", maxWidth);
        CreateTable(rows).Write(text, maxWidth);
        foreach (var note in ListNotes(rows))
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
            table.Add([label, .. row.Values.Select(value => FormatValue(row, value))]);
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

    /// <summary>Returns the words that follow "Impact" to say which period the values cover.</summary>
    public static string DescribePeriod(ImmutableArray<ImpactRow> rows)
    {
        if (!rows.Any(row => row.HasFaults))
        {
            return rows.Any(row => row.Impact is not null) ? ", over the whole run" : "";
        }

        return ", in the worst period of each value";
    }

    public static string FormatValue(ImpactRow row, ImpactValue value) => value switch
    {
        { Harm: Harm.LostWrites, Value: > 0 } => $"{value.Text} per run",
        { Harm: Harm.Siblings, Value: > 0 } when row.Impact!.MostSiblings is { } most => $"{value.Text} (up to {most})",
        { Causes: [var only] } => $"{value.Text} ({only.Cause.GetName()})",
        { Causes: [var main, ..] } => $"{value.Text} (mainly {main.Cause.GetName()})",
        _ => value.Text,
    };

    public static IEnumerable<string> ListNotes(ImmutableArray<ImpactRow> rows)
    {
        var guarantees =
            from harm in ImpactColumns.All
            from row in rows
            let guarantee = row[harm].Guarantee
            where guarantee is not null
            select $"{harm.GetHeading()}, {row[harm].Text}: {guarantee.Reason}";
        var canHideLoss = rows.Any(row => row.MayHideLosses);
        var omissions = rows.Select(row => row.BaselineOmission).OfType<string>();
        return guarantees.Concat(omissions).Distinct().Concat(canHideLoss ? [ImpactTable.HiddenLossNote] : []);
    }
}
