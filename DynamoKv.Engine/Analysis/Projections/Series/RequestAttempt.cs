namespace DynamoKv.Engine.Projections.Series;

/// <summary>
/// One attempt of a request, which the <see cref="RequestTracker"/> updates as the log continues. A named client's
/// attempt starts and ends at that client. Any other attempt starts and ends at the node that accepted it.
/// </summary>
internal sealed class RequestAttempt(OperationId operation, OperationKind kind, Key key, LogPosition start)
{
    public OperationId Operation => operation;

    public OperationKind Kind => kind;

    public Key Key => key;

    public LogPosition Start => start;

    /// <summary>The start of the whole request, before the client's queue and any earlier attempts.</summary>
    public Instant ScheduledAt { get; init; } = start.Time;

    /// <summary>The attempt that this one retries, or the read that precedes this write.</summary>
    public RequestAttempt? Previous { get; init; }

    public bool IsLast { get; set; } = true;

    public string? Client { get; set; }

    public NodeId? Coordinator { get; set; }

    public LogPosition? Entered { get; set; }

    public LogPosition? Answered { get; set; }

    /// <summary>The state at the node, or null if the attempt has not reached one.</summary>
    public OperationState? StateAtNode { get; set; }

    /// <summary>The outcome as the client knows it, and the event at which the attempt ended.</summary>
    public (OperationState State, LogPosition At)? End { get; set; }

    /// <summary>True if a gap in a real node's trace may hide the response.</summary>
    public bool IsUntraced { get; set; }

    /// <summary>True if the client stopped waiting for a response.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>The state that metrics count. An abandoned attempt has failed if no node can have applied it.</summary>
    public OperationState State => IsAbandoned && StateAtNode is null or OperationState.Failed
        ? OperationState.Failed
        : End?.State ?? OperationState.Running;

    public LogPosition? Succeeded => State == OperationState.Succeeded ? End?.At : null;

    /// <summary>Returns the timing and the outcome of the whole request, if this is its last attempt.</summary>
    public OperationFact ToRequest() => new(operation, kind, ScheduledAt)
    {
        State = State == OperationState.Failed && RetriesUnknownAttempt() ? OperationState.Unknown : State,
        AnsweredAt = Succeeded?.Time,
        Attempt = this,
    };

    private bool RetriesUnknownAttempt()
    {
        var earlier = Previous;
        while (earlier is { State: OperationState.Failed })
        {
            earlier = earlier.Previous;
        }

        return earlier is { State: OperationState.Unknown } && earlier.Kind == kind;
    }
}
