using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Playback;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Samples a simulation's traffic. Rates cover one interval, and latencies cover the Lab's window.</summary>
internal sealed class SimulatedTraffic(IClusterLog log)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LatencyWindow = TimeSpan.FromSeconds(TrafficMeter.Seconds);

    private RequestTracker _requests = new();
    private ImmutableList<TrafficSample> _samples = [];
    private Instant _measuredUntil;
    private long _readThrough;
    private long? _hints;

    /// <summary>Returns the samples, oldest first. A new sample replaces the list.</summary>
    public IReadOnlyList<TrafficSample> Measure(Instant now)
    {
        var skipped = Math.Floor((now - _measuredUntil - TrafficPlots.Window) / Interval) - 1;
        if (skipped > 0)
        {
            _measuredUntil += skipped * Interval;
            (_requests, _samples, _hints) = (new RequestTracker(), [], null);

            // The first sample needs the start of each request that ended in its window.
            _readThrough = log.EventAt(_measuredUntil + (-2 * LatencyWindow));
        }

        while (_measuredUntil + Interval <= now)
        {
            _samples = _samples.RemoveAll(old => now - old.At > TrafficSample.Retention).Add(MeasureNextInterval());
        }

        return _samples;
    }

    private TrafficSample MeasureNextInterval()
    {
        _measuredUntil += Interval;
        var last = log.EventAt(_measuredUntil);
        foreach (var entry in log.ReadLog(_readThrough + 1, (int)(last - _readThrough)))
        {
            _requests.Add(entry);
            if (entry.What is TraceEvent.OfHandoff or WorldEvent.NodeCrashed)
            {
                _hints = null; // Counting needs a snapshot, so it happens only after a change.
            }
        }

        _readThrough = last;
        _hints ??= log.SnapshotAt(last).Nodes.Values.Sum(node => (long)node.HintCount);
        _requests.Forget(attempt => _measuredUntil - attempt.End?.At.LoggedAt > LatencyWindow);
        var (counts, latencies) = (RecordLast(Interval), RecordLast(LatencyWindow));
        return new TrafficSample(_measuredUntil)
        {
            ReadsPerSecond = MetricCatalog.ReadsPerSecond.Measure(counts),
            WritesPerSecond = MetricCatalog.WritesPerSecond.Measure(counts),
            ErrorsPerSecond = MetricCatalog.UnsuccessfulPerSecond.Measure(counts),
            P50Milliseconds = MetricCatalog.MeasureLatency(latencies, 0.5),
            P95Milliseconds = MetricCatalog.MeasureLatency(latencies, 0.95),
            P99Milliseconds = MetricCatalog.MeasureLatency(latencies, 0.99),
            PendingHints = _hints,
        };
    }

    private RunSlice RecordLast(TimeSpan length) =>
        RequestTracker.ToSlice(_requests.FindEnded(after: _measuredUntil + -length), length);
}
