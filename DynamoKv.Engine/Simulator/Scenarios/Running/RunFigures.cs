using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// The numbers of one run, all counted from its history. Quantiles are exact, over operations that were done; null:
/// there were none, or too few for that percentile.
/// </summary>
public sealed record RunFigures
{
    /// <summary>Operations that clients wanted and that were done; one counts once, however often its client tried.</summary>
    public required int Done { get; init; }

    /// <summary>Operations that were not.</summary>
    public required int Failed { get; init; }

    /// <summary>Operations of which nobody knows.</summary>
    public required int Unknown { get; init; }

    /// <summary>How often clients tried in all; more than the three above together where they tried again. 0: nobody counted.</summary>
    public int Attempts { get; init; }

    /// <summary>How often a client tried for one operation, in the mean; null: nobody counted, or nothing was wanted.</summary>
    public double? Amplification => Attempts == 0 || Done + Failed + Unknown == 0 ? null : (double)Attempts / (Done + Failed + Unknown);

    /// <summary>Operations that were done in a second, in the second half of the time in which clients asked: the first fills the lines. Null: there was no such time.</summary>
    public double? Rate { get; init; }

    /// <summary>Reads that were judged for staleness.</summary>
    public required int Reads { get; init; }

    /// <summary>Reads that missed an acknowledged write.</summary>
    public required int Stale { get; init; }

    /// <summary>The most live versions that a read showed.</summary>
    public required int MostSiblings { get; init; }

    /// <summary>Median of reads, in ms.</summary>
    public double? GetP50 { get; init; }

    /// <summary>99th percentile of reads, in ms.</summary>
    public double? GetP99 { get; init; }

    /// <summary>99.9th percentile of reads, in ms.</summary>
    public double? GetP999 { get; init; }

    /// <summary>Median of writes, in ms.</summary>
    public double? PutP50 { get; init; }

    /// <summary>99th percentile of writes, in ms.</summary>
    public double? PutP99 { get; init; }

    /// <summary>99.9th percentile of writes, in ms.</summary>
    public double? PutP999 { get; init; }

    /// <summary>Counts them.</summary>
    public static RunFigures Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var service = new Availability().Measure(history);
        var stale = new Staleness().Measure(history);
        var (gets, puts) = (Waits(history, HistoryKind.Read), Waits(history, HistoryKind.Write, HistoryKind.Add));
        return new RunFigures
        {
            Done = service.Done,
            Failed = service.Failed,
            Unknown = service.Unknown,
            Attempts = history.Rows.Count(row => !row.IsUnasked),
            Rate = RateOf(history),
            Reads = stale.Reads,
            Stale = stale.Stale.Length,
            MostSiblings = history.Rows.Select(row => row.LiveCount).DefaultIfEmpty(0).Max(),
            GetP50 = Quantile(gets, 0.5),
            GetP99 = Quantile(gets, 0.99),
            GetP999 = Quantile(gets, 0.999),
            PutP50 = Quantile(puts, 0.5),
            PutP99 = Quantile(puts, 0.99),
            PutP999 = Quantile(puts, 0.999),
        };
    }

    private static double? RateOf(History history)
    {
        if (!history.Rows.Any())
        {
            return null;
        }

        var answers = HistoryIntent.Of(history).Select(intent => intent.DoneBy?.Returned).OfType<Instant>();
        var (first, last) = (history.Rows.Min(row => row.Invoked), history.Rows.Max(row => row.Invoked));
        var half = (last - first) / 2;
        return half > TimeSpan.Zero ? answers.Count(answer => answer > first + half && answer <= last) / half.TotalSeconds : null;
    }

    /// <summary>
    /// How long clients waited for gets and for puts, as <see cref="TimeCounts.ToNumbers"/> has it, by "get" and "put":
    /// runs are put together by them.
    /// </summary>
    public static SortedDictionary<string, long[]> WaitsOf(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return new SortedDictionary<string, long[]>(StringComparer.Ordinal)
        {
            ["get"] = TimeCounts.Of(Waits(history, HistoryKind.Read).Sorted).ToNumbers(),
            ["put"] = TimeCounts.Of(Waits(history, HistoryKind.Write, HistoryKind.Add).Sorted).ToNumbers(),
        };
    }

    private static LatencyReport Waits(History history, params HistoryKind[] kinds) =>
        new Latency { Max = TimeSpan.MaxValue, Kinds = [.. kinds] }.Measure(history);

    private static double? Quantile(LatencyReport waits, double share) =>
        waits.Sorted.Length < TimeCounts.NeededFor(share) ? null : waits.Quantile(share)?.TotalMilliseconds;
}
