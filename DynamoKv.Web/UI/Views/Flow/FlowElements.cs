// The events, intervals, faults and operations that the space-time diagram shows.

using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>An event drawn on a node's lane, with its name and details from the log.</summary>
public sealed record FlowEventMark(long Event, Instant At, NodeId Node, string Name, string Detail)
{
    public FlowRelation Relation { get; init; }
}

/// <summary>The state of a node during a time interval.</summary>
public enum FlowSpanKind
{
    Down,

    Paused,

    /// <summary>The trace of a real cluster has a gap, so the node's activity is unknown.</summary>
    Missing,
}

/// <summary>A time interval on a node's lane.</summary>
/// <param name="FromEvent">The first event, or 0 if the interval started before the window.</param>
/// <param name="ToEvent">The last event, or 0 if the interval is still open.</param>
public sealed record FlowSpan(NodeId Node, FlowSpanKind Kind, long FromEvent, Instant From, long ToEvent, Instant? To)
{
    public string? Reason { get; init; }
}

/// <summary>The interval during which a fault is active.</summary>
/// <param name="FromEvent">The injection event, or 0 if it precedes the window.</param>
/// <param name="ToEvent">The heal event, or 0 if the fault is still active.</param>
public sealed record FlowFaultBand(string Fault, string Description, long FromEvent, Instant From, long ToEvent, Instant? To)
{
    /// <summary>True if the fault only degrades a link, so only the fault's label row is shaded.</summary>
    public bool IsLinkFault { get; init; }
}

/// <summary>An operation from start to end, as its client observes it.</summary>
/// <param name="FromEvent">The first event, or 0 if the operation started before the window.</param>
/// <param name="ToEvent">The last event, or 0 while the client is waiting.</param>
public sealed record FlowOperationBar(
    OperationId Operation, string? Client, OperationKind Kind, Key Key, long FromEvent, Instant From, long ToEvent, Instant? To)
{
    public OperationState State { get; init; }

    /// <summary>The number of operations that this bar represents. See <see cref="FlowOperationGroups"/>.</summary>
    public int GroupSize { get; init; } = 1;

    /// <summary>Latency in addition to the interval recorded in the log. See <see cref="LogEntry.Lag"/>.</summary>
    public TimeSpan ExtraLatency { get; init; }

    /// <summary>The coordinator, or null if the entry node is assumed to coordinate the operation.</summary>
    public NodeId? Coordinator { get; init; }

    /// <summary>The node whose response the client is waiting for.</summary>
    public NodeId EffectiveCoordinator => Coordinator ?? Operation.Entry;

    /// <summary>
    /// The event at which the coordinator's own response counted toward the quorum, and that response's position, such
    /// as "1/2". Null if it did not count.
    /// </summary>
    public (long Event, string Count)? LocalResponse { get; init; }

    /// <summary>The replicas whose responses formed the quorum, in the order they were counted.</summary>
    public ImmutableArray<NodeId> QuorumReplicas { get; init; } = [];

    /// <summary>The replicas that the coordinator contacted, including itself. Empty until known.</summary>
    public ImmutableArray<NodeId> ContactedReplicas { get; init; } = [];

    public FlowRelation Relation { get; init; }

    /// <summary>The zero-based row of the bar within its lane.</summary>
    public int Row { get; init; }
}
