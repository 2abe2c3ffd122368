// The hints that a fallback node stores for other nodes, and per-target hint statistics.

namespace DynamoKv.Engine.Storage;

/// <summary>
/// Data that a fallback node stores for a primary replica (Dynamo paper, section 4.6). There is at most one hint per
/// target and key. <c>Versions</c> is the merge of all hinted versions and is never empty. <c>KeptSince</c> is the time
/// the first version was stored, which determines the hint's age.
/// </summary>
public sealed record Hint(NodeId Target, Key Key, SiblingSet Versions, Instant KeptSince)
{
    /// <summary>The combined size of the key and values.</summary>
    internal long Bytes => RowWeight.FromVersions(Key, Versions).Bytes;
}

/// <summary>
/// The count, total size (as in <see cref="StoreStatistics.Bytes"/>) and oldest timestamp of the hints stored for one
/// target node.
/// </summary>
public readonly record struct HintTarget(NodeId Target, long Count, long Bytes, Instant Oldest);

/// <summary>A hint's position among the hints for its target, which are sorted by age and then by key.</summary>
internal readonly record struct HintPosition(Instant KeptSince, Key Key)
{
    public bool IsAfter(HintPosition other) => KeptSince == other.KeptSince
        ? Utf8KeyOrder.Instance.Compare(Key, other.Key) > 0
        : KeptSince > other.KeptSince;
}
