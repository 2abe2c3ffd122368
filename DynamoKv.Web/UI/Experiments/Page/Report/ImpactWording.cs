using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>The text of the impact table that the HTML report shares with the terminal.</summary>
internal static class ImpactWording
{
    /// <summary>Returns the words that follow "Impact" to say which period the values cover.</summary>
    public static string DescribePeriod(ImmutableArray<ImpactRow> rows)
    {
        if (!rows.Any(row => row.HasPeriods))
        {
            return rows.Any(row => row.Impact is not null) ? ", over the whole run" : "";
        }

        return ", in the worst period of each value";
    }

    public static string GetHeading(Harm column) => column.GetMedian() is { } median
        ? $"{median.GetHeading()}{ImpactCell.Separator}p99"
        : column.GetHeading();

    public static string Format(ImpactCell cell) => cell.Main switch
    {
        { Harm: Harm.LostWrites, Value: > 0 } => $"{cell.Text} per run",
        { Harm: Harm.Siblings, Value: > 0 } when cell.Row.Impact!.MostSiblings is { } most => $"{cell.Text} (up to {most})",
        { Causes: [var only] } => $"{cell.Text} ({only.Cause.GetName()})",
        { Causes: [var main, ..] } => $"{cell.Text} (mainly {main.Cause.GetName()})",
        _ => cell.Text,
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
