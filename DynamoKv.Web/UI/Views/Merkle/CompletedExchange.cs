namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>An anti-entropy exchange that repaired differences between two replicas.</summary>
/// <param name="StartSnapshot">The cluster when the exchange started, or null if that event is not in the log.</param>
internal sealed record CompletedExchange(TraceEvent.ExchangeEnded EndEvent, ClusterSnapshot? StartSnapshot)
{
    private const int EventsPerRead = 500;

    /// <summary>Returns the pair's exchange that ends at this event, or null if there is none.</summary>
    public static CompletedExchange? FindEndingAt(IClusterLog log, long eventNumber, ReplicaPair pair) =>
        log.ReadLog(eventNumber, 1) is [{ Node: { } source, What: TraceEvent.ExchangeEnded ended }]
        && ended is { IsDryRun: false, Counts.Differing: > 0 }
        && (pair == new ReplicaPair(source, ended.Peer) || pair == new ReplicaPair(ended.Peer, source))
            ? new CompletedExchange(ended, FindStartSnapshot(log, ended.Exchange, eventNumber))
            : null;

    private static ClusterSnapshot? FindStartSnapshot(IClusterLog log, ExchangeId exchange, long endEvent)
    {
        for (var end = endEvent; end > 1; end -= EventsPerRead)
        {
            var first = Math.Max(1, end - EventsPerRead);
            var start = log.ReadLog(first, (int)(end - first))
                .LastOrDefault(entry => (entry.What as TraceEvent.ExchangeStarted)?.Exchange == exchange);
            if (start is not null)
            {
                return log.SnapshotAt(start.Number);
            }
        }

        return null;
    }
}
