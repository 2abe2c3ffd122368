using DynamoKv.Web.UI.Views.Flow.Geometry;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>A range of log entries that ends at the cursor and contains the newest messages.</summary>
/// <param name="InitialSnapshot">The cluster snapshot before the first entry.</param>
public sealed record FlowLogWindow(ClusterSnapshot InitialSnapshot, IReadOnlyList<LogEntry> Entries, bool HasOlderEntries)
{
    /// <summary>The maximum number of log entries to scan.</summary>
    public const int MaxEntries = 60_000;

    private const int ChunkSize = 2_000;

    /// <summary>Reads the log backward from the cursor until the requested number of messages is found.</summary>
    /// <param name="oldest">An entry to include if the limits allow, or null.</param>
    /// <param name="groups">The operation groups whose messages count only once, or null.</param>
    public static FlowLogWindow Read(
        IClusterLog session, long cursor, int messageCount, bool isBackgroundShown, long? oldest = null, FlowOperationGroups? groups = null)
    {
        bool IsCountedMessage(LogEntry entry) => IsMessage(entry, isBackgroundShown) && groups?.IsVisible(entry) != false;

        var first = cursor + 1;
        var found = 0;
        var chunks = new List<IReadOnlyList<LogEntry>>();
        while (first > session.FirstEvent && (found < messageCount || first > oldest) && found < FlowScene.MaxMessages && cursor - first < MaxEntries)
        {
            var from = Math.Max(session.FirstEvent, first - ChunkSize);
            var chunk = session.ReadLog(from, (int)(first - from));
            if (chunk.Count == 0)
            {
                break;
            }

            chunks.Add(chunk);
            found += chunk.Count(IsCountedMessage);
            first = chunk[0].Number;
        }

        chunks.Reverse();
        var entries = TrimOldest([.. chunks.SelectMany(chunk => chunk)], found - messageCount, IsCountedMessage, oldest ?? long.MaxValue);
        var start = entries.Count == 0 ? cursor : entries[0].Number - 1;
        return new FlowLogWindow(session.SnapshotAt(start), entries, start >= session.FirstEvent);
    }

    /// <summary>
    /// Removes the oldest excess messages and the entries before them. For a real cluster, also removes the initial
    /// idle period, which can last hours.
    /// </summary>
    private static List<LogEntry> TrimOldest(List<LogEntry> entries, int surplus, Func<LogEntry, bool> isCounted, long oldest)
    {
        var start = 0;
        while (surplus > 0 && start < entries.Count && entries[start].Number < oldest)
        {
            surplus -= isCounted(entries[start]) ? 1 : 0;
            start++;
        }

        start = entries.FindIndex(start, entry => entry.What is not WorldEvent.OfLive or WorldEvent.MessageSeen) is >= 0 and var first ? first : start;
        return start == 0 ? entries : entries[start..];
    }

    private static bool IsMessage(LogEntry entry, bool isBackgroundShown) => entry.What switch
    {
        WorldEvent.MessageSent sent => isBackgroundShown || MessageStyles.GetStyle(sent.Message) is not (MessageStyle.Background or MessageStyle.Ping),
        WorldEvent.MessageSeen => true,
        _ => false,
    };
}
