namespace DynamoKv.Engine.Membership;

/// <summary>Recognizes that a peer remembers a later state of this node's disk than the disk holds.</summary>
/// <param name="StoredAt">The disk's last reported change, as read at startup.</param>
/// <param name="Margin">How long before <paramref name="StoredAt"/> the disk may have missed a delete.</param>
/// <param name="HasValues">True if the disk held live values at startup.</param>
internal sealed record RollbackDetector(NodeId Node, Instant StoredAt, TimeSpan Margin, bool HasValues)
{
    public bool IsRolledBack(ClusterHistory own, ClusterHistory peer) =>
        peer.Find(Node).ChangedAt > own.Find(Node).ChangedAt;

    /// <summary>Returns true if the disk may hold values whose tombstones the cluster has since reaped.</summary>
    public bool MayResurrectKeys(ClusterHistory own, ClusterHistory peer) => HasValues && IsRolledBack(own, peer)
        && peer.ReapedUntil != Instant.Zero && StoredAt - peer.ReapedUntil <= Margin;
}
