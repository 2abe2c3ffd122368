// The interface for reading each node's rows and hints directly, and its result types.

using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Reads the rows and hints that each node stores, from a simulation's snapshot or by querying a real member. Each
/// method returns null if the node does not respond. Thread-safe.
/// </summary>
public interface IClusterRowReader
{
    /// <summary>Reads a page of a node's rows, in <see cref="Engine.Storage.Utf8KeyOrder"/>.</summary>
    internal ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation);

    ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation);

    ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation);

    ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation);
}

/// <summary>The versions and hints that a node stores for one key.</summary>
/// <param name="Versions">The versions stored outside of hints. Empty if the node has no row for the key.</param>
public sealed record NodeKeyState(SiblingSet Versions, ImmutableArray<HintedVersions> Hints)
{
    /// <summary>True if a real node has a row for the key that fails its checksum.</summary>
    public bool IsCorrupt { get; init; }
}

/// <summary>The versions of a key that a node stores as a hint for another node.</summary>
public sealed record HintedVersions(NodeId Target, SiblingSet Versions);

/// <summary>Summarizes the hints that a node stores for one target node.</summary>
/// <param name="Keys">The first <see cref="MaxKeys"/> keys that have hints.</param>
public sealed record TargetHintSummary(NodeId Target, long Count, Instant Oldest, ImmutableArray<Key> Keys)
{
    public const int MaxKeys = 100;
}

/// <summary>Statistics about a node's storage.</summary>
/// <param name="Bytes">The approximate total size of the rows.</param>
/// <param name="Clock">The merged vector clock of all rows, or null if there are too many rows to scan.</param>
public sealed record NodeStorageInfo(long LiveKeys, long Tombstones, long Bytes, long Hints, VectorClock? Clock)
{
    /// <summary>The path of the database, or null if it is in memory or the node does not report it.</summary>
    public string? Path { get; init; }

    /// <summary>The number of corrupt rows that the node has found and not yet repaired.</summary>
    public int CorruptRows { get; init; }

    /// <summary>The first <see cref="MaxCorruptKeys"/> readable keys of the corrupt rows.</summary>
    public IReadOnlyList<Key> CorruptKeys { get; init; } = [];

    public const int MaxCorruptKeys = 100;

    public const int MaxRowsForMergedClock = 10_000;
}
