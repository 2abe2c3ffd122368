namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>A type of event that can trigger a fault.</summary>
/// <param name="Name">The name in the scenario language, such as "hint.stored".</param>
internal sealed record EventKind(string Name, string Summary, Type Event)
{
    public static ImmutableArray<EventKind> All { get; } =
    [
        Create<TraceEvent.RequestEntered>("request.entered", "a node received a client request"),
        Create<TraceEvent.RequestForwarded>("request.forwarded", "a node forwarded a request to the coordinator"),
        Create<TraceEvent.Coordinating>("operation.coordinating", "a node started coordinating an operation"),
        Create<TraceEvent.AnswerCounted>("operation.counted", "the coordinator counted a replica's response toward the quorum"),
        Create<TraceEvent.OperationSettled>("operation.settled", "the coordinator determined the outcome of an operation"),
        Create<TraceEvent.ClientAnswered>("operation.answered", "a client received a response"),
        Create<TraceEvent.VersionsStored>("versions.stored", "a node stored versions of a key"),
        Create<TraceEvent.WriteRefused>("write.refused", "a node rejected a write because its disk was full, or refused a hint"),
        Create<TraceEvent.RowDamaged>("row.damaged", "a node detected a corrupt row"),
        Create<TraceEvent.RowRemoved>("row.removed", "a node removed a row"),
        Create<TraceEvent.RowsFlushed>("rows.flushed", "a node flushed buffered rows to disk"),
        Create<TraceEvent.RepairSent>("repair.sent", "the coordinator sent a read repair to a replica"),
        Create<TraceEvent.FallbackAsked>("fallback.asked", "a request was sent to a fallback node instead of a primary replica"),
        Create<TraceEvent.HintKept>("hint.stored", "a fallback node stored a hint"),
        Create<TraceEvent.HintDelivered>("hint.delivered", "a hint was delivered to the replica it was intended for"),
        Create<TraceEvent.HintDropped>("hint.dropped", "a hint was dropped"),
        Create<TraceEvent.ExchangeStarted>("exchange.started", "two replicas started an anti-entropy exchange"),
        Create<TraceEvent.KeyDiffers>("exchange.differs", "anti-entropy found a key that differs between two replicas"),
        Create<TraceEvent.ExchangeEnded>("exchange.ended", "two replicas finished an anti-entropy exchange"),
        Create<TraceEvent.ReapingProposed>("reaping.proposed", "a node asked the other members whether tombstones can be reaped"),
        Create<TraceEvent.ReapingEnded>("reaping.ended", "a round of tombstone reaping ended"),
        Create<TraceEvent.PeerSuspected>("peer.suspected", "a node started to suspect that a peer is unreachable"),
        Create<TraceEvent.PeerHeardAgain>("peer.heard", "a node received a message from a suspected peer"),
        Create<TraceEvent.PeerStatusChanged>("peer.status", "a node's failure detector changed the status of a peer"),
        Create<TraceEvent.MemberChanged>("member.changed", "a node learned that a member's state changed, for example from joining to joined"),
        Create<TraceEvent.PlacementChanged>("placement.changed", "a node's view of the ring changed"),
        Create<TraceEvent.ChangeCompleted>("change.completed", "a membership change finished"),
        Create<TraceEvent.TransferStarted>("transfer.started", "a node started receiving key ranges from another node"),
        Create<TraceEvent.TransferBatchStored>("transfer.batch", "a node stored a batch of transferred rows"),
        Create<TraceEvent.TransferCompleted>("transfer.completed", "a node finished receiving key ranges from another node"),
        Create<TraceEvent.StraysHandedOver>("transfer.handed", "a node removed rows that now belong to other nodes"),
        Create<TraceEvent.Started>("node.started", "a node started or restarted"),
        Create<WorldEvent.NodeCrashed>("node.crashed", "a node crashed"),
        Create<WorldEvent.NodePaused>("node.paused", "a node was paused"),
        Create<WorldEvent.NodeResumed>("node.resumed", "a paused node was resumed"),
        Create<WorldEvent.BatchCommitted>("batch.committed", "a node committed a batch of writes to disk"),
        Create<WorldEvent.MessageSent>("message.sent", "a message was sent"),
        Create<WorldEvent.MessageDelivered>("message.delivered", "a message was delivered"),
        Create<WorldEvent.MessageDropped>("message.dropped", "a message was dropped"),
        Create<WorldEvent.MessageDelayed>("message.delayed", "a message was delayed by hand, or has waited for bandwidth"),
        Create<WorldEvent.FaultInjected>("fault.injected", "a fault was injected"),
        Create<WorldEvent.FaultHealed>("fault.healed", "a fault was healed"),
    ];

    public static ImmutableArray<string> Names { get; } = [.. All.Select(kind => kind.Name)];

    public static EventKind? Find(string name) => All.FirstOrDefault(kind => kind.Name == name);

    private static EventKind Create<T>(string name, string summary)
        where T : TraceEvent => new(name, summary, typeof(T));
}
