namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Scans a log incrementally for the latest fault and client write.</summary>
/// <param name="keys">The keys whose last write time is tracked individually.</param>
internal sealed class LastActivityTracker(IReadOnlyCollection<Key> keys)
{
    private Dictionary<Key, Instant> _lastWriteTimes = []; // Never enumerated, so ordering cannot affect a run.
    private int _nextEventIndex;

    /// <summary>The time of the last fault, heal, crash, restart or membership commit, or null if none.</summary>
    public Instant? LastFaultTime { get; private set; }

    /// <summary>The time of the last put or delete request, or null if there was none.</summary>
    public Instant? LastWriteTime { get; private set; }

    /// <summary>The number of events that have set <see cref="LastFaultTime"/>.</summary>
    public long FaultEventCount { get; private set; }

    public Instant? GetLastWriteTime(Key key) => _lastWriteTimes.TryGetValue(key, out var at) ? at : null;

    public LastActivityTracker Clone()
    {
        var copy = (LastActivityTracker)MemberwiseClone();
        copy._lastWriteTimes = new(_lastWriteTimes);
        return copy;
    }

    public void ProcessNewEvents(IObservedCluster run, ReplicationBacklog? backlog)
    {
        for (var log = run.Log; _nextEventIndex < log.Count; _nextEventIndex++)
        {
            if (!run.IsTraffic(_nextEventIndex))
            {
                var entry = log[_nextEventIndex];
                ProcessEvent(entry);
                backlog?.Record(entry);
            }
        }
    }

    private void ProcessEvent(LogEntry entry)
    {
        switch (entry.What)
        {
            case TraceEvent.RequestEntered { Request: { Kind: not OperationKind.Get } request }:
                LastWriteTime = entry.At;
                if (keys.Contains(request.Key))
                {
                    _lastWriteTimes[request.Key] = entry.At;
                }

                break;
            case WorldEvent.FaultInjected or WorldEvent.FaultHealed or WorldEvent.NodeCrashed or WorldEvent.NodeRestarted
                or WorldEvent.NodePaused or WorldEvent.NodeResumed or WorldEvent.BitFlipped
                or WorldEvent.MessageDropped { Reason: DropReason.ByHand } or TraceEvent.PlanEmptied { IsCommitted: true }:
                LastFaultTime = entry.At;
                FaultEventCount++;
                break;
            default:
                break;
        }
    }
}
