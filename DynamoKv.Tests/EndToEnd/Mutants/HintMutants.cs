namespace DynamoKv.Tests.Mutants;

/// <summary>The planted bugs in hinted handoff and bulk writes.</summary>
internal static class HintMutants
{
    public static ImmutableArray<Mutant> All { get; } =
    [
        .. HintedHandoffMutants(),
        .. ProductionDeliveryMutants().Select(mutant => mutant with { SwarmOptions = "--profile production" }),
        .. BulkWriteMutants().Select(mutant => mutant with { SwarmOptions = "--bulk true" }),
    ];

    private static Mutant[] HintedHandoffMutants() =>
    [
        new("A hint is deleted before its delivery is acknowledged", "Core/Node/Handoff/HintedHandoffRole.cs",
            "batch.Add(hint);",
            "batch.Add(hint); hints.Remove(hint); scope.Outbox.Trace(new TraceEvent.HintDelivered(target, hint.Key));",
            2),
        new("A stale acknowledgement deletes a hint that has since been updated", "Core/Node/Handoff/HintedHandoffRole.cs",
            "is { } hint && hint.Versions.Digest == message.Digest)", "is { } hint)", 2),
        new("A node stores one more hint than the limit allows", "Core/Node/Handoff/PlainHintPolicy.cs",
            "stored.Count > hints.Options.MaxHints ||", "stored.Count > hints.Options.MaxHints + 1 ||", 23),
        new("A replica omits its stored hints from read responses", "Core/Node/Replicas/ReplicaRole.cs",
            "hints.MergeWithHints(stored, get.Key)", "stored", 2),
        new("A stored hint ignores newer versions of its key", "Core/Node/Handoff/HintManager.cs",
            "known is null ? versions : local.Rules.Merge(known.Versions, versions)", "known is null ? versions : known.Versions", 2),
    ];

    private static Mutant[] ProductionDeliveryMutants() =>
    [
        new("A refill of the window deletes the hints that are still in flight", "Core/Node/Handoff/HintedHandoffRole.cs",
            "var batch = new List<Hint>();",
            "var batch = new List<Hint>(); foreach (var sent in local.Store.HintsFor(target, inFlight.Count)) "
                + "{ hints.Remove(sent); scope.Outbox.Trace(new TraceEvent.HintDelivered(target, sent.Key)); }",
            2),
        new("A node takes a target's silence for the delivery of its hints", "Core/Node/Handoff/HintedHandoffRole.cs",
            "Deliver(timer.Target);",
            "foreach (var hint in local.Store.HintsFor(timer.Target, hints.Policy.Window)) { hints.Remove(hint); scope.Outbox.Trace(new TraceEvent.HintDelivered(timer.Target, hint.Key)); }",
            8),
    ];

    private static Mutant[] BulkWriteMutants() =>
    [
        new("A bulk put succeeds although a replica rejected some of its rows", "Core/Node/Bulk/BulkWriteCoordinator.cs",
            "bulk.SplitOperationIds is null && message.Refused.IsEmpty", "bulk.SplitOperationIds is null", 1),
        new("A bulk put succeeds as soon as the coordinator has stored it", "Core/Node/Bulk/BulkWriteCoordinator.cs",
            "!bulk.IsCompleted && bulk.QuorumCounter.State == QuorumState.Reached", "!bulk.IsCompleted", 1),
        new("A bulk put includes keys that belong to different replicas", "Core/Node/Bulk/BulkWriteBatcher.cs",
            "NodeBitmask.GetMask(replicas, bulk.QuorumCounter.Asked) == NodeBitmask.GetFullMask(replicas)", "true", 50),
        new("A fallback node stores the hints of a bulk put as its own rows", "Core/Node/Replicas/ReplicaRole.cs",
            "bulk.IntendedFor is { } intended", "bulk.IntendedFor is { } intended && intended == scope.Self", 2),
        new("A bulk put counts an unreachable replica toward W", "Core/Node/Bulk/BulkWriteCoordinator.cs",
            "RecordAcknowledgement(bulk, scope.Self);",
            "foreach (var dead in NodeBitmask.ToNodes(bulk.QuorumCounter.Asked, NodeBitmask.GetFullMask(bulk.QuorumCounter.Asked) & ~bulk.AwaitedMask)) "
                + "{ bulk.QuorumCounter.Succeed(dead); } RecordAcknowledgement(bulk, scope.Self);",
            1),
        new("A replica's rejection of a forwarded put names the wrong entry node", "Core/Protocol/Message.Bulk.cs",
            "new(Number, reason) { Entry = Entry }", "new(Number, reason)", 1),
        new("A replica assumes that its row matches the coordinator's digest", "Core/Node/Replicas/LocalReplica.cs",
            "Digests.Find(key) == digest", "Digests.Find(key) > 0", 1),
        new("A replica acknowledges a bulk put before committing it", "Core/Node/CommitFence.cs",
            "message is Message.BulkPut or", "message is Message.BulkPut or Message.BulkPutAnswered or", 1),
    ];
}
