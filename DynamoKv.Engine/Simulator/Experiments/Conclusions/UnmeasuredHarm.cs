using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Finds the gaps in a table that a conclusion must admit when it reports no harm.</summary>
internal static class UnmeasuredHarm
{
    /// <summary>Returns a clause about the most important gap, or null if there is none.</summary>
    public static string? Describe(ImpactTable table)
    {
        var isLossUnknown = table.Rows.Any(row => IsUnknown(row, Harm.LostWrites, Harm.FailedWrites));
        var isStalenessUnknown = table.Rows.Any(row => IsUnknown(row, Harm.StaleReads, Harm.FailedReads));
        return (isLossUnknown, isStalenessUnknown) switch
        {
            (true, true) => "lost writes and stale reads could not be counted",
            (true, false) => "lost writes could not be counted",
            (false, true) => "stale reads could not be counted",
            _ => table.HasFaults ? DescribeEffectOfFaults(table) : null,
        };
    }

    private static string? DescribeEffectOfFaults(ImpactTable table)
    {
        if (table.Rows.Any(row => row.Impact!.LostToConflicts > 0))
        {
            return "may have added conflicts";
        }

        var uncompared = table.Rows.SelectMany(row => row.Values)
            .Where(value => value.Harm.IsLatency() && value.Before is null).MaxBy(value => value.Value);
        if (uncompared is { Value: { } latency })
        {
            return $"a p99 of {uncompared.Format(latency)} has no baseline";
        }

        var lacksLatency = table.Rows.Any(row =>
            IsUnknown(row, Harm.WriteLatency, Harm.FailedWrites) || IsUnknown(row, Harm.ReadLatency, Harm.FailedReads));
        return lacksLatency ? "there were too few requests to compare latency"
            : table.Rows.Any(row => row[Harm.Recovery].Value is null) ? "the runs ended before the replicas were in sync"
            : null;
    }

    // A value can also be missing because no request of its kind succeeded, which leaves nothing to measure.
    private static bool IsUnknown(ImpactRow row, Harm harm, Harm failures) =>
        row[harm].Size is null && row[failures].Value < 1;
}
