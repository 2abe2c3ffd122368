namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>
/// Exports a run's event log in the default format of ShiViz (bestchai.bitbucket.io/shiviz). Each event takes two
/// lines: a description, then the host and its vector clock. These clocks count trace events and are unrelated to the
/// vector clocks of stored versions. Events that occur on no host, such as dropped messages and faults, are omitted.
/// </summary>
internal static class ShivizLog
{
    /// <summary>The default regular expression that ShiViz uses to parse an event.</summary>
    public const string Pattern = @"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

    /// <summary>Writes a log, or a prefix of a log, with LF line endings.</summary>
    /// <remarks>ShiViz's upload reads the first line as its expression, and the second as the delimiter of runs.</remarks>
    public static void Write(IEnumerable<LogEntry> log, TextWriter target)
    {
        ArgumentNullException.ThrowIfNull(log);
        ArgumentNullException.ThrowIfNull(target);
        target.Write($"{Pattern}\n\n");
        var clocks = new TraceVectorClocks();
        foreach (var entry in log)
        {
            if (GetHost(entry) is { } host)
            {
                target.Write($"{DescribeEvent(entry)}\n{host.Value} {clocks.RecordHostEvent(host, entry)}\n");
            }
            else
            {
                clocks.RecordNetworkEvent(entry.What);
            }
        }
    }

    // A dropped message has no host, even though its log entry names the receiver.
    private static NodeId? GetHost(LogEntry entry) => entry.What switch
    {
        WorldEvent.MessageDropped => null,
        WorldEvent.MessageSent sent => sent.Sender,
        WorldEvent.MessageDelivered delivered => delivered.Receiver,
        WorldEvent.MessageSeen seen => seen.Receiver,
        WorldEvent.NodeCrashed crashed => crashed.Node,
        WorldEvent.NodeRestarted restarted => restarted.Node,
        WorldEvent.NodePaused paused => paused.Node,
        WorldEvent.NodeResumed resumed => resumed.Node,
        WorldEvent.BatchCommitted batch => batch.Node,
        _ => entry.Node,
    };

    private static string DescribeEvent(LogEntry entry)
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"{entry.At.SinceStart.TotalSeconds:0.000000} s, event {entry.Number}: ").Append(entry.What switch
        {
            WorldEvent.MessageSent sent => $"sends {sent.Message.GetType().Name} to {sent.Receiver}",
            WorldEvent.MessageDelivered delivered => $"receives message {delivered.Number.ToString(CultureInfo.InvariantCulture)} from {delivered.Sender}",
            WorldEvent.MessageSeen seen => $"receives {seen.What} from {seen.Node}",
            _ => entry.What.GetType().Name,
        });
        if (entry.What is not WorldEvent && EventSubject.OwnerOf(entry.What) is { } other)
        {
            text.Append($" {other}");
        }

        if (EventSubject.KeyOf(entry.What) is { } key)
        {
            text.Append($" '{ReplaceControlCharacters(key.Text)}'");
        }

        return text.ToString();
    }

    private static string ReplaceControlCharacters(string text) => string.Concat(text.Select(c => char.IsControl(c) ? ' ' : c));
}
