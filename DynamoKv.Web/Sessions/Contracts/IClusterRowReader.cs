// The interface for reading each node's rows and hints directly, and its query and result types.

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Reads the rows and hints that each node stores, from a simulation's snapshot or by querying a real member. Each
/// method returns null if the node does not respond. Thread-safe.
/// </summary>
public interface IClusterRowReader
{
    /// <summary>Reads a page of a node's rows, in <see cref="Engine.Storage.Utf8KeyOrder"/>.</summary>
    ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation);

    ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation);

    ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation);

    ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation);
}

/// <summary>Specifies a page of rows to read from a node.</summary>
/// <param name="After">The exclusive start key, or null to start at the first key.</param>
/// <param name="Prefix">The prefix that the keys must have, compared ordinally.</param>
/// <param name="Limit">The maximum number of rows, at least 1. A shorter page is not necessarily the last.</param>
public sealed record RowQuery(Key? After, string Prefix, int Limit)
{
    /// <summary>True to merge the node's hints into its rows, and to return corrupt rows without versions.</summary>
    public bool IsKeyListing { get; init; }

    /// <summary>
    /// What a key listing may leave out. Simulated nodes and members of 0.11.0 ignore it, and return whole rows.
    /// </summary>
    public RowFilter? Filter { get; init; }

    /// <summary>
    /// The keys to read instead of a range, on a node that has omitted rows. The page has one row for each of the first
    /// keys, even if the filter does not select it or it has no versions.
    /// </summary>
    public IReadOnlyList<Key>? Keys { get; init; }
}

/// <summary>One page of a node's rows, in key order.</summary>
public sealed record RowPage(ImmutableArray<NodeRow> Rows, bool IsLast)
{
    /// <summary>What the node read for this page, or null if it applied no filter.</summary>
    public FilteredScan? Scan { get; init; }
}

/// <summary>The rows that a node read for a filtered page, including those that it omitted.</summary>
/// <param name="LastKey">The key after which the next page starts.</param>
/// <param name="Bytes">The size of the rows' values.</param>
public sealed record FilteredScan(Key? LastKey, int Rows, long Bytes, bool HasOmittedRows);

/// <summary>A key and the versions that a node stores for it.</summary>
public readonly record struct NodeRow(Key Key, SiblingSet Versions);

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
