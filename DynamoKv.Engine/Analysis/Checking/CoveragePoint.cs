namespace DynamoKv.Engine.Checking;

/// <summary>A behavior that randomized tests must exercise, with a predicate that detects it in the log.</summary>
internal sealed record CoveragePoint(string Name, Func<TraceEvent, bool> Matches)
{
    public static ImmutableArray<CoveragePoint> All { get; } = [.. CreateFaultPoints(), .. CreateRequestPoints(),
        .. CreateHandoffPoints(), .. CreateAntiEntropyPoints(), .. CreateMembershipPoints(),
        .. CreateMiscellaneousPoints()];

    private static CoveragePoint[] CreateFaultPoints() =>
    [
        new("a message was lost", what => what is WorldEvent.MessageDropped { Reason: DropReason.Loss }),
        new("a message was blocked by a network partition", what => what is WorldEvent.MessageDropped { Reason: DropReason.Partition }),
        new("a message was sent to a node that was down", what => what is WorldEvent.MessageDropped { Reason: DropReason.ReceiverDown }),
        new("a message was duplicated", what => what is WorldEvent.MessageDuplicated),
        new("a node crashed and lost its in-memory state", what => what is WorldEvent.NodeCrashed { Loss: CrashLoss.Memory }),
        new("a node lost power", what => what is WorldEvent.NodeCrashed { Loss: CrashLoss.Unsynced }),
        new("a node lost its disk", what => what is WorldEvent.NodeCrashed { Loss: CrashLoss.Disk }),
        new("a node was paused", what => what is WorldEvent.NodePaused),
        new("a disk rejected a write", what => what is TraceEvent.WriteRefused),
        new("a node suspected that a peer was unreachable", what => what is TraceEvent.PeerSuspected),
        new("a suspected peer became reachable again", what => what is TraceEvent.PeerHeardAgain),
    ];

    private static CoveragePoint[] CreateRequestPoints() =>
    [
        new("a request was forwarded", what => what is TraceEvent.RequestForwarded),
        new("a put was sent without a causal context", what => what is TraceEvent.RequestEntered { Request: ClientRequest.Put { Context: null } }),
        new("a put was sent with a causal context", what => what is TraceEvent.RequestEntered { Request: ClientRequest.Put { Context: not null } }),
        new("siblings were stored", what => what is TraceEvent.VersionsStored { Versions.Count: > 1 }),
        new("a client read siblings", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.Read { Versions.Count: > 1 } }),
        new("a key was deleted", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.Deleted }),
        new("a delete found no value", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.NothingToDelete }),
        new("a put-if-absent found an existing value", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.AlreadyExists }),
        new("a request failed to reach a quorum", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.QuorumMissed }),
        new("a request timed out", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.TimedOut }),
        new("read repair was triggered", what => what is TraceEvent.RepairSent),
        new("read repair ran before the response was sent", what => what is TraceEvent.ClientAnswered { Response: ClientResponse.Read { Repaired.Length: > 0 } }),
    ];

    private static CoveragePoint[] CreateHandoffPoints() =>
    [
        new("a request was sent to a fallback node", what => what is TraceEvent.FallbackAsked),
        new("a hint was stored", what => what is TraceEvent.HintKept),
        new("a hint was delivered", what => what is TraceEvent.HintDelivered),
        new("a hint was dropped because the hint limit was reached", what => what is TraceEvent.HintDropped { Loss: HintLoss.Overflow }),
        new("a hint was redirected because its target had left the cluster", what => what is TraceEvent.HintRedirected),
    ];

    private static CoveragePoint[] CreateAntiEntropyPoints() =>
    [
        new("Merkle trees were built from a non-empty store", what => what is TraceEvent.TreesReady { Keys: > 0 }),
        new("a Merkle tree comparison found no differences", what => what is TraceEvent.ExchangeEnded { Counts.Differing: 0 }),
        new("a Merkle tree comparison found a difference", what => what is TraceEvent.KeyDiffers),
        new("a Merkle tree comparison was abandoned", what => what is TraceEvent.ExchangeAbandoned),
        new("anti-entropy repaired a row", what => what is TraceEvent.VersionsStored { Reason: StoreReason.Exchanged }),
        new("a bit flipped in a row", what => what is WorldEvent.BitFlipped),
        new("a corrupted row was detected", what => what is TraceEvent.RowDamaged),
    ];

    private static CoveragePoint[] CreateMembershipPoints() =>
    [
        new("a member joined", what => what is TraceEvent.MemberChanged { Phase: MemberPhase.Joined }),
        new("a member left", what => what is TraceEvent.MemberChanged { Phase: MemberPhase.Removed }),
        new("a write was rejected because of a stale ring", what => what is WorldEvent.MessageSent { Message: Message.ReplicaPutRefused { Reason: RefusalReason.StaleRing } }),
        new("a rebuilding replica rejected a strict read", what =>
            what is WorldEvent.MessageSent { Message: Message.ReplicaGetRefused { Reason: RefusalReason.Rebuilding } }),
        new("a read was rejected because of a stale ring", what => what is WorldEvent.MessageSent { Message: Message.ReplicaGetRefused { Reason: RefusalReason.StaleRing } }),
        new("a peer was marked as down", what => what is TraceEvent.PeerStatusChanged { Status: PeerStatus.Down }),
        new("a transfer started", what => what is TraceEvent.TransferStarted),
        new("a transfer was resumed after a crash", what => what is TraceEvent.TransferResumed),
        new("a transfer completed", what => what is TraceEvent.TransferCompleted),
        new("a transfer switched to a different source node", what => what is TraceEvent.TransferSourceReplaced),
        new("orphaned rows were handed off to their replicas", what => what is TraceEvent.StraysHandedOver),
        new("a membership change completed", what => what is TraceEvent.ChangeCompleted),
    ];

    private static CoveragePoint[] CreateMiscellaneousPoints() =>
    [
        new("the first round of tombstone reaping started", what => what is TraceEvent.ReapingProposed { IsSecond: false }),
        new("the second round of tombstone reaping started", what => what is TraceEvent.ReapingProposed { IsSecond: true }),
        new("a member objected to reaping a tombstone", what => what is TraceEvent.ReapingEnded { Silent.IsEmpty: true } ended && ended.Agreed < ended.Keys),
        new("a tombstone was reaped", what => what is TraceEvent.RowRemoved { Reason: RemoveReason.Reaped }),
        new("a value with a time to live was stored", what => what is TraceEvent.RequestEntered { Request: ClientRequest.Put { Content.TimeToLive: not null } }),
        new("buffered rows were flushed to disk", what => what is TraceEvent.RowsFlushed),
        new("the rate of background work was adjusted", what => what is TraceEvent.BackgroundPaced),
        new("a clock fault was injected", what => what is WorldEvent.FaultInjected fault && fault.Fault.StartsWith("clock-", StringComparison.Ordinal)),
    ];
}
