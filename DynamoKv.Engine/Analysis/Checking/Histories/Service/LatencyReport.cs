using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>The sorted latencies of successful operations, measured from their scheduled start times.</summary>
internal sealed record LatencyReport(ImmutableArray<TimeSpan> Sorted)
{
    /// <summary>Returns the nearest-rank quantile for a fraction from 0 to 1, or null if the report is empty.</summary>
    public TimeSpan? Quantile(double share) =>
        Sorted.IsEmpty ? null : Sorted[Math.Clamp(GetRequiredCount(share, Sorted.Length) - 1, 0, Sorted.Length - 1)];

    /// <summary>Returns the histogram of the latencies, in the format of <see cref="TimeCounts.ToNumbers"/>.</summary>
    internal long[] ToHistogram() =>
        TimeCounts.CountSorted([.. Sorted.Select(time => time.Ticks / TimeSpan.TicksPerMicrosecond)]);

    /// <summary>Rounds up, but tolerates floating-point error so that 99.9% of 1,000 is 999.</summary>
    internal static int GetRequiredCount(double share, int all) => (int)Math.Ceiling((share * all) - 1e-9);
}
