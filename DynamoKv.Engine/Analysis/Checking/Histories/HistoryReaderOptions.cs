// Information that a history reader needs but the event log does not contain.

namespace DynamoKv.Engine.Checking.Histories;

/// <summary>The client that issued an operation. For unnamed clients, the log has only the arrival time.</summary>
/// <param name="Process">The client's name. A client has one operation in flight at a time.</param>
/// <param name="Intended">The scheduled start time, or null if it equals the actual start time.</param>
/// <param name="Invoked">The actual start time, or null to use the time that the node received the request.</param>
public sealed record HistoryClient(string Process, Instant? Intended = null, Instant? Invoked = null)
{
    /// <summary>True if the log records when each response reached this client.</summary>
    internal bool LogsResponseArrival { get; init; }

    internal string? Intent { get; init; }

    /// <summary>The number of the event at which the client sent the request, if the log has one.</summary>
    internal long? SentLine { get; init; }
}

/// <summary>Supplies information that a history reader needs but the event log does not contain.</summary>
public sealed record HistoryReaderOptions
{
    /// <summary>
    /// Returns the client for an operation if the log names none. If this property or its result is null, session
    /// guarantees cannot be checked.
    /// </summary>
    public Func<OperationId, HistoryClient?>? ClientOf { get; init; }

    /// <summary>The cluster's versioning mode. With last-write-wins, contexts do not record causality.</summary>
    public VersionMode Mode { get; init; } = VersionMode.Dotted;

    /// <summary>
    /// Parses a value as a set. If the function or its result is null, the value is not a set. A put adds the elements
    /// that no earlier put contained, and a read returns the elements of all siblings.
    /// </summary>
    public Func<ReadOnlyMemory<byte>, IReadOnlyList<string>?>? ElementsOf { get; init; }
}
