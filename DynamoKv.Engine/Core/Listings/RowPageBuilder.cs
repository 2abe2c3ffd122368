namespace DynamoKv.Engine.Listings;

/// <summary>Builds a node's response to a row query from its rows in key order, and applies the filter.</summary>
internal sealed class RowPageBuilder(RowQuery query, ListingBudget budget)
{
    private const int TargetBytes = 512 * 1024;
    private const int OverheadBytes = 64;

    private readonly ImmutableArray<NodeRow>.Builder _rows = ImmutableArray.CreateBuilder<NodeRow>();
    private readonly List<OmittedRange> _omitted = [];
    private long _bytes, _scannedBytes;
    private int _scannedRows;
    private bool _isOmitting; // True if no row has been added to the page since the last omitted one.

    /// <summary>The key after which the scan continues.</summary>
    public Key? LastKey { get; private set; } = query.After;

    public bool HasOmittedRows => _omitted.Count > 0;

    public int RowCount => _rows.Count;

    public int RemainingRows => query.Limit - _rows.Count;

    public long RemainingBytes => TargetBytes - _bytes;

    public bool IsFull => RemainingRows <= 0 || RemainingBytes <= 0
        || (query.Filter is not null && budget.IsSpent(_scannedRows, _scannedBytes));

    /// <summary>Adds the next key. The versions are null if the node has nothing for it.</summary>
    public void Add(Key key, SiblingSet? versions)
    {
        (LastKey, _scannedRows) = (key, _scannedRows + 1);
        if (versions is null)
        {
            return;
        }

        _scannedBytes += versions.TotalValueBytes;
        if (query.Keys is null && query.Filter?.Selects(versions) == false)
        {
            Omit(key, key);
            return;
        }

        var sent = query.Filter?.Trim(versions) ?? versions;
        _rows.Add(new NodeRow(key, sent));

        // Encoding a filtered row here also lets the merge compare its copies without decoding them.
        _bytes += GetSize(key) + (query.Filter is null
            ? sent.TotalValueBytes + ((1 + sent.Count) * OverheadBytes)
            : sent.EncodedBytes.Length);

        // The range before this row is now final. Counting it earlier could fill a page that has no last key yet.
        _bytes += _isOmitting ? GetSize(_omitted[^1].First) + GetSize(_omitted[^1].Last) : 0;
        _isOmitting = false;
    }

    /// <summary>Reports that the page leaves out rows from one key to another, both inclusive.</summary>
    public void Omit(Key? first, Key last)
    {
        if (!_isOmitting)
        {
            _omitted.Add(new OmittedRange(first, last));
        }
        else if (Utf8KeyOrder.Instance.Compare(_omitted[^1].Last!.Value, last) < 0)
        {
            _omitted[^1] = _omitted[^1] with { Last = last };
        }

        _isOmitting = true;
    }

    public RowPage Build(bool isLast) => new(_rows.ToImmutable(), isLast)
    {
        Scan = query.Filter is null ? null : new FilteredScan(LastKey, _scannedRows, _scannedBytes, _omitted),
    };

    private static int GetSize(Key? key) => Encoding.UTF8.GetByteCount(key?.Text ?? "");
}
