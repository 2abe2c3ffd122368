namespace DynamoKv.Tests.Mutants;

/// <summary>The planted bugs in the repairs and transfers that copy rows between nodes.</summary>
internal static class CopyMutants
{
    public static ImmutableArray<Mutant> All { get; } =
    [
        .. RepairAndTransferMutants(),
        .. PipelineMutants().Select(mutant => mutant with { SwarmOptions = "--procedures true --profile production" }),
        .. SlowLinkMutants().Select(mutant => mutant with { SwarmOptions = "--slow true --profile production" }),
        new("A transfer's checkpoint passes a batch that has not arrived", "Core/Node/Transfers/EarlyBatches.cs",
            "_stored.FindIndex(one => one.Batch.After == cursor)", "_stored.Count - 1", 117)
        {
            SwarmOptions = "--grows true --profile production",
        },
    ];

    private static Mutant[] PipelineMutants() =>
    [
        new("An exchange completes while responses are still in flight", "Core/Node/AntiEntropy/AntiEntropyExchange.cs",
            "IsComplete = _requests.IsEmpty;",
            "IsComplete = _requests.IsEmpty || (_requests.HasCapacity && HasFoundAllLeaves);", 9),
        new("A response that waits for clients has no rows", "Core/Node/AntiEntropy/AntiEntropyResponder.cs",
            "scope.Outbox.Schedule(rest, due);",
            "scope.Outbox.Schedule(rest, request is Message.SwapVersions all "
                + "? due with { Request = all with { Wanted = [] } } : due);", 9),
        new("A source that has sent ahead never returns to a lost batch", "Core/Node/Transfers/SentBatches.cs",
            "(Cursor, _awaitsRequest) = (after, false);", "(Cursor, _awaitsRequest) = (Cursor ?? after, false);", 1),
    ];

    private static Mutant[] SlowLinkMutants() =>
    [
        new("A sender resends rows at fixed intervals, although its link still holds them", "Core/Node/Background/RecoveryWindow.cs",
            "if (!Policy.AdaptsToLinks || MessagesInFlight == 0)", "if (MessagesInFlight >= 0)", 2),
        new("Anti-entropy does not wait for a backlog of hints", "Core/Node/Handoff/HintedHandoffRole.cs",
            "Math.Max(0, hints.GetTotals(target).Count - inFlight.Count)", "0", 38),
        new("A member votes to reap while its link still holds an old copy", "Core/Node/Reaping/ReapVoteBarrier.cs",
            "if (!FindPeersBehind(peers, waited).Any())", "if (waited >= TimeSpan.Zero)", 34),
    ];

    private static Mutant[] RepairAndTransferMutants() =>
    [
        new("Read repair sends the coordinator's versions instead of the merged versions", "Core/Node/Reads/ReadRepairer.cs",
            "new Message.ReadRepair(id, key, read.MergedVersions, intended)", "new Message.ReadRepair(id, key, local.Read(key) ?? read.MergedVersions, intended)", 86),
        new("Merkle tree leaves ignore tombstones", "Core/Node/Replicas/RowDigestIndex.cs",
            "Forest.Set(scope.GetRingPosition(key), key, versions.Digest)", "Forest.Set(scope.GetRingPosition(key), key, versions.HasLiveValue ? versions.Digest : 0)", 19),
        new("A Merkle tree misses half of the updates to a key", "Core/Node/Replicas/RowDigestIndex.cs",
            "Forest.Set(scope.GetRingPosition(key), key, versions.Digest);",
            "if (versions.Digest % 2 == 0) Forest.Set(scope.GetRingPosition(key), key, versions.Digest);", 1),
        new("A transfer ends after its first batch", "Core/Node/Transfers/TransferReceiver.cs",
            "var progress = stream.Progress.After(batch);", "var progress = stream.Progress.After(batch with { IsLast = true });", 22),
        new("Transferred rows overwrite local versions instead of being merged", "Core/Node/Transfers/TransferReceiver.cs",
            "local.Merge(null, row.Key, row.Versions, StoreReason.Transferred)", "local.Replace(null, row.Key, row.Versions, StoreReason.Transferred)", 29),
    ];
}
