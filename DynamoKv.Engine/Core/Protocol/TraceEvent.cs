// The event log's base type and the events for requests and storage.

namespace DynamoKv.Engine.Protocol;

/// <summary>The base type of all event log entries.</summary>
/// <remarks>Nodes emit most events. The host emits the <see cref="WorldEvent"/> subtypes.</remarks>
public closed partial record TraceEvent
{
    /// <summary>True if the event describes data on disk, so a crash before responding cannot undo it.</summary>
    public virtual bool IsOnDisk => false;

    public sealed record Started(long Incarnation, long Keys) : TraceEvent;

    /// <summary>The node received a request from a client.</summary>
    public sealed record RequestEntered(ClientRequest Request) : TraceEvent;

    public sealed record RequestForwarded(OperationId Operation, Key Key, NodeId Coordinator) : TraceEvent;

    public sealed record Coordinating(OperationId Operation, OperationKind Kind, Key Key, ImmutableArray<NodeId> Replicas, int Required) : TraceEvent;

    /// <summary>The node stored versions of a key.</summary>
    /// <param name="Operation">The client operation that caused the write, or null for background work.</param>
    /// <param name="IsBuffered">True if the versions are only in memory so far. See <see cref="RowsFlushed"/>.</param>
    public sealed record VersionsStored(OperationId? Operation, Key Key, SiblingSet Versions, StoreReason Reason, bool IsBuffered = false)
        : TraceEvent
    {
        /// <inheritdoc/>
        public override bool IsOnDisk => !IsBuffered;
    }

    public sealed record RowRemoved(Key Key, RemoveReason Reason) : TraceEvent
    {
        /// <inheritdoc/>
        public override bool IsOnDisk => true;
    }

    public sealed record AnswerCounted(OperationId Operation, NodeId Replica, bool IsSuccess, int Reached, int Required) : TraceEvent;

    /// <summary>The coordinator completed an operation and sent the response to the client or the entry node.</summary>
    public sealed record OperationSettled(ClientResponse Response) : TraceEvent
    {
        /// <summary>The new version if last-write-wins discarded it at once. It is not hashed or serialized.</summary>
        internal Sibling? Discarded { get; init; }
    }

    public sealed record ClientAnswered(ClientResponse Response) : TraceEvent
    {
        /// <summary>True if a simulated network cut drops the response. It is not hashed or serialized.</summary>
        internal bool IsDropped { get; init; }
    }

    public sealed record RepairSent(OperationId Operation, Key Key, NodeId Replica) : TraceEvent;

    /// <summary>The node suspects that a peer is down because the peer did not respond.</summary>
    public sealed record PeerSuspected(NodeId Peer) : TraceEvent;

    public sealed record PeerHeardAgain(NodeId Peer) : TraceEvent;

    /// <summary>A stored row failed its checksum and is treated as missing.</summary>
    public sealed record RowDamaged(Key Key) : TraceEvent;

    public sealed record WriteRefused(OperationId? Operation, Key Key, string Reason) : TraceEvent;
}

/// <summary>The reason a node stored versions.</summary>
public enum StoreReason
{
    Coordinated,

    Replicated,

    /// <summary>Read repair updated the node's stale row.</summary>
    Repaired,

    /// <summary>A fallback node delivered a hint (Dynamo paper, section 4.6).</summary>
    HandedOff,

    /// <summary>Anti-entropy updated the node's stale row (Dynamo paper, section 4.7).</summary>
    Exchanged,

    /// <summary>The key's range was transferred to the node (Dynamo paper, section 4.9).</summary>
    Transferred,

    /// <summary>The row is part of a snapshot that replaced a simulated disk.</summary>
    Restored,

    /// <summary>A scenario stored the row before its nodes started.</summary>
    Preloaded,
}

/// <summary>The reason a node removed a row.</summary>
public enum RemoveReason
{
    /// <summary>The row was a tombstone past its grace period, and all replicas held it.</summary>
    Reaped,

    /// <summary>The node no longer replicates the key, and all current replicas hold the row.</summary>
    HandedOver,

    /// <summary>The row came from an old copy of the disk, and the cluster may have reaped it since.</summary>
    SetAside,
}
