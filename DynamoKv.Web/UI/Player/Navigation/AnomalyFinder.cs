namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>Finds anomalies in a run, such as failed assertions, failed requests, crashes and disk errors.</summary>
public static class AnomalyFinder
{
    private const int ReadBatchSize = 2_000;

    /// <summary>
    /// Returns the first anomaly after the cursor, wrapping around at the end. Returns null if there is none.
    /// </summary>
    /// <param name="violations">The events at which assertions failed.</param>
    public static long? FindNext(IClusterLog session, long cursor, IReadOnlyCollection<long> violations) =>
        FindInRange(session, cursor + 1, session.LastEvent, violations) ?? FindInRange(session, session.FirstEvent, cursor, violations);

    public static bool IsAnomaly(TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.ClientAnswered answered => OperationView.StateOf(answered) != OperationState.Succeeded,
        WorldEvent.ClientLeft or TraceEvent.WriteRefused or TraceEvent.RowDamaged or TraceEvent.HintDropped or WorldEvent.NodeCrashed => true,
        _ => false,
    };

    private static long? FindInRange(IClusterLog session, long first, long last, IReadOnlyCollection<long> violations)
    {
        for (var from = first; from <= last; from += ReadBatchSize)
        {
            var entries = session.ReadLog(from, (int)Math.Min(ReadBatchSize, last - from + 1));
            if (entries.FirstOrDefault(entry => violations.Contains(entry.Number) || IsAnomaly(entry.What)) is { } found)
            {
                return found.Number;
            }
        }

        return null;
    }
}
