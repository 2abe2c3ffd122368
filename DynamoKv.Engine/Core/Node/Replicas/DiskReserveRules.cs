namespace DynamoKv.Engine.Node.Replicas;

/// <summary>Decides which writes a node with a full disk still stores, in the space that its store reserves.</summary>
/// <remarks>
/// Deletes are the way out of a full disk, but a tombstone needs space until it is reaped, and a replica that lacks it
/// vetoes the reaping. A node therefore stops creating tombstones before it stops accepting them (docs/adr/0072).
/// Removals and metadata need no decision. A write is refused before it changes anything, so it is never acknowledged.
/// </remarks>
internal static class DiskReserveRules
{
    /// <summary>The amount by which a row or a hint must shrink to free space. It is one page of the store.</summary>
    public const int MinFreedBytes = 4096;

    /// <summary>The most that the siblings of a delete may add to a row or a hint on a full disk.</summary>
    /// <remarks>A store measures its space only now and then, so a single write must not use much of it.</remarks>
    public const int MaxAddedBytes = 4096;

    /// <summary>Returns why a row or a hint must not be replaced, or null if it may be.</summary>
    /// <remarks>
    /// A delete carries the siblings that it does not supersede. A replica must store all versions of a write or none,
    /// so those siblings count against the space that the delete frees.
    /// </remarks>
    /// <param name="isCoordinator">True if the node has just created the write, so no other node has it yet.</param>
    public static string? FindRefusalReason(
        NodeId node, ReserveLevel level, SiblingSet stored, SiblingSet next, bool isCoordinator)
    {
        var added = next.Siblings.Where(sibling => !stored.Siblings.Any(known => known.Dot == sibling.Dot)).ToList();
        if (level == ReserveLevel.Unused || added.Count == 0)
        {
            return null;
        }

        if (!added.Exists(sibling => sibling.IsTombstone))
        {
            return DescribeRefusal(node);
        }

        var freedBytes = CountBytes(stored.Siblings) - CountBytes(next.Siblings);
        return MayStoreDelete(level, freedBytes, isCoordinator) ? null : DescribeRefusedDelete(node);
    }

    /// <summary>Predicts whether a coordinator could store a delete, before it creates the tombstone.</summary>
    /// <param name="kept">The siblings that the delete would not supersede.</param>
    public static bool MayCoordinateDelete(ReserveLevel level, SiblingSet stored, IEnumerable<Sibling> kept) =>
        MayStoreDelete(level, CountBytes(stored.Siblings) - CountBytes(kept), isCoordinator: true);

    /// <summary>Returns false if a full node would refuse the versions, unless it already has them.</summary>
    public static bool HasDelete(SiblingSet versions) => versions.LiveCount < versions.Count;

    public static string DescribeRefusal(NodeId node) => $"The disk of {node} is full, so it stores no new values.";

    public static string DescribeRefusedDelete(NodeId node) =>
        $"The disk of {node} is too full for a delete that frees no space.";

    private static bool MayStoreDelete(ReserveLevel level, long freedBytes, bool isCoordinator) => level switch
    {
        ReserveLevel.Unused => true,
        _ when freedBytes >= MinFreedBytes => true,
        _ when -freedBytes > MaxAddedBytes => false,
        _ => level < (isCoordinator ? ReserveLevel.Low : ReserveLevel.Exhausted),
    };

    // Clients choose the metadata and the content type, so they count as part of the value.
    private static long CountBytes(IEnumerable<Sibling> siblings) =>
        siblings.Sum(sibling => (long)sibling.Value.Length + sibling.Metadata.Length + sibling.ContentType.Length);
}
