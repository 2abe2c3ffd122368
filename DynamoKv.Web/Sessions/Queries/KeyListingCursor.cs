namespace DynamoKv.Web.Sessions.Queries;

/// <summary>The position of a key listing in one node's rows.</summary>
internal sealed class KeyListingCursor(IClusterRowReader reader, NodeId node, RowQuery query)
{
    // A short first page that did not fill the listing suggests many deleted keys, so later pages are larger.
    private const int LaterPageRows = 1_000;

    private long _scannedRows, _scannedBytes;

    public NodeId Node => node;

    /// <summary>The rows that have been received and not yet merged.</summary>
    public Queue<NodeRow> Rows { get; } = new();

    /// <summary>The key up to which the node has been read, or null before the first page.</summary>
    public Key? LastKey { get; private set; }

    public bool IsFinished { get; private set; }

    public bool IsUnresponsive { get; private set; }

    /// <summary>True if the node may have versions of a key that it did not send.</summary>
    public bool HasOmittedRows { get; private set; }

    public bool HasSpent(ListingBudget budget) => budget.IsSpent(_scannedRows, _scannedBytes);

    public async Task ReadPageAsync(CancellationToken cancellation)
    {
        var next = LastKey is null
            ? query
            : query with { After = LastKey, Limit = Math.Max(query.Limit, LaterPageRows) };
        if (await reader.ReadRowsAsync(node, next, cancellation) is not { } page)
        {
            GiveUp();
            return;
        }

        foreach (var (key, versions) in page.Rows)
        {
            // A whole version and its trimmed copy would otherwise merge into two siblings.
            Rows.Enqueue(new NodeRow(key, page.Scan is null ? query.Filter!.Trim(versions) : versions));
        }

        var scan = page.Scan ?? new FilteredScan(
            page.Rows.IsEmpty ? null : page.Rows[^1].Key, page.Rows.Length,
            page.Rows.Sum(row => row.Versions.TotalValueBytes), HasOmittedRows: false);
        (LastKey, IsFinished) = (scan.LastKey, page.IsLast || scan.LastKey is null);
        (_scannedRows, _scannedBytes) = (_scannedRows + scan.Rows, _scannedBytes + scan.Bytes);
        HasOmittedRows |= scan.HasOmittedRows;
    }

    /// <summary>Reads keys that the node's pages lacked. The result is short if the node stops responding.</summary>
    public async Task<List<NodeRow>> ReadOmittedAsync(List<Key> keys, CancellationToken cancellation)
    {
        var rows = new List<NodeRow>();
        while (rows.Count < keys.Count && !IsUnresponsive)
        {
            var next = query with { Keys = keys[rows.Count..], Limit = keys.Count };

            // A node that was rolled back since its last page would ignore the keys, and report no scan.
            if (await reader.ReadRowsAsync(node, next, cancellation) is { Scan: not null, Rows.IsEmpty: false } page)
            {
                rows.AddRange(page.Rows);
            }
            else
            {
                GiveUp();
            }
        }

        return rows;
    }

    private void GiveUp() => (IsFinished, IsUnresponsive) = (true, true);
}
