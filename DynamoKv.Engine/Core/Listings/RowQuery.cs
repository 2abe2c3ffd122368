// The request for a page of a node's rows, and its response. Members exchange both as JSON.

namespace DynamoKv.Engine.Listings;

/// <summary>Specifies a page of rows to read from a node.</summary>
/// <param name="After">The exclusive start key, or null to start at the first key.</param>
/// <param name="Prefix">The prefix that the keys must have, compared ordinally.</param>
/// <param name="Limit">The maximum number of rows, at least 1. A shorter page is not necessarily the last.</param>
internal sealed record RowQuery(Key? After, string Prefix, int Limit)
{
    /// <summary>True to merge the node's hints into its rows, and to return corrupt rows without versions.</summary>
    public bool IsKeyListing { get; init; }

    /// <summary>What a key listing may leave out, or null to read whole rows.</summary>
    public RowFilter? Filter { get; init; }

    /// <summary>
    /// The keys to read instead of a range, on a node that has omitted rows. The page has one row for each of the first
    /// keys, even if the filter does not select it or it has no versions.
    /// </summary>
    public IReadOnlyList<Key>? Keys { get; init; }
}

/// <summary>One page of a node's rows, in key order.</summary>
internal sealed record RowPage(ImmutableArray<NodeRow> Rows, bool IsLast)
{
    /// <summary>What the node read for this page, or null if the query has no filter.</summary>
    public FilteredScan? Scan { get; init; }
}

/// <summary>The rows that a node read for a filtered page, including those that it omitted.</summary>
/// <param name="LastKey">The key after which the next page starts.</param>
/// <param name="Bytes">The size of the rows' values.</param>
/// <param name="Omitted">The ranges that contain every omitted row, sorted by their first keys.</param>
internal sealed record FilteredScan(Key? LastKey, int Rows, long Bytes, IReadOnlyList<OmittedRange> Omitted);

/// <summary>A range in which a node may store rows that it did not send. Both ends are inclusive.</summary>
/// <param name="First">The first key, or null for the start of the store.</param>
/// <param name="Last">The last key, or null for the end of the store.</param>
internal sealed record OmittedRange(Key? First, Key? Last);

/// <summary>A key and the versions that a node stores for it.</summary>
internal readonly record struct NodeRow(Key Key, SiblingSet Versions);
