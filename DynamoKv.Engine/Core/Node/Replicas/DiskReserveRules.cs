namespace DynamoKv.Engine.Node.Replicas;

/// <summary>Decides which writes a node with a full disk still stores, in the space that its store reserves.</summary>
/// <remarks>
/// Deletes are the way out of a full disk, so they must succeed. Removals and metadata need no decision, because they
/// add no value. Every other write is refused before it changes anything, so it is never acknowledged.
/// </remarks>
internal static class DiskReserveRules
{
    /// <summary>Returns true if a row or a hint may be replaced although the disk is full.</summary>
    /// <remarks>
    /// A delete carries the siblings that it does not supersede. A replica must store all versions of a write or none,
    /// so it accepts those siblings too.
    /// </remarks>
    public static bool MayUseReserve(SiblingSet stored, SiblingSet next)
    {
        var added = next.Siblings.Where(sibling => !stored.Siblings.Any(known => known.Dot == sibling.Dot)).ToList();
        return added.Count == 0 || added.Exists(sibling => sibling.IsTombstone);
    }

    /// <summary>Returns false if a full node would refuse the versions, unless it already has them.</summary>
    public static bool HasDelete(SiblingSet versions) => versions.LiveCount < versions.Count;

    public static string DescribeRefusal(NodeId node) => $"The disk of {node} is full, so it stores no new values.";
}
