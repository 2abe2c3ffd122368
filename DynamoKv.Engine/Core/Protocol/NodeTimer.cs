namespace DynamoKv.Engine.Protocol;

/// <summary>The base type of the timers that a node schedules.</summary>
/// <remarks>Timers are never canceled. Each handler checks whether its timer is still relevant.</remarks>
internal closed partial record NodeTimer
{
    public sealed record OperationTimeout(OperationId Operation) : NodeTimer;

    /// <summary>
    /// Triggers writes to fallback nodes in place of replicas that have not responded (Dynamo paper, section 4.6).
    /// </summary>
    public sealed record FallbackDue(OperationId Operation) : NodeTimer;

    /// <summary>
    /// Fires when a forwarded request times out. The request is not retried, because the coordinator may have executed
    /// it.
    /// </summary>
    public sealed record ForwardTimeout(OperationId Operation, NodeId Coordinator) : NodeTimer;

    /// <summary>Ends a read's wait for slow replicas and starts read repair (Dynamo paper, section 5).</summary>
    public sealed record StragglersDue(OperationId Operation) : NodeTimer;

    /// <summary>Checks whether a read that has asked only some replicas must ask another.</summary>
    internal sealed record HedgeDue(OperationId Operation) : NodeTimer;

    /// <summary>Ends a read's wait for a replica that may withhold the key after a disk rollback.</summary>
    internal sealed record AbsenceWaitEnded(OperationId Operation) : NodeTimer;

    /// <summary>Ends the wait for which a node has held back its responses to hints and orphaned rows.</summary>
    internal sealed record RecoveryResponsesDue : NodeTimer;

    public sealed record ProbeSuspects : NodeTimer;

    /// <summary>Continues the audit after a rollback, unless a timer with a higher number exists.</summary>
    internal sealed record AuditDue(long Number) : NodeTimer;
}
