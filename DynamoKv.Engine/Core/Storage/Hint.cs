// The hints that a fallback node stores for other nodes, and per-target hint statistics.

namespace DynamoKv.Engine.Storage;

/// <summary>
/// Data that a fallback node stores for a primary replica (Dynamo paper, section 4.6). There is at most one hint per
/// target and key. <c>Versions</c> is the merge of all hinted versions and is never empty. <c>KeptSince</c> is the time
/// the first version was stored, which determines the hint's age.
/// </summary>
public sealed record Hint(NodeId Target, Key Key, SiblingSet Versions, Instant KeptSince)
{
    // A real node stores the target and the key in a table and two indexes, whose pages are not full.
    private const int NameCopies = 3, DiskOverheadBytes = 100;

    /// <summary>The combined size of the key and values.</summary>
    internal long Bytes => RowWeight.FromVersions(Key, Versions).Bytes;

    /// <summary>The approximate space on a real node's disk, including clocks, metadata and indexes.</summary>
    internal long DiskBytes => EstimateDiskBytes(
        1, Encoding.UTF8.GetByteCount(Target.Value) + Encoding.UTF8.GetByteCount(Key.Text), Versions.EncodedSize);

    /// <summary>Returns the <see cref="DiskBytes"/> of several hints.</summary>
    /// <param name="nameBytes">The total size of their targets and keys.</param>
    /// <param name="versionBytes">The total size of their encoded versions.</param>
    internal static long EstimateDiskBytes(long count, long nameBytes, long versionBytes) =>
        (count * DiskOverheadBytes) + (NameCopies * nameBytes) + versionBytes;
}

/// <summary>
/// The count, total size (as in <see cref="StoreStatistics.Bytes"/>) and oldest timestamp of the hints stored for one
/// target node.
/// </summary>
public readonly record struct HintTarget(NodeId Target, long Count, long Bytes, Instant Oldest)
{
    /// <summary>The total of <see cref="Hint.DiskBytes"/>, which is the same in every store.</summary>
    internal long DiskBytes { get; init; }
}

/// <summary>A hint's position among the hints for its target, which are sorted by age and then by key.</summary>
internal readonly record struct HintPosition(Instant KeptSince, Key Key)
{
    public bool IsAfter(HintPosition other) => KeptSince == other.KeptSince
        ? Utf8KeyOrder.Instance.Compare(Key, other.Key) > 0
        : KeptSince > other.KeptSince;
}
