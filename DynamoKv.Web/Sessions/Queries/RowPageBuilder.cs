namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Builds a node's response to a row query from its rows in key order, and applies the filter.</summary>
internal sealed class RowPageBuilder(RowQuery query)
{
    private const int TargetBytes = 512 * 1024;
    private const int OverheadBytes = 64;

    private readonly ImmutableArray<NodeRow>.Builder _rows = ImmutableArray.CreateBuilder<NodeRow>();
    private long _bytes, _scannedBytes;
    private int _scannedRows;

    /// <summary>The key after which the scan continues.</summary>
    public Key? LastKey { get; private set; } = query.After;

    public bool HasOmittedRows { get; set; }

    public int RemainingRows => query.Limit - _rows.Count;

    public long RemainingBytes => TargetBytes - _bytes;

    public bool IsFull => RemainingRows <= 0 || RemainingBytes <= 0
        || (query.Filter is not null && ListingBudget.Bounded.IsSpent(_scannedRows, _scannedBytes));

    public void Add(Key key, SiblingSet versions)
    {
        (LastKey, _scannedRows, _scannedBytes) = (key, _scannedRows + 1, _scannedBytes + versions.TotalValueBytes);
        if (query.Keys is null && query.Filter?.Selects(versions) == false)
        {
            HasOmittedRows = true;
            return;
        }

        var sent = query.Filter?.Trim(versions) ?? versions;
        _rows.Add(new NodeRow(key, sent));

        // Encoding a filtered row here also lets the merge compare its copies without decoding them.
        _bytes += Encoding.UTF8.GetByteCount(key.Text) + (query.Filter is null
            ? sent.TotalValueBytes + ((1 + sent.Count) * OverheadBytes)
            : sent.EncodedBytes.Length);
    }

    public RowPage Build(bool isLast) => new(_rows.ToImmutable(), isLast)
    {
        Scan = query.Filter is null ? null : new FilteredScan(LastKey, _scannedRows, _scannedBytes, HasOmittedRows),
    };
}
