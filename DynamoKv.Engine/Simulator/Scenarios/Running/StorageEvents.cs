namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Identifies the log events that change what a node has on disk.</summary>
internal static class StorageEvents
{
    /// <summary>Returns the keys whose committed row an event wrote on its node.</summary>
    public static ImmutableArray<Key> GetWrittenKeys(LogEntry entry) => entry.What switch
    {
        TraceEvent.VersionsStored { IsBuffered: false } stored => [stored.Key],
        TraceEvent.RowsFlushed flushed => flushed.Keys,
        _ => [],
    };

    /// <summary>Returns the keys whose committed row an event wrote or removed on its node.</summary>
    public static ImmutableArray<Key> GetChangedKeys(LogEntry entry) =>
        entry.What is TraceEvent.RowRemoved removed ? [removed.Key] : GetWrittenKeys(entry);

    /// <summary>Returns the hint that an event removed from its node, or null if it removed none.</summary>
    public static (NodeId Target, Key Key)? GetRemovedHint(LogEntry entry) => entry.What switch
    {
        TraceEvent.HintDelivered hint => (hint.Target, hint.Key),
        TraceEvent.HintDropped hint => (hint.Target, hint.Key),
        TraceEvent.HintRedirected hint => (hint.Target, hint.Key),
        _ => null,
    };

    /// <summary>Returns the time of the last matching event at or after a given time, or null if none.</summary>
    public static Instant? FindLast(IObservedCluster run, Instant since, Func<LogEntry, bool> matches)
    {
        var log = run.Log;
        for (var index = log.Count - 1; index >= 0; index--)
        {
            if (run.IsTraffic(index))
            {
                continue;
            }

            var entry = log[index];
            if (entry.At < since)
            {
                break;
            }

            if (matches(entry))
            {
                return entry.At;
            }
        }

        return null;
    }
}
