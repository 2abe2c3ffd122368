// The messages that nodes exchange for reads, writes and probes.

namespace DynamoKv.Engine.Protocol;

/// <summary>The base type of messages between nodes. Any message may be lost, duplicated or reordered.</summary>
public closed partial record Message
{
    /// <summary>The client operation that the message belongs to, or null if there is none.</summary>
    public virtual OperationId? About => null;

    public closed record OfOperation(OperationId Operation) : Message
    {
        /// <inheritdoc/>
        public override OperationId? About => Operation;
    }

    /// <summary>The base type of the messages that carry client requests to their coordinator.</summary>
    /// <param name="EnteredAt">
    /// The time at which the requests entered the cluster, used to discard expired requests.
    /// </param>
    public closed record OfForwarding(OperationId Operation, Instant EnteredAt) : OfOperation(Operation)
    {
        /// <summary>The send time on a real node's monotonic clock, or zero if not set.</summary>
        internal Instant SentAt { get; init; }
    }

    /// <summary>
    /// Forwards a client request to its coordinator. Only a node that withholds the key forwards it again.
    /// </summary>
    public sealed record ForwardedRequest(OperationId Operation, ClientRequest Request, Instant EnteredAt)
        : OfForwarding(Operation, EnteredAt);

    /// <summary>Carries the coordinator's response back to the node that forwarded the request.</summary>
    public sealed record ForwardedResponse(OperationId Operation, ClientResponse Response) : OfOperation(Operation);

    /// <summary>Asks a replica to merge versions into its row (Dynamo paper, section 4.5).</summary>
    /// <param name="RingEpoch">The sender's membership epoch. A replica with a newer epoch rejects the request.</param>
    /// <param name="IntendedFor">
    /// The primary replica for which the receiver stores a hint, or null if the receiver is a primary replica.
    /// </param>
    /// <param name="IsDurable">
    /// False if the replica may acknowledge a buffered write from memory (Dynamo paper, section 6.1).
    /// </param>
    public sealed record ReplicaPut(
        OperationId Operation, Key Key, SiblingSet Versions, long RingEpoch, NodeId? IntendedFor = null, bool IsDurable = true)
        : OfOperation(Operation)
    {
        /// <summary>Identifies the stored row that this write completely replaces.</summary>
        public ReplacedRow Replaces { get; init; }
    }

    /// <summary>Acknowledges that a replica has stored a write, durably unless buffering was allowed.</summary>
    public sealed record ReplicaPutAcknowledged(OperationId Operation) : OfOperation(Operation);

    public sealed record ReplicaPutRefused(OperationId Operation, RefusalReason Reason) : OfOperation(Operation);

    /// <summary>Requests a replica's versions of a key, including hints.</summary>
    /// <param name="RingEpoch">The sender's membership epoch.</param>
    public sealed record ReplicaGet(OperationId Operation, Key Key, long RingEpoch) : OfOperation(Operation)
    {
        /// <summary>
        /// The digest of the coordinator's row, or 0 if omitted. A replica whose row has the same digest does not send
        /// its versions.
        /// </summary>
        public ulong Digest { get; init; }

        /// <summary>True if a replica that has not rebuilt the key must refuse the request.</summary>
        internal bool IsStrict { get; init; }
    }

    /// <summary>Returns a replica's versions of a key, or an empty set if it has none.</summary>
    public sealed record ReplicaGetAnswered(OperationId Operation, SiblingSet Versions) : OfOperation(Operation);

    /// <summary>Reports that a replica's row matches the coordinator's digest (docs/adr/0036).</summary>
    public sealed record ReplicaGetMatched(OperationId Operation, ulong Digest) : OfOperation(Operation);

    public sealed record ReplicaGetRefused(OperationId Operation, RefusalReason Reason) : OfOperation(Operation)
    {
        /// <summary>True if the replica withholds the key until it has audited it after a disk rollback.</summary>
        internal bool IsWithheld { get; init; }

        /// <summary>Set only in response to an audit.</summary>
        internal AuditEvidence? Evidence { get; init; }
    }

    /// <summary>Sends the merged versions of a read to a stale replica (Dynamo paper, section 5).</summary>
    /// <param name="IntendedFor">
    /// The primary replica for which a fallback node stores a hint. Only synchronous repairs set this value.
    /// </param>
    public sealed record ReadRepair(OperationId Operation, Key Key, SiblingSet Versions, NodeId? IntendedFor = null) : OfOperation(Operation);

    /// <summary>Acknowledges that a replica has durably stored a read repair.</summary>
    public sealed record ReadRepairAcknowledged(OperationId Operation) : OfOperation(Operation);

    /// <summary>Checks whether a suspected peer is reachable again.</summary>
    public sealed record Ping : Message;

    public sealed record Pong : Message;
}

/// <summary>The reason a replica rejected a coordinator's request.</summary>
public enum RefusalReason
{
    /// <summary>The disk is full, or a fallback node accepts no more hints.</summary>
    DiskFull,

    RowDamaged,

    /// <summary>The coordinator's membership epoch is older than the replica's.</summary>
    StaleRing,

    /// <summary>The read is strict, and the replica has not rebuilt the key since it lost its disk.</summary>
    Rebuilding,
}
