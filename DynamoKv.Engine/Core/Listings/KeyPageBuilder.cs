// One page of a cluster's keys: what is asked for, and how the merged rows fill it.

namespace DynamoKv.Engine.Listings;

/// <summary>Specifies a page of a key listing.</summary>
/// <param name="After">The exclusive start key, or null to start at the first key.</param>
internal sealed record KeyPageQuery(string Prefix, RowFilter Filter, Key? After, int Limit, ListingBudget Budget);

/// <summary>Fills a page of a key listing from the rows of its <see cref="Merge"/>.</summary>
internal sealed class KeyPageBuilder(IEnumerable<NodeId> nodes, VersionRules rules, KeyPageQuery query)
{
    private const int MaxValueBytes = 16 << 20;

    private readonly List<NodeRow> _rows = [];
    private long _bytes;
    private bool _hasMoreKeys;

    /// <summary>Asks each node for one key more than the page holds, which shows whether it is the last page.</summary>
    public RowMerge Merge { get; } = new(
        nodes, rules,
        new RowQuery(query.After, query.Prefix, query.Limit + 1) { IsKeyListing = true, Filter = query.Filter },
        query.Budget);

    public IReadOnlyList<NodeRow> Rows => _rows;

    /// <summary>The live or deleted key after which the next page starts, or null on the last page.</summary>
    public Key? NextAfter => _hasMoreKeys ? _rows[^1].Key : Merge.StoppedAt;

    /// <summary>Fills the page, for a host whose nodes respond at once or not at all.</summary>
    public void Fill(Func<NodeId, RowQuery, RowPage?> readPage)
    {
        foreach (var row in Merge.Read(readPage))
        {
            if (!TryAdd(row))
            {
                return;
            }
        }
    }

    /// <summary>Takes the next merged row, or returns false if the page is full.</summary>
    public bool TryAdd(NodeRow row)
    {
        // A tombstone on one node may supersede the value that another node selected.
        if (!query.Filter.Selects(row.Versions))
        {
            return true;
        }

        _hasMoreKeys = _rows.Count == query.Limit || (query.Filter.KeepsValues && _bytes >= MaxValueBytes);
        if (!_hasMoreKeys)
        {
            _rows.Add(row with { Versions = row.Versions.AsOf(query.Filter.Now) });
            _bytes += row.Versions.TotalValueBytes;
        }

        return !_hasMoreKeys;
    }
}
