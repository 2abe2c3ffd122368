using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>Chooses the rows that the charts draw if a table has more rows than a chart can show.</summary>
internal static class DrawnRowChoice
{
    /// <summary>
    /// Returns the first row, the worst row of the first marked column, and the row with the least harm.
    /// </summary>
    public static ImmutableArray<int> Suggest(Conclusion conclusion)
    {
        var rows = conclusion.Table.Rows;
        var worst = ImpactColumns.All.Select(conclusion.Table.FindWorstMarked).OfType<ImpactValue>().Take(1)
            .Select(value => rows.Index().First(row => row.Item[value.Harm] == value).Index);
        var least = rows.Index()
            .MinBy(row => row.Item.Values.Where(value => value.Harm <= Harm.StaleReads).Sum(value => value.Size)).Index;
        int[] chosen = [0, .. worst, least];
        return [.. chosen.Distinct().Order()];
    }

    /// <summary>Adds or removes a row. In a full chart, a new row replaces the one that was chosen first.</summary>
    public static ImmutableArray<int> Toggle(ImmutableArray<int> rows, int row) =>
        rows.Contains(row) ? rows.Remove(row) : [.. rows.Add(row).TakeLast(ExperimentDraft.MaxLines)];

    /// <summary>Formats rows for a URL, such as "1-3-5". Returns null if there are none.</summary>
    public static string? Format(ImmutableArray<int> rows) =>
        rows.IsEmpty ? null : string.Join('-', rows.Select(row => row + 1));

    public static ImmutableArray<int> Parse(string? text) =>
    [
        .. (text ?? "").Split('-')
            .Select(part => int.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number - 1 : -1)
            .Where(row => row >= 0).Distinct().Take(ExperimentDraft.MaxLines),
    ];
}
