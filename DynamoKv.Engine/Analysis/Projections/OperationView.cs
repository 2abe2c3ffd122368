// The state of a client operation at a given position in the event log.

namespace DynamoKv.Engine.Projections;

/// <summary>The state of a client operation. An unknown outcome is neither a success nor a failure.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OperationState
{
    Running,

    Succeeded,

    /// <summary>The operation failed and has no visible effect.</summary>
    Failed,

    /// <summary>The outcome is indeterminate: later reads may or may not return the write.</summary>
    Unknown,
}

/// <summary>Tracks a client operation from its arrival to its response, including late replica responses.</summary>
/// <param name="Coordinator">The coordinating node, or null until it is known.</param>
/// <param name="Replicas">The replicas that were contacted, or empty until they are known.</param>
/// <param name="Required">The quorum size (R or W), or 0 until it is known.</param>
/// <param name="Reached">The number of successful replica responses so far, including late responses.</param>
/// <param name="EndedAt">The completion time, later replaced by the time the client got the response.</param>
/// <param name="Response">The response, or null until the operation completes.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperationView(
    OperationId Id,
    OperationKind Kind,
    Key Key,
    ClientRequest Request,
    NodeId? Coordinator,
    ImmutableArray<NodeId> Replicas,
    int Required,
    int Reached,
    OperationState State,
    Instant StartedAt,
    Instant? EndedAt,
    ClientResponse? Response)
{
    /// <summary>True once the entry node has sent the response to the client.</summary>
    public bool IsHeard { get; init; }

    /// <summary>True if the client stopped waiting or lost its connection, and so received no response.</summary>
    internal bool IsAbandoned { get; init; }

    /// <summary>True once the write phase has started. A delete without a context has a read phase first.</summary>
    internal bool IsWriting { get; init; }

    public static OperationState StateOf(ClientResponse response) => response switch
    {
        ClientResponse.Read or ClientResponse.Written or ClientResponse.Deleted or ClientResponse.NothingToDelete =>
            OperationState.Succeeded,
        ClientResponse.QuorumMissed { MayBeSeen: true } => OperationState.Unknown,
        ClientResponse.TimedOut { Kind: not OperationKind.Get } => OperationState.Unknown,
        _ => OperationState.Failed,
    };

    internal static OperationState StateOf(TraceEvent.ClientAnswered answered) =>
        answered.IsDropped ? OperationState.Unknown : StateOf(answered.Response);
}
