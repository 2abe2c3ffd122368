namespace DynamoKv.Web.UI.Views.Log;

/// <summary>Finds a lost message in the log, because snapshots contain only the messages in flight.</summary>
internal static class LostMessageFinder
{
    private const int EventsPerRead = 500;
    private const int MaxSearchedEvents = 10_000;

    /// <summary>Returns the recent event that dropped a message, or null if there is none up to the cursor.</summary>
    public static WorldEvent.MessageDropped? Find(IClusterLog log, long message, long cursor)
    {
        for (var last = cursor; last >= log.FirstEvent && cursor - last < MaxSearchedEvents; last -= EventsPerRead)
        {
            var first = Math.Max(log.FirstEvent, last - EventsPerRead + 1);
            var end = log.ReadLog(first, (int)(last - first + 1)).Select(entry => entry.What).LastOrDefault(what =>
                (what as WorldEvent.MessageDropped)?.Number == message
                || (what as WorldEvent.MessageDelivered)?.Number == message);
            if (end is not null)
            {
                return end as WorldEvent.MessageDropped;
            }
        }

        return null;
    }
}
