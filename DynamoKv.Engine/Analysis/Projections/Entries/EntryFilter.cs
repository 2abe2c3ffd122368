namespace DynamoKv.Engine.Projections.Entries;

/// <summary>Selects event log entries. Criteria that are null are ignored.</summary>
internal sealed record EntryFilter
{
    private const int MaxCauseDepth = 32; // The maximum number of events to trace back from a response to its request.

    public static EntryFilter All { get; } = new();

    /// <summary>The number of the first entry to include, or null to start at the oldest entry.</summary>
    public long? First { get; init; }

    /// <summary>The number of the last entry to include, or null to end at the newest entry.</summary>
    public long? Last { get; init; }

    public EntryKind? Kind { get; init; }

    /// <summary>Matches entries that this node emitted or that refer to this node.</summary>
    public NodeId? Node { get; init; }

    /// <summary>Matches entries that refer to this key or belong to a client operation on this key.</summary>
    public Key? Key { get; init; }

    /// <summary>Matches the entries of this client operation, including its message deliveries.</summary>
    public OperationId? Operation { get; init; }

    /// <summary>Text that the formatted entry must contain, ignoring case. If empty, all entries match.</summary>
    public string Text { get; init; } = string.Empty;

    /// <summary>Returns true if the entry meets all criteria.</summary>
    /// <param name="find">Looks up an entry by number. Returns null if the entry is no longer retained.</param>
    /// <param name="line">Formats an entry as a line of text.</param>
    public bool Fits(LogEntry entry, Func<long, LogEntry?> find, Func<LogEntry, string> line) =>
        (First is null || entry.Number >= First)
        && (Last is null || entry.Number <= Last)
        && (Kind is null || EntryKinds.Of(entry.What) == Kind)
        && (Node is not { } node || InvolvesNode(entry, node))
        && (Key is not { } key || Concerns(entry, key, find))
        && (Operation is not { } operation || BelongsTo(entry, operation, find))
        && (Text.Length == 0 || line(entry).Contains(Text, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns an entry's client operation. Deliveries and drops use that of the send event.</summary>
    public static OperationId? OperationOf(LogEntry entry, Func<long, LogEntry?> find) =>
        EventSubject.OperationOf(entry.What)
        ?? (IsMessageOutcome(entry.What) && find(entry.Cause) is { } cause ? EventSubject.OperationOf(cause.What) : null);

    public static bool Concerns(LogEntry entry, Key key, Func<long, LogEntry?> find)
    {
        if (EventSubject.Names(entry.What, key))
        {
            return true;
        }

        if (IsMessageOutcome(entry.What))
        {
            return find(entry.Cause) is { } sent && Concerns(sent, key, find);
        }

        // Quorum and completion events do not include the key, so search the events that caused them.
        return EventSubject.KeyOf(entry.What) is null && EventSubject.OperationOf(entry.What) is { } operation
            && CausesOf(entry, find).Take(MaxCauseDepth)
                .FirstOrDefault(cause => EventSubject.KeyOf(cause.What) is not null && EventSubject.OperationOf(cause.What) == operation) is { } named
            && EventSubject.KeyOf(named.What) == key;
    }

    /// <summary>Enumerates the causal chain of an entry, starting with the entry itself.</summary>
    public static IEnumerable<LogEntry> CausesOf(LogEntry entry, Func<long, LogEntry?> find)
    {
        for (LogEntry? next = entry; next is not null; next = next.Cause > 0 && next.Cause < next.Number ? find(next.Cause) : null)
        {
            yield return next;
        }
    }

    private static bool BelongsTo(LogEntry entry, OperationId operation, Func<long, LogEntry?> find) =>
        (IsMessageOutcome(entry.What) ? find(entry.Cause) : entry) is { } subject
        && EventSubject.BelongsTo(subject.What, operation);

    // Message outcome events carry only a message number. The send event contains the message.
    private static bool IsMessageOutcome(TraceEvent traceEvent) =>
        traceEvent is WorldEvent.MessageDelivered or WorldEvent.MessageDropped or WorldEvent.MessageDuplicated;

    private static bool InvolvesNode(LogEntry entry, NodeId node) => entry.Node == node || EventSubject.OwnerOf(entry.What) == node || entry.What switch
    {
        WorldEvent.MessageSent sent => sent.Sender == node,
        WorldEvent.MessageDelivered delivered => delivered.Receiver == node,
        WorldEvent.MessageDropped dropped => dropped.Sender == node,
        WorldEvent.NodeCrashed crashed => crashed.Node == node,
        WorldEvent.NodeRestarted restarted => restarted.Node == node,
        WorldEvent.NodePaused paused => paused.Node == node,
        WorldEvent.NodeResumed resumed => resumed.Node == node,
        WorldEvent.BitFlipped flipped => flipped.Node == node,
        WorldEvent.OfLive live => live.Node == node,
        _ => false,
    };
}
