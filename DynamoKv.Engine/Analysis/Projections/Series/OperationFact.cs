// The operation results and fault intervals shown in time-series plots.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Projections.Series;

/// <summary>The timing and outcome of one client operation, as needed for plots.</summary>
internal sealed record OperationFact(OperationId Operation, OperationKind Kind, Instant EnteredAt)
{
    /// <summary>The time at which the client received the response, or null if none has arrived.</summary>
    public Instant? AnsweredAt { get; init; }

    public OperationState State { get; init; }

    public NodeId? Coordinator { get; init; }

    /// <summary>Whether a successful read missed an acknowledged write. Null for any other operation.</summary>
    public bool? IsStale { get; init; }

    /// <summary>The time between the key's last acknowledged write and this read, or null if not applicable.</summary>
    public TimeSpan? Age { get; init; }

    /// <summary>The N and R of this read and the W of the key's last acknowledged write, or null if unknown.</summary>
    internal Quorum? Quorum { get; init; }

    /// <summary>The attempt from which this fact was derived. For a whole request, it is the last attempt.</summary>
    internal RequestAttempt? Attempt { get; init; }

    /// <summary>When the client sent the request or, if that is unknown, when the request reached a node.</summary>
    internal Instant StartedAt => Attempt?.Start.Time ?? EnteredAt;

    /// <summary>The latency of a successful request, or null for any other.</summary>
    internal TimeSpan? Latency => State == OperationState.Succeeded ? AnsweredAt - EnteredAt : null;

    internal MeasuredOperation ToMeasured()
    {
        var kind = Kind switch
        {
            OperationKind.Get => HistoryKind.Read,
            OperationKind.Delete => HistoryKind.Delete,
            _ => HistoryKind.Write,
        };
        return new MeasuredOperation(kind, EnteredAt, EnteredAt + Latency, State == OperationState.Unknown);
    }
}

/// <summary>An interval during which a fault was active or a node was down or paused.</summary>
/// <param name="Until">The end time, or null if the interval is still open.</param>
/// <param name="Line">The number of the log entry that opened the interval.</param>
internal sealed record FaultWindow(string What, Instant From, Instant? Until, long Line)
{
    /// <summary>The fault identifier, or null if the interval is for a crashed or paused node.</summary>
    public string? Fault { get; init; }
}
