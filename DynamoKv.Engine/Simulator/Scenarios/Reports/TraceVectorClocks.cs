namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Tracks the vector clocks of hosts and in-flight messages for a ShiViz trace.</summary>
internal sealed class TraceVectorClocks
{
    // How far back, in events of operations, the sending of an inferred message is found.
    private const int MaxRememberedEvents = 50_000;

    // This dictionary is never enumerated, so its order cannot affect the output.
    private readonly Dictionary<NodeId, SortedDictionary<NodeId, long>> _hostClocks = [];
    private readonly Dictionary<long, KeyValuePair<NodeId, long>[]> _inFlightClocks = []; // Keyed by message number.
    // A real cluster's log has no send events. An inferred message names the sender's event as its cause instead.
    private readonly Dictionary<long, KeyValuePair<NodeId, long>[]> _recentClocks = []; // Keyed by event number.
    private readonly Queue<long> _recentEvents = new();

    /// <summary>Records an event and returns the host's clock as JSON, with the host's own entry first.</summary>
    public string RecordHostEvent(NodeId host, LogEntry logged)
    {
        var traceEvent = logged.What;
        if (!_hostClocks.TryGetValue(host, out var clock))
        {
            _hostClocks[host] = clock = [];
        }

        if (traceEvent is WorldEvent.MessageDelivered delivered && _inFlightClocks.Remove(delivered.Number, out var senderClock))
        {
            Merge(clock, senderClock);
        }

        if (traceEvent is WorldEvent.MessageSeen && _recentClocks.TryGetValue(logged.Cause, out var causeClock))
        {
            Merge(clock, causeClock);
        }

        clock[host] = clock.GetValueOrDefault(host) + 1;
        if (traceEvent is WorldEvent.MessageSent sent)
        {
            _inFlightClocks[sent.Number] = [.. clock];
        }
        else if (traceEvent is not WorldEvent && EventSubject.OperationOf(traceEvent) is not null)
        {
            Remember(logged.Number, clock);
        }

        return $"{{{string.Join(", ", clock.OrderBy(entry => entry.Key == host ? 0 : 1).Select(FormatEntry))}}}";
    }

    /// <summary>Copies the clock of a duplicated message, or discards the clock of a dropped message.</summary>
    public void RecordNetworkEvent(TraceEvent traceEvent)
    {
        if (traceEvent is WorldEvent.MessageDuplicated copy && _inFlightClocks.TryGetValue(copy.Number, out var clock))
        {
            _inFlightClocks[copy.CopyNumber] = clock;
        }
        else if (traceEvent is WorldEvent.MessageDropped dropped)
        {
            _inFlightClocks.Remove(dropped.Number);
        }
    }

    private void Remember(long eventNumber, SortedDictionary<NodeId, long> clock)
    {
        _recentClocks[eventNumber] = [.. clock];
        _recentEvents.Enqueue(eventNumber);
        if (_recentEvents.Count > MaxRememberedEvents)
        {
            _recentClocks.Remove(_recentEvents.Dequeue());
        }
    }

    private static void Merge(SortedDictionary<NodeId, long> clock, KeyValuePair<NodeId, long>[] other)
    {
        foreach (var (host, count) in other)
        {
            clock[host] = Math.Max(clock.GetValueOrDefault(host), count);
        }
    }

    private static string FormatEntry(KeyValuePair<NodeId, long> entry) =>
        string.Create(CultureInfo.InvariantCulture, $"\"{entry.Key.Value}\": {entry.Value}");
}
