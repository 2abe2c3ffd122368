// Messages for bulk writes (docs/adr/0036).
namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    /// <summary>
    /// Forwards the requests that entered a node together and have the same coordinator. Each acts as a
    /// <see cref="ForwardedRequest"/>, and gets its own response. Only entry nodes of 0.13.0 send it.
    /// </summary>
    /// <param name="Operation">The first request's operation ID.</param>
    public sealed record ForwardedBatch(
        OperationId Operation, ImmutableArray<ClientRequest> Requests, Instant EnteredAt)
        : OfForwarding(Operation, EnteredAt)
    {
        internal ImmutableArray<ForwardedRequest> Unpack() => ImmutableArray.CreateRange(
            Requests, static (request, at) => new ForwardedRequest(request.Operation, request, at), EnteredAt);
    }

    /// <summary>
    /// Replicates several puts that share the same replicas. Each row acts as a durable <see cref="ReplicaPut"/>.
    /// </summary>
    /// <param name="Operation">The first row's operation ID, which identifies the bulk write.</param>
    /// <param name="Rows">The puts, in the order in which they were applied.</param>
    public sealed record BulkPut(OperationId Operation, ImmutableArray<BulkRow> Rows, long RingEpoch)
        : OfOperation(Operation)
    {
        /// <summary>The replica for which a fallback node stores the rows as hints, or null for a replica.</summary>
        public NodeId? IntendedFor { get; init; }
    }

    /// <summary>Acknowledges that all rows of a bulk put are durable, except the rejected rows.</summary>
    public sealed record BulkPutAnswered(OperationId Operation, ImmutableArray<RefusedRow> Refused)
        : OfOperation(Operation);
}

/// <summary>One put within a bulk write.</summary>
/// <param name="Number">The operation number on the put's entry node.</param>
/// <param name="Position">The key's ring position, so that replicas need not hash the key again.</param>
/// <param name="Versions">All versions that the coordinator holds after the put.</param>
/// <param name="Replaces">The row that these versions supersede.</param>
public readonly record struct BulkRow(long Number, Key Key, RingPosition Position, SiblingSet Versions, ReplacedRow Replaces = default)
{
    /// <summary>The put's entry node, or null if it is that of the bulk write's first put.</summary>
    public NodeId? Entry { get; init; }

    internal OperationId GetOperation(OperationId bulk) => new(Entry ?? bulk.Entry, Number);

    internal RefusedRow Refuse(RefusalReason reason) => new(Number, reason) { Entry = Entry };
}

/// <summary>Identifies a put that a replica rejected within a bulk write.</summary>
/// <param name="Number">The put's operation number.</param>
public readonly record struct RefusedRow(long Number, RefusalReason Reason)
{
    /// <inheritdoc cref="BulkRow.Entry"/>
    public NodeId? Entry { get; init; }

    internal OperationId GetOperation(OperationId bulk) => new(Entry ?? bulk.Entry, Number);
}
