using DynamoKv.Engine.Hosting.Clocks;

namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>
/// Delivers a real node's trace events to listeners and keeps the recent events of each key. Only
/// <see cref="Subscribe"/> may be called from outside the event loop.
/// </summary>
internal sealed class NodeTraceRecorder(NodeHostOptions options, HostClock clock)
{
    private readonly Outbox _tracingOutbox = new(isTracing: true);
    private readonly Outbox _changesOnlyOutbox = new(isTracing: false) { IsNotingChanges = options.MaxEventsOfKey > 0 };
    private readonly Outbox _untracedOutbox = new(isTracing: false);
    private readonly TraceListenerRegistry _listeners = new();
    private readonly EventRecordingThrottle _throttle = new(options.MaxEventsKept / 2);
    private readonly KeyEventHistory _recentEvents =
        new(options.MaxEventsOfKey, options.MaxEventsKept, options.MaxBytesOfEvents);

    /// <summary>The clock that timestamps events, or null to use the node's wall clock.</summary>
    public TimeProvider? EventTime { get; set; }

    public IDisposable Subscribe(Action<TracedStep> listener) => _listeners.Subscribe(listener);

    public IReadOnlyList<TracedStep> GetRecentEvents(Key key) => _recentEvents.GetEvents(key);

    /// <summary>Returns an empty outbox for the next batch, set to collect only the required events.</summary>
    public Outbox NextOutbox()
    {
        _throttle.AdvanceTime(clock.Elapsed);
        var outbox = _listeners.HasListeners ? _tracingOutbox : _throttle.IsSuspended ? _untracedOutbox : _changesOnlyOutbox;
        outbox.Clear();
        return outbox;
    }

    public void Record(Outbox outbox)
    {
        var kept = 0;
        var now = EventTime is null ? clock.WallTime : HostClock.ReadWallClock(EventTime);
        for (var index = 0; index < outbox.Traced.Count; index++)
        {
            var step = new TracedStep(now, outbox.Traced[index]);
            kept += !_throttle.IsSuspended && _recentEvents.TryRecord(step) ? 1 : 0;
            if (outbox.IsTracing)
            {
                _listeners.Publish(step);
            }
        }

        if (_throttle.CountAndSuspendIfOverLimit(clock.Elapsed, kept))
        {
            _recentEvents.Clear();
        }
    }
}
