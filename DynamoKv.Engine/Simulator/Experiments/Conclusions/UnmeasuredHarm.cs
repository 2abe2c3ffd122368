using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Finds the columns in which a cell could be unmarked only because a measurement is missing.</summary>
internal static class UnmeasuredHarm
{
    /// <summary>Returns a sentence that lists the gaps, or null if there are none.</summary>
    public static string? Describe(ImpactTable table)
    {
        var gaps = table.Rows.SelectMany(ListGaps).ToLookup(gap => gap.Name, gap => gap.IsPartial);
        string[] names = [.. gaps.Select(gap => gap.Key)];
        if (names.Length == 0)
        {
            return null;
        }

        var list = names is [var only] ? only : $"{string.Join(", ", names[..^1])} and {names[^1]}";
        var isEverywhere = gaps.All(rows => rows.Count(isPartial => !isPartial) == table.Rows.Length);
        return ValueWords.Capitalize(
            $"{list} could not be measured{(isEverywhere ? "" : " in some rows or periods")}.");
    }

    // If no request of a kind succeeded, there is nothing to measure.
    private static IEnumerable<(string Name, bool IsPartial)> ListGaps(ImpactRow row)
    {
        var periods = row.Impact!.Periods;
        foreach (var harm in (Harm[])[Harm.LostWrites, Harm.StaleReads])
        {
            if (row[harm].Value is null && periods.Any(period => HasSuccesses(period, harm)))
            {
                yield return (GetName(harm), IsPartial: false);
            }
        }

        var main = periods.Where(period => period.Id is { Kind: RunPeriod.During or RunPeriod.All, Piece: <= 1 }).ToList();
        foreach (var harm in (Harm[])[Harm.WriteLatency, Harm.ReadLatency])
        {
            if (row[harm].LongestWait is not null)
            {
                continue; // The cell shows the worst that is known.
            }

            var extended = main.Select(period => PeriodPieces.Extend(period, periods, harm.GetMetric()));
            var hasOnlyMedian = row[harm].Value is null && row[harm.GetMedian()!.Value].Value is not null;
            if (hasOnlyMedian || extended.Any(period => period[harm] is null && HasSuccesses(period, harm)))
            {
                yield return (GetName(harm), IsPartial: row[harm].Value is not null);
            }
            else if (row.HasFaults && row[harm] is { LacksEarlierLatency: true, Baseline: null })
            {
                yield return ($"the rise in {GetName(harm)}", IsPartial: false);
            }
        }
    }

    private static bool HasSuccesses(PeriodImpact period, Harm harm)
    {
        var failures = period.Counts[harm.GetFailures()];
        return failures.Hits < failures.Trials;
    }

    private static string GetName(Harm harm) => harm.GetHeading().ToLowerInvariant();
}
