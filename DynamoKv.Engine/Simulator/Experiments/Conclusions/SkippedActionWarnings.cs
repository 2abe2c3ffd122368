using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Warns about the actions that did not happen, which make an experiment look harmless.</summary>
internal static class SkippedActionWarnings
{
    /// <summary>Returns one sentence per action and reason, with its number of runs in all rows.</summary>
    public static IEnumerable<string> Describe(ImpactTable table)
    {
        var runs = table.Rows.Sum(row => row.Impact!.Runs);
        return table.Rows.SelectMany(row => row.Impact!.SkippedActions)
            .GroupBy(skipped => skipped.Key, skipped => skipped.Value)
            .Select(same => $"{same.Key.What}{FormatRuns(same.Sum(), runs)}{same.Key.Why}")
            .Order(StringComparer.Ordinal);
    }

    private static string FormatRuns(int count, int runs) =>
        runs == 1 ? "" : string.Create(CultureInfo.InvariantCulture, $" in {count:N0} of {runs:N0} runs");
}
