using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats a scenario's impact table and its conclusion for the terminal.</summary>
internal static class ImpactReport
{
    /// <summary>Returns the report after a blank line.</summary>
    public static string Format(string scenario, Conclusion conclusion)
    {
        var rows = conclusion.Table.Rows;
        var table = new TextTable(["Cell", .. ImpactColumns.All.Select(harm => harm.GetHeading())]);
        foreach (var row in rows)
        {
            table.Add([row.Cell.Values.IsEmpty ? "all runs" : row.Cell.Label, .. row.Values.Select(FormatValue)]);
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        text.WriteLine($"\nImpact in {scenario}{DescribePeriod(rows)}:");
        table.Write(text);
        foreach (var note in ListNotes(rows))
        {
            text.WriteLine(note);
        }

        text.WriteLine($"\nConclusion: {conclusion.Text}");
        return text.ToString();
    }

    /// <summary>Returns one line per scenario. With several scenarios, each line starts with the name.</summary>
    public static string FormatConclusions(ImmutableArray<(string Scenario, Conclusion Conclusion)> all) =>
        string.Concat(all.Select(one => $"{(all.Length > 1 ? $"{one.Scenario}: " : "")}{one.Conclusion.Text}\n"));

    private static string DescribePeriod(ImmutableArray<ImpactRow> rows)
    {
        if (rows.All(row => row.During is null))
        {
            return rows.Any(row => row.Impact is not null) ? ", over the whole run" : "";
        }

        var bounds = rows.Select(row => (row.During?.From, row.During?.Until)).Distinct().ToList() is [var only]
            ? string.Create(CultureInfo.InvariantCulture, $" ({only.From:0.###} to {only.Until:0.###} s)")
            : "";
        return $", during the faults{bounds} unless marked 'after'";
    }

    private static string FormatValue(ImpactValue value) => value switch
    {
        { Harm: Harm.LostWrites, Value: > 0 } => $"{value.Text} per run",
        { Causes: [var only] } => $"{value.Text} ({only.Cause.GetName()})",
        { Causes: [var main, ..] } => $"{value.Text} (mainly {main.Cause.GetName()})",
        _ => value.Text,
    };

    private static IEnumerable<string> ListNotes(ImmutableArray<ImpactRow> rows)
    {
        var guarantees =
            from harm in ImpactColumns.All
            from row in rows
            let guarantee = row[harm].Guarantee
            where guarantee is not null
            select $"{harm.GetHeading()}, {row[harm].Text}: {guarantee.Reason}";
        var canHideLoss = rows.Any(row => row[Harm.LostWrites] is { Size: not null, IsRuledOut: false });
        return guarantees.Distinct().Concat(canHideLoss ? [ImpactTable.HiddenLossNote] : []);
    }
}
