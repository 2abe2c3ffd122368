using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Finds the columns in which a cell could be unmarked only because a measurement is missing.</summary>
internal static class UnmeasuredHarm
{
    /// <summary>Returns a sentence that lists the gaps, or null if there are none.</summary>
    public static string? Describe(ImpactTable table)
    {
        var gaps = table.Rows.Select(row => ListGaps(row).ToList()).ToList();
        string[] names = [.. gaps.SelectMany(row => row).Distinct()];
        if (names.Length == 0)
        {
            return null;
        }

        var list = names is [var only] ? only : $"{string.Join(", ", names[..^1])} and {names[^1]}";
        var scope = gaps.TrueForAll(row => row.Count == names.Length) ? "" : " in some rows";
        return ValueWords.Capitalize($"{list} could not be measured{scope}.");
    }

    private static IEnumerable<string> ListGaps(ImpactRow row)
    {
        // If no request of a kind succeeded, there is nothing to measure.
        var (hasWrites, hasReads) = (row[Harm.FailedWrites].Value < 1, row[Harm.FailedReads].Value < 1);
        (Harm Harm, bool IsExpected)[] columns =
        [
            (Harm.LostWrites, hasWrites), (Harm.StaleReads, hasReads),
            (Harm.WriteLatency, hasWrites), (Harm.ReadLatency, hasReads),
        ];
        foreach (var (harm, _) in columns.Where(column => column.IsExpected))
        {
            var name = harm.GetHeading().ToLowerInvariant();
            if (row[harm].Value is null)
            {
                yield return name;
            }
            else if (harm.IsLatency() && row.HasFaults && row[harm].Before is null)
            {
                yield return $"the rise in {name}";
            }
        }
    }
}
