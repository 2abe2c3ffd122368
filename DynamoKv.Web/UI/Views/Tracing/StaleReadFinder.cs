using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Runs the staleness checker on one read and the recent writes to its key.</summary>
internal static class StaleReadFinder
{
    /// <summary>Returns the first acknowledged write that a read missed, or null if the read is not stale.</summary>
    public static ClientRequest? FindMissedWrite(TracedRequest read, List<TracedRequest> writes, VersionMode mode)
    {
        // The pictures show a response as soon as the entry node sends it, so the read must not wait for its client.
        var client = read is { Asked: { } asked, Client: { } name }
            ? new HistoryClient(name, Invoked: asked.At) { SentLine = asked.Number }
            : null;
        var log = writes.SelectMany(write => write.Entries.Prepend(write.Asked)).Concat(read.Entries).OfType<LogEntry>()
            .OrderBy(entry => entry.Number).Select(entry => entry with { At = entry.HappenedAt });
        var history = HistoryReader.Read(
            log, new() { Mode = mode, ClientOf = operation => operation == read.Request.Operation ? client : null });

        // A real cluster's log can lack the write that the read returned. The context shows if that write is newer.
        var missed = history.StaleReads.Stale.FirstOrDefault(stale =>
            stale.Read.Operation == read.Request.Operation.ToString()
            && !(history.HasCausalContexts && stale.Read.Observes(stale.Missed))).Missed;
        return writes.Find(write => write.Request.Operation.ToString() == missed?.Operation)?.Request;
    }
}
