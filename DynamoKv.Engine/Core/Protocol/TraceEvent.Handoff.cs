// Trace events for hinted handoff (Dynamo paper, section 4.6).

namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    public closed record OfHandoff : TraceEvent
    {
        /// <inheritdoc/>
        public override bool IsOnDisk => true;
    }

    /// <summary>A write was sent to a fallback node because a replica did not respond or rejected the write.</summary>
    public sealed record FallbackAsked(OperationId Operation, Key Key, NodeId Holder, NodeId Intended) : OfHandoff
    {
        /// <inheritdoc/>
        public override bool IsOnDisk => false;
    }

    /// <summary>The node stored a hint for another node.</summary>
    /// <param name="Operation">The client operation that caused the hint, if any.</param>
    public sealed record HintKept(OperationId? Operation, NodeId Target, Key Key, SiblingSet Versions) : OfHandoff;

    /// <summary>The target acknowledged a hint, and the hint was removed.</summary>
    public sealed record HintDelivered(NodeId Target, Key Key) : OfHandoff;

    /// <summary>A hint was dropped, so its target will receive the write through anti-entropy instead.</summary>
    public sealed record HintDropped(NodeId Target, Key Key, HintLoss Loss) : OfHandoff;

    /// <summary>A hint was redirected to the key's current replicas because its target left the cluster.</summary>
    public sealed record HintRedirected(NodeId Target, Key Key, ImmutableArray<NodeId> Owners) : OfHandoff;
}

/// <summary>The reason a hint was dropped.</summary>
public enum HintLoss
{
    /// <summary>The hints for the target exceeded the count or size limit.</summary>
    Overflow,

    Expired,

    /// <summary>The hint was a tombstone that all members agreed to reap.</summary>
    Reaped,

    Damaged,
}
