using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// One run's metrics, computed from its history. Latency percentiles are exact and cover only successful operations. A
/// percentile is null if there are too few samples.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunMetrics
{
    /// <summary>
    /// The number of client operations that succeeded. An operation counts once, even if the client retried it.
    /// </summary>
    public required int Done { get; init; }

    /// <summary>The number of client operations that failed.</summary>
    public required int Failed { get; init; }

    /// <summary>The number of client operations whose outcome is unknown.</summary>
    public required int Unknown { get; init; }

    /// <summary>
    /// The total number of attempts that clients made, including retries, or 0 if attempts were not counted.
    /// </summary>
    public int Attempts { get; init; }

    /// <summary>
    /// The average number of attempts per operation, or null if there were no operations or attempts were not counted.
    /// </summary>
    public double? Amplification => Attempts == 0 || Done + Failed + Unknown == 0 ? null : (double)Attempts / (Done + Failed + Unknown);

    /// <summary>
    /// The number of successful operations per second. Only the second half of the period in which clients sent
    /// requests is measured, to exclude the warm-up. Null if that period has zero length.
    /// </summary>
    public double? Rate { get; init; }

    /// <summary>The number of reads that were checked for staleness.</summary>
    public required int Reads { get; init; }

    /// <summary>
    /// The number of stale reads. A read is stale if it misses a write that was acknowledged before the read began.
    /// </summary>
    public required int Stale { get; init; }

    /// <summary>The largest number of siblings (concurrent live versions) returned by a single read.</summary>
    public required int MostSiblings { get; init; }

    /// <summary>The median read latency, in milliseconds.</summary>
    public double? GetP50 { get; init; }

    /// <summary>The 99th percentile read latency, in milliseconds.</summary>
    public double? GetP99 { get; init; }

    /// <summary>The 99.9th percentile read latency, in milliseconds.</summary>
    public double? GetP999 { get; init; }

    /// <summary>The median write latency, in milliseconds.</summary>
    public double? PutP50 { get; init; }

    /// <summary>The 99th percentile write latency, in milliseconds.</summary>
    public double? PutP99 { get; init; }

    /// <summary>The 99.9th percentile write latency, in milliseconds.</summary>
    public double? PutP999 { get; init; }

    public static RunMetrics Of(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var gets = MeasureLatencies(history, HistoryKind.Read);
        return Create(history, gets, puts: MeasureLatencies(history, HistoryKind.Write, HistoryKind.Add));
    }

    internal static RunMetrics Create(History history, LatencyReport gets, LatencyReport puts)
    {
        var service = new Availability().Measure(history);
        var stale = new Staleness().Measure(history);
        return new RunMetrics
        {
            Done = service.Done,
            Failed = service.Failed,
            Unknown = service.Unknown,
            Attempts = history.Rows.Count(row => row.IsRequest),
            Rate = ComputeThroughput(history),
            Reads = stale.Reads,
            Stale = stale.Stale.Length,
            MostSiblings = history.Rows.Select(row => row.SetVersionCount ?? row.LiveCount).DefaultIfEmpty(0).Max(),
            GetP50 = GetQuantileIfEnoughSamples(gets, 0.5),
            GetP99 = GetQuantileIfEnoughSamples(gets, 0.99),
            GetP999 = GetQuantileIfEnoughSamples(gets, 0.999),
            PutP50 = GetQuantileIfEnoughSamples(puts, 0.5),
            PutP99 = GetQuantileIfEnoughSamples(puts, 0.99),
            PutP999 = GetQuantileIfEnoughSamples(puts, 0.999),
        };
    }

    private static double? ComputeThroughput(History history)
    {
        var rows = history.Rows.Where(row => row.Operation != HistoryRow.PreloadOperation).ToList();
        if (rows.Count == 0)
        {
            return null;
        }

        var completionTimes = HistoryIntent.Of(history).Select(intent => intent.DoneBy?.Returned);
        var (first, last) = (rows.Min(row => row.Invoked), rows.Max(row => row.Invoked));
        var half = (last - first) / 2;
        return half > TimeSpan.Zero ? completionTimes.Count(completedAt => completedAt > first + half && completedAt <= last) / half.TotalSeconds : null;
    }

    /// <summary>
    /// Returns latency histograms keyed by "get" and "put", in the format of <see cref="TimeCounts.ToNumbers"/>, for
    /// pooling across runs.
    /// </summary>
    public static SortedDictionary<string, long[]> WaitsOf(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return new SortedDictionary<string, long[]>(StringComparer.Ordinal)
        {
            ["get"] = MeasureLatencies(history, HistoryKind.Read).ToHistogram(),
            ["put"] = MeasureLatencies(history, HistoryKind.Write, HistoryKind.Add).ToHistogram(),
        };
    }

    internal static LatencyReport MeasureLatencies(History history, params HistoryKind[] kinds) =>
        new Latency { Max = TimeSpan.MaxValue, Kinds = [.. kinds], SkipsHeldOperations = true }.Measure(history);

    private static double? GetQuantileIfEnoughSamples(LatencyReport latencies, double share) =>
        latencies.Sorted.Length < TimeCounts.NeededFor(share) ? null : latencies.Quantile(share)?.TotalMilliseconds;
}
