using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.UI.Experiments.Page.Impact;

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

    /// <summary>Adds "(real)" or "(simulated)" to a row's name if the table has both kinds.</summary>
    public static string AddSource(string name, ImpactRow row, ImpactTable table) =>
        table.IsPaired ? $"{name} ({row.Source})" : name;

    /// <summary>Explains a row's verdict, each marked value, and each latency that omits most requests.</summary>
    public static IEnumerable<string> ListDetails(ImpactRow row)
    {
        var values =
            from value in row.Values
            let explanation = new ImpactExplanation(row, value.Harm)
            where value.IsMarked || (explanation.OmitsMostRequests && value.Harm.IsMedian())
            select explanation.Summary;
        return row.Target is { } verdict ? values.Prepend(new TargetExplanation(row, verdict).Summary) : values;
    }

    public static IEnumerable<string> ListNotes(ImmutableArray<ImpactRow> rows)
    {
        var guarantees =
            from harm in ImpactColumns.All
            from row in rows
            let guarantee = row[harm].Guarantee
            where guarantee is not null
            select $"{harm.GetHeading()}, {new ImpactCell(row, harm).Lines[0].Text}: {guarantee.Reason}";
        var canHideLoss = rows.Any(row => row.MayHideLosses);
        var omissions = rows.Select(row => row.BaselineOmission).OfType<string>();
        return guarantees.Concat(omissions).Distinct().Concat(canHideLoss ? [ImpactTable.HiddenLossNote] : []);
    }
}
