namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Finds the log events that belong to one client operation, including its messages.</summary>
public static class OperationEventFinder
{
    public const int MaxEventsSearched = 50_000;

    private const int ReadBatchSize = 1_000;

    /// <summary>
    /// Returns the operation's next event after the cursor, or null if there is none within the search limit.
    /// </summary>
    public static long? FindNext(IClusterLog session, long cursor, OperationId operation)
    {
        for (var from = cursor + 1; from <= session.LastEvent && from - cursor < MaxEventsSearched; from += ReadBatchSize)
        {
            if (session.ReadLog(from, ReadBatchSize).FirstOrDefault(entry => BelongsToOperation(entry.What, operation)) is { } found)
            {
                return found.Number;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the operation's last event before the cursor, or null if there is none within the search limit.
    /// </summary>
    public static long? FindPrevious(IClusterLog session, long cursor, OperationId operation)
    {
        for (var end = cursor; end > session.FirstEvent && cursor - end < MaxEventsSearched; end -= ReadBatchSize)
        {
            var from = Math.Max(session.FirstEvent, end - ReadBatchSize);
            if (session.ReadLog(from, (int)(end - from)).LastOrDefault(entry => BelongsToOperation(entry.What, operation)) is { } found)
            {
                return found.Number;
            }
        }

        return null;
    }

    public static bool BelongsToOperation(TraceEvent traceEvent, OperationId operation) =>
        EventSubject.BelongsTo(traceEvent, operation);
}
