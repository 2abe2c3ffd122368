using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.UI.Experiments.Page.Impact;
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
        if (ImpactLabels.GetTargetScope(conclusion.Table) is [_, ..] target)
        {
            WriteWrapped(text, $"Target for reads and for writes: {target}", maxWidth);
        }

        CreateTable(conclusion.Table).Write(text, maxWidth);
        WriteDetails(text, conclusion.Table, maxWidth);
        foreach (var (index, note) in ImpactWording.ListNotes(rows).Index())
        {
            text.Write(index == 0 ? "\n" : "");
            WriteWrapped(text, note, maxWidth);
        }

        text.WriteLine();
        foreach (var (index, line) in conclusion.Lines.Index())
        {
            WriteWrapped(text, index == 0 ? $"Conclusion: {line}" : line, maxWidth);
        }

        foreach (var warning in conclusion.Warnings)
        {
            WriteWrapped(text, $"Warning: {warning}", maxWidth);
        }

        if (!conclusion.Table.IsPaired
            && rows.Any(row => row is { HasFaults: true, Baseline: null, BaselineOmission: null }
                && row.Values.Any(value => value.LacksEarlierLatency)))
        {
            WriteWrapped(text, "To compare a latency that has no value before the faults, use 'run --baseline'.", maxWidth);
        }

        return text.ToString();
    }

    /// <summary>Returns one line per scenario. With several scenarios, each line starts with the name.</summary>
    public static string FormatConclusions(
        ImmutableArray<(string Scenario, Conclusion Conclusion)> all, Func<string, string> describeProtocol) =>
        string.Concat(
            from one in all
            let warnings = string.Concat(one.Conclusion.Warnings.Select(warning => $" Warning: {warning}"))
            select $"{(all.Length > 1 ? $"{one.Scenario}: " : "")}{one.Conclusion.Text}{warnings} "
                + $"{describeProtocol(one.Scenario)}\n");

    private static TextTable CreateTable(ImpactTable impact)
    {
        const string Blank = " "; // The table would print an empty cell as a dash.
        string[] keys = impact.IsPaired ? ["Cell", "Source"] : ["Cell"];
        string[] target = impact.HasTarget ? [TargetVerdict.Heading] : [];
        var table = new TextTable([.. keys, .. target, .. impact.Columns.Select(GetHeading)]) { KeyColumns = keys.Length };
        foreach (var row in impact.Rows)
        {
            var cells = impact.Columns.Select(column => new ImpactCell(row, column).Lines).ToList();
            cells.InsertRange(0, target.Select(_ => GetLines(row.Target)));
            string[] labels = impact.IsPaired ? [GetLabel(row), row.Source] : [GetLabel(row)];
            table.Add([.. labels, .. cells.Select(lines => lines[0].Text)]);
            if (cells.Exists(lines => lines.Length > 1))
            {
                var additions = cells.Select(lines => lines is [_, var second] ? second.Text : Blank);
                table.Add([.. keys.Select(_ => Blank), .. additions]);
            }
        }

        return table;
    }

    private static ImmutableArray<ImpactLine> GetLines(TargetVerdict? verdict) =>
        verdict?.Addition is { } addition ? [new(verdict.Text), new(addition)] : [new(verdict?.Text ?? "")];

    private static string GetHeading(Harm column) =>
        column == Harm.LostWrites ? "Lost writes per run" : column.GetColumnHeading();

    private static string GetLabel(ImpactRow row) => row.Cell.Values.IsEmpty ? "all runs" : row.Cell.Label;

    private static void WriteDetails(TextWriter text, ImpactTable table, int? maxWidth)
    {
        foreach (var row in table.Rows)
        {
            if (ImpactWording.ListDetails(row).ToList() is [_, ..] details)
            {
                text.WriteLine();
                WriteWrapped(text, $"Details of {ImpactWording.AddSource(GetLabel(row), row, table)}:", maxWidth);
                details.ForEach(detail => WriteWrapped(text, $"- {detail}", maxWidth));
            }
        }
    }

    private static void WriteWrapped(TextWriter text, string paragraph, int? maxWidth) =>
        text.WriteLine(maxWidth is { } width ? TextWrapper.Wrap(paragraph, width) : paragraph);
}
