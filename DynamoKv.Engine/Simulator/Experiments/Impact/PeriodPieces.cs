using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Splits a period into pieces of 5, 10, 20 s and so on, and joins them again.</summary>
/// <remarks>A piece does not depend on what follows, so a longer run or fault cannot dilute the harm in it.</remarks>
internal static class PeriodPieces
{
    public const long FirstLength = 5_000_000;

    // One slow request would otherwise decide a median.
    private const int MinRequests = 20;

    public static IEnumerable<(long From, long Until, PeriodId Period)> Split(
        long from, long until, PeriodId period, string origin)
    {
        for (var piece = 1; from + GetOffset(piece) < until; piece++)
        {
            var end = Math.Min(until, from + GetOffset(piece + 1));
            yield return (from + GetOffset(piece), end, period with { Piece = piece, Origin = origin });
        }
    }

    public static bool HasEnoughRequests(PeriodImpact period, MetricDefinition metric) =>
        metric.Quantile is not { } quantile
        || period.GetLatencies(metric.IsForWrites).Total >= Math.Max(MinRequests, TimeCounts.NeededFor(quantile));

    /// <summary>Joins a piece with as many of the following ones as a percentile needs, or as there are.</summary>
    public static PeriodImpact Extend(PeriodImpact period, IReadOnlyList<PeriodImpact> all, MetricDefinition metric)
    {
        while (!HasEnoughRequests(period, metric) && FindNext(period, all) is { } next)
        {
            period = Join(period, next);
        }

        return period;
    }

    /// <summary>Joins a piece with the following ones, up to a given piece.</summary>
    public static PeriodImpact ExtendTo(PeriodImpact period, IReadOnlyList<PeriodImpact> all, int lastPiece)
    {
        while (period.LastPiece < lastPiece && FindNext(period, all) is { } next)
        {
            period = Join(period, next);
        }

        return period;
    }

    private static long GetOffset(int piece) => FirstLength * ((1L << (piece - 1)) - 1);

    private static PeriodImpact? FindNext(PeriodImpact period, IReadOnlyList<PeriodImpact> all) => period.Id.Piece == 0
        ? null
        : all.FirstOrDefault(other => other.Id == period.Id with { Piece = period.LastPiece + 1 });

    // Only the percentiles and the shares of harm are estimated for the result.
    private static PeriodImpact Join(PeriodImpact first, PeriodImpact next)
    {
        var joined = first with
        {
            LastPiece = next.LastPiece,
            Seconds = first.Seconds + next.Seconds,
            Counts = first.Counts.ToDictionary(one => one.Key, one => one.Value + next.Counts[one.Key]),
            Gets = PooledLatencies.Combine([first.Gets, next.Gets]),
            Puts = PooledLatencies.Combine([first.Puts, next.Puts]),
            FailedReadWaits = PooledLatencies.Combine([first.FailedReadWaits, next.FailedReadWaits]),
            FailedWriteWaits = PooledLatencies.Combine([first.FailedWriteWaits, next.FailedWriteWaits]),
        };
        var values = MetricCatalog.OverTime.Select(metric => metric.Quantile is { } quantile
            ? SlicePool.EstimatePercentile(joined.GetLatencies(metric.IsForWrites), quantile)
            : EstimateShare(joined, metric));
        return joined with { Estimates = first.Estimates with { Until = next.Estimates.Until, Values = [.. values] } };
    }

    private static MetricValue? EstimateShare(PeriodImpact period, MetricDefinition metric) =>
        period.Counts.FirstOrDefault(one => one.Key.GetMetric() == metric).Value is { Trials: > 0 } counts
            ? new MetricValue(counts.Share, counts.Wilson())
            : null;
}
