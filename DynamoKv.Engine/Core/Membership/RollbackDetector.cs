namespace DynamoKv.Engine.Membership;

/// <summary>Recognizes that a peer remembers a later state of this node's disk than the node started with.</summary>
/// <param name="StoredAt">The disk's last reported change, as read at startup.</param>
/// <param name="Margin">How long before <paramref name="StoredAt"/> the disk may have missed a delete.</param>
/// <param name="HasValues">True if the disk held live values at startup.</param>
internal sealed record RollbackDetector(NodeId Node, Instant StoredAt, TimeSpan Margin, bool HasValues)
{
    /// <summary>The first change that the node has reported since it started, if any.</summary>
    public Instant? ResumedAt { get; init; }

    public bool IsRolledBack(ClusterHistory peer) =>
        peer.Find(Node).ChangedAt is var remembered && remembered > StoredAt && !(remembered >= ResumedAt);

    /// <summary>Returns true if the disk may hold values whose tombstones the cluster has since reaped.</summary>
    public bool MayResurrectKeys(ClusterHistory peer) =>
        HasValues && IsRolledBack(peer) && peer.ReapedUntil != Instant.Zero && StoredAt - peer.ReapedUntil <= Margin;
}
