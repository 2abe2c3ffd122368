using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>
/// Turns the members' cumulative counters into a bounded series of samples. Members are polled only on demand, so a
/// period without polls becomes a gap, not an average. Not thread-safe.
/// </summary>
internal sealed class TrafficHistory
{
    /// <summary>Members are polled every second, so every second poll produces a sample.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(10);

    private Dictionary<NodeId, MemberCounters?> _previous = [];

    /// <summary>The samples, oldest first. The list is replaced when a sample is added.</summary>
    public ImmutableList<TrafficSample> Samples { get; private set; } = [];

    /// <param name="members">Each member's latest counters, or null for a member that is not responding.</param>
    public void Record(Instant now, Dictionary<NodeId, MemberCounters?> members)
    {
        var elapsed = Samples.IsEmpty ? TimeSpan.MaxValue : now - Samples[^1].At;
        if (elapsed < TimeSpan.Zero)
        {
            (Samples, elapsed) = ([], TimeSpan.MaxValue); // The system clock was set back.
        }

        if (elapsed < MinInterval)
        {
            return;
        }

        var sample = elapsed > MaxInterval ? new TrafficSample(now) : Measure(now, members);
        Samples = Samples.RemoveAll(old => now - old.At > TrafficSample.Retention).Add(sample);
        _previous = members;
    }

    private TrafficSample Measure(Instant now, Dictionary<NodeId, MemberCounters?> members)
    {
        List<(MemberCounters Before, MemberCounters After)> intervals = [];
        List<long> hints = [];
        foreach (var (node, after) in members)
        {
            var before = _previous.GetValueOrDefault(node);
            if (after is null || after.At == before?.At)
            {
                continue;
            }

            hints.Add(after.PendingHints);
            if (before is { Requests: not null } && after.Requests is not null
                && before.StartedAt == after.StartedAt && after.At > before.At)
            {
                intervals.Add((before, after));
            }
        }

        var latencies = SumLatencies(intervals);
        return new TrafficSample(now)
        {
            IsPartial = intervals.Count(interval => HasLatencies(interval.After)) < members.Count,
            ReadsPerSecond = SumRates(counts => counts.Gets),
            WritesPerSecond = SumRates(counts => counts.Puts + counts.Deletes),
            ErrorsPerSecond = SumRates(counts => counts.Errors),
            P50Milliseconds = LatencyHistogram.GetPercentile(latencies, 50),
            P95Milliseconds = LatencyHistogram.GetPercentile(latencies, 95),
            P99Milliseconds = LatencyHistogram.GetPercentile(latencies, 99),
            PendingHints = hints.Count == 0 ? null : hints.Sum(),
        };

        double? SumRates(Func<ClientRequestCounts, long> count) => intervals.Count == 0 ? null : intervals.Sum(one =>
            (count(one.After.Requests!) - count(one.Before.Requests!)) / (one.After.At - one.Before.At).TotalSeconds);
    }

    private static long[] SumLatencies(List<(MemberCounters Before, MemberCounters After)> intervals)
    {
        var sums = new long[LatencyHistogram.BucketCount];
        foreach (var (before, after) in intervals.Where(one => HasLatencies(one.Before) && HasLatencies(one.After)))
        {
            for (var bucket = 0; bucket < sums.Length; bucket++)
            {
                sums[bucket] += after.Latencies![bucket] - before.Latencies![bucket];
            }
        }

        return sums;
    }

    private static bool HasLatencies(MemberCounters counters) =>
        counters.Latencies?.Count == LatencyHistogram.BucketCount;
}
