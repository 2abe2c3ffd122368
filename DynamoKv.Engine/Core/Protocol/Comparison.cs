// The results of an anti-entropy comparison between two nodes.
namespace DynamoKv.Engine.Protocol;

/// <summary>The direction in which anti-entropy copies versions.</summary>
public enum SyncMode
{
    Both,

    /// <summary>Versions are copied only from the target to the source.</summary>
    Pull,

    /// <summary>Versions are copied only from the source to the target.</summary>
    Push,
}

/// <summary>Describes how a key differs between two nodes.</summary>
public enum KeyDifference
{
    /// <summary>Only the target has the key.</summary>
    Missing,

    /// <summary>Only the source has the key.</summary>
    Extra,

    /// <summary>Both nodes have the key, but with different versions.</summary>
    Mismatched,
}

/// <summary>A key that differs between two nodes.</summary>
public readonly record struct DifferingKey(Key Key, KeyDifference Difference);

/// <summary>The cost and results of an anti-entropy exchange.</summary>
/// <param name="Hashes">The number of hashes compared by both nodes.</param>
/// <param name="Bytes">The total message payload, excluding network overhead.</param>
/// <param name="Buckets">The number of differing leaves.</param>
/// <param name="Missing">The number of keys found only on the target.</param>
/// <param name="Extra">The number of keys found only on the source.</param>
/// <param name="Mismatched">The number of keys with different versions.</param>
/// <param name="Pulled">The number of keys updated on the source.</param>
/// <param name="Pushed">The number of keys updated on the target.</param>
public readonly record struct ComparisonCounts(
    long Hashes, long Bytes, long Buckets, long Missing, long Extra, long Mismatched, long Pulled, long Pushed)
{
    public long Differing => Missing + Extra + Mismatched;
}

/// <summary>The result of an anti-entropy exchange between two nodes.</summary>
/// <param name="Source">The initiating node.</param>
/// <param name="IsDryRun">True if the nodes were compared without changing data.</param>
/// <param name="Ranges">The number of shared ranges.</param>
/// <param name="Keys">The first <see cref="MaxKeys"/> differing keys, in the order found.</param>
/// <param name="IsTruncated">Whether more keys differed than are listed.</param>
/// <param name="FullCopyKeys">The number of keys that a full copy of the shared ranges would have sent.</param>
/// <param name="FullCopyBytes">The size of that full copy, estimated from the source's average row size.</param>
public sealed record Comparison(
    NodeId Source, NodeId Target, bool IsDryRun, SyncMode Mode, int Ranges, ComparisonCounts Counts,
    ImmutableArray<DifferingKey> Keys, bool IsTruncated, long FullCopyKeys, long FullCopyBytes)
{
    /// <summary>The maximum number of differing keys listed in a result.</summary>
    public const int MaxKeys = 1_000;

    /// <summary>The number of rows that the source could not store because its disk is full.</summary>
    public long RejectedPulls { get; init; }

    /// <summary>The number of rows that the target could not store because its disk is full.</summary>
    public long RejectedPushes { get; init; }

    /// <summary>Returns the listed keys that have the given kind of difference, in the order found.</summary>
    public IEnumerable<Key> KeysThatAre(KeyDifference difference) =>
        Keys.Where(entry => entry.Difference == difference).Select(entry => entry.Key);
}
