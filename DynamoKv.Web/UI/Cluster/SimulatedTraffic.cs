using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Derives from a simulation's log the samples that a real cluster derives from its counters.</summary>
internal sealed class SimulatedTraffic(IClusterLog log)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Dictionary<OperationId, (Instant At, OperationKind Kind)> _started = [];
    private ImmutableList<TrafficSample> _samples = [];
    private Instant _measuredUntil;
    private long _readThrough;
    private long? _hints;

    /// <summary>Returns the samples, oldest first. A new sample replaces the list.</summary>
    public IReadOnlyList<TrafficSample> Measure(Instant now)
    {
        // One more interval supplies the arrival of requests that complete in the first visible one.
        var skipped = Math.Floor((now - _measuredUntil - TrafficPlots.Window) / Interval) - 2;
        if (skipped > 0)
        {
            _measuredUntil += skipped * Interval;
            (_readThrough, _samples, _hints) = (log.EventAt(_measuredUntil), [], null);
            _started.Clear();
            MeasureNextInterval();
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
        var requests = ReadRequests(log.ReadLog(_readThrough + 1, (int)(last - _readThrough)));
        _readThrough = last;
        _hints ??= log.SnapshotAt(last).Nodes.Values.Sum(node => (long)node.HintCount);
        var latencies = requests.Select(request => request.Milliseconds).OfType<double>().Order().ToArray();
        return new TrafficSample(_measuredUntil)
        {
            ReadsPerSecond = requests.Count(request => request.Kind == OperationKind.Get) / Interval.TotalSeconds,
            WritesPerSecond = requests.Count(request => request.Kind != OperationKind.Get) / Interval.TotalSeconds,
            ErrorsPerSecond = requests.Count(request => request.HasFailed) / Interval.TotalSeconds,
            P50Milliseconds = GetPercentile(50),
            P95Milliseconds = GetPercentile(95),
            P99Milliseconds = GetPercentile(99),
            PendingHints = _hints,
        };

        double? GetPercentile(int percent) =>
            latencies.Length == 0 ? null : latencies[(int)Math.Ceiling(latencies.Length * percent / 100.0) - 1];
    }

    private List<(OperationKind Kind, double? Milliseconds, bool HasFailed)> ReadRequests(
        IReadOnlyList<LogEntry> entries)
    {
        List<(OperationKind, double?, bool)> ended = [];
        foreach (var entry in entries)
        {
            switch (entry.What)
            {
                case TraceEvent.RequestEntered { Request: var request }:
                    _started[request.Operation] = (entry.At, request.Kind);
                    break;
                case TraceEvent.ClientAnswered { Response: var response }
                    when _started.Remove(response.Operation, out var start):
                    var hasFailed = OperationView.StateOf(response) != OperationState.Succeeded;
                    ended.Add((start.Kind, (entry.At - start.At).TotalMilliseconds, hasFailed));
                    break;
                case WorldEvent.NodeCrashed crashed:
                    foreach (var lost in _started.Where(open => open.Key.Entry == crashed.Node).ToArray())
                    {
                        _started.Remove(lost.Key);
                        ended.Add((lost.Value.Kind, null, true));
                    }

                    _hints = null;
                    break;
                case TraceEvent.OfHandoff:
                    _hints = null; // Counting needs a snapshot, so it happens only after a change.
                    break;
            }
        }

        return ended;
    }
}
