namespace DynamoKv.Tests.Mutants;

/// <summary>The planted bugs in the repairs and transfers that copy rows between nodes.</summary>
internal static class CopyMutants
{
    public static ImmutableArray<Mutant> All { get; } = [.. RepairAndTransferMutants()];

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
