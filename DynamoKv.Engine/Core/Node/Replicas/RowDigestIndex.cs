namespace DynamoKv.Engine.Node.Replicas;

/// <summary>Keeps the digest of each row in the node's Merkle trees. It is empty if anti-entropy is disabled.</summary>
internal sealed class RowDigestIndex(NodeScope scope)
{
    public MerkleForest Forest { get; set; } = new([], 1);

    /// <summary>True once all rows have been added to the trees.</summary>
    public bool IsReady { get; set; }

    /// <summary>Returns 0 for a missing or damaged row, or null if a disk read is needed.</summary>
    public ulong? Find(Key key) => IsReady ? Forest.GetDigest(scope.GetRingPosition(key), key) : null;

    public void Update(Key key, SiblingSet versions)
    {
        if (scope.Options.AntiEntropy is not null)
        {
            Forest.Set(scope.GetRingPosition(key), key, versions.Digest);
        }
    }
}
