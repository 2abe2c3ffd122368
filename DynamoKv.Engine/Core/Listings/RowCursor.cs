namespace DynamoKv.Engine.Listings;

/// <summary>The position of a reader in one node's rows.</summary>
/// <remarks>The host sends <see cref="NextQuery"/> to the node, and calls <see cref="Receive"/>.</remarks>
internal sealed class RowCursor(NodeId node, RowQuery query)
{
    // A reader that needs a second page usually needs many, so later pages are larger.
    private const int LaterPageRows = 1_000;

    private readonly Queue<OmittedRange> _omitted = new();
    private readonly List<Key> _wantedKeys = [];
    private long _scannedRows, _scannedBytes;

    public NodeId Node => node;

    /// <summary>The rows of the node's pages that the reader has not taken yet.</summary>
    public Queue<NodeRow> Rows { get; } = new();

    /// <summary>The rows that the node first omitted and then supplied, which the reader has not taken yet.</summary>
    public Queue<NodeRow> SuppliedRows { get; } = new();

    /// <summary>The key up to which the node has been read, or null before the first page.</summary>
    public Key? LastKey { get; private set; }

    public bool IsFinished { get; private set; }

    public bool IsUnresponsive { get; private set; }

    /// <summary>True if <see cref="NextQuery"/> asks for omitted rows instead of the next page.</summary>
    public bool WantsOmittedRows => _wantedKeys.Count > 0 && !IsUnresponsive;

    public RowQuery NextQuery =>
        WantsOmittedRows ? query with { Keys = [.. _wantedKeys], Limit = _wantedKeys.Count }
        : LastKey is null ? query
        : query with { After = LastKey, Limit = Math.Max(query.Limit, LaterPageRows) };

    public bool HasSpent(ListingBudget budget) => budget.IsSpent(_scannedRows, _scannedBytes);

    /// <summary>Takes the response to <see cref="NextQuery"/>, which is null if the node did not respond.</summary>
    public void Receive(RowPage? page)
    {
        if (page is null || (WantsOmittedRows && page.Rows.IsEmpty))
        {
            (IsFinished, IsUnresponsive) = (true, true);
            return;
        }

        var queue = WantsOmittedRows ? SuppliedRows : Rows;
        foreach (var row in page.Rows)
        {
            queue.Enqueue(row);
        }

        if (WantsOmittedRows)
        {
            _wantedKeys.RemoveRange(0, page.Rows.Length);
        }
        else
        {
            Advance(page);
        }
    }

    /// <summary>Asks for a key that the node did not send, if it may have omitted it. The keys must ascend.</summary>
    public void RequestIfOmitted(Key key)
    {
        var order = Utf8KeyOrder.Instance;
        while (_omitted.TryPeek(out var passed) && passed.Last is { } last && order.Compare(last, key) < 0)
        {
            _omitted.Dequeue();
        }

        if (_omitted.TryPeek(out var range) && (range.First is not { } first || order.Compare(first, key) <= 0))
        {
            _wantedKeys.Add(key);
        }
    }

    private void Advance(RowPage page)
    {
        var last = page.Scan?.LastKey ?? (page.Rows.IsEmpty ? null : page.Rows[^1].Key);
        (LastKey, IsFinished) = (last, page.IsLast || last is null);
        if (page.Scan is not { } scan)
        {
            return;
        }

        (_scannedRows, _scannedBytes) = (_scannedRows + scan.Rows, _scannedBytes + scan.Bytes);
        foreach (var range in scan.Omitted)
        {
            _omitted.Enqueue(range);
        }
    }
}
