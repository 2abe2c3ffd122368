using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Writes the start of a headline, which says which rows meet the target.</summary>
internal static class TargetWording
{
    private const int MaxNamedRows = 4;

    /// <summary>Returns null if the scenario has no target.</summary>
    public static string? Describe(ImpactTable table, CellNames names)
    {
        if (!table.HasTarget)
        {
            return null;
        }

        var rows = Enumerable.Range(0, table.Rows.Length).ToLookup(row => table.Rows[row].Target?.Outcome);
        var (met, open) = (rows[TargetOutcome.Met].ToList(), rows[TargetOutcome.Undecided].ToList());
        var seeds = open.Max(row => table.Rows[row].Target!.SeedsNeeded) is { } count
            ? $" It would take {TargetVerdict.FormatSeeds(count)}."
            : "";
        if (table.Rows.Length == 1)
        {
            return open.Count > 0 ? $"There are not enough requests to tell whether the target is met.{seeds}"
                : met.Count > 0 ? "The target is met."
                : "The target is missed.";
        }

        var verdict = met.Count == table.Rows.Length ? "Every row meets the target."
            : met.Count > 0 ? $"The target is met with {ListRows(met, names)}."
            : open.Count > 0 ? "No row is shown to meet the target."
            : "No row meets the target.";
        return open.Count == 0
            ? verdict
            : $"{verdict} {CountedNoun.Format(open.Count, "row")} {(open.Count == 1 ? "has" : "have")} too few requests to tell.{seeds}";
    }

    private static string ListRows(List<int> rows, CellNames names)
    {
        var named = rows.Count <= MaxNamedRows ? rows.Count : MaxNamedRows - 1;
        var others = rows.Count > named ? $", and in {CountedNoun.Format(rows.Count - named, "other row")}" : "";
        return string.Join(", or with ", rows.Take(named).Select(names.GetPhrase)) + others;
    }
}
