namespace DynamoKv.Web.Api;

/// <summary>
/// Puts what the members of a real cluster have kept of a key between the lines that the log here has of it: that log
/// has only what happened while somebody watched.
/// </summary>
internal static class KeptEvents
{
    /// <summary>
    /// The same event has about the same time in both: clocks differ, and the log's times never go back.
    /// </summary>
    private static readonly TimeSpan Same = TimeSpan.FromSeconds(2);

    /// <summary>Both, the oldest first; of what the log has too, the line of the log.</summary>
    /// <param name="lines">The lines of the log, in order.</param>
    /// <param name="kept">What members have kept, in order.</param>
    public static List<LogEntry> Merge(IReadOnlyList<LogEntry> lines, IEnumerable<LogEntry> kept)
    {
        var missing = new Queue<LogEntry>(kept.Where(one => !lines.Any(line => IsSame(line, one))));
        var merged = new List<LogEntry>(lines.Count + missing.Count);
        foreach (var line in lines)
        {
            while (missing.TryPeek(out var next) && next.At <= line.At)
            {
                merged.Add(missing.Dequeue());
            }

            merged.Add(line);
        }

        merged.AddRange(missing);
        return merged;
    }

    private static bool IsSame(LogEntry line, LogEntry kept) =>
        line.Node == kept.Node && line.What.GetType() == kept.What.GetType() && (line.HappenedAt - kept.At).Duration() < Same
        && EventSubject.OperationOf(line.What) == EventSubject.OperationOf(kept.What) && EventSubject.OwnerOf(line.What) == EventSubject.OwnerOf(kept.What);
}
