namespace DynamoKv.Engine.Checking.Histories;

/// <summary>The operations on one key, with an index from each version to the write that created it.</summary>
public sealed class KeyRows
{
    private const string TombstoneText = "\0"; // Cannot clash with a value's label, which is always printable.

    private readonly Dictionary<Dot, HistoryRow> _writesByDot = [];
    private readonly Dictionary<string, HistoryRow> _writesByText = new(StringComparer.Ordinal);
    // For values that were written more than once, keyed by the row number of the first write.
    private readonly Dictionary<int, Moment> _earliestStarts = [];
    private readonly bool _usesDots;

    internal KeyRows(Key key, ImmutableArray<HistoryRow> rows)
    {
        (Key, Rows) = (key, rows);
        IsSet = rows.Any(row => row.Kind == HistoryKind.Add);
        _usesDots = rows.All(row => row.Seen.All(value => value.Dot is not null));
        _writesByDot.EnsureCapacity(rows.Count(row => row.Written?.Dot is not null));
        foreach (var row in rows.Where(row => row.Written is not null && row.MayHaveHappened))
        {
            if (!TryIndex(row) && row.Kind != HistoryKind.Delete)
            {
                var first = WriterOf(row.Written!.Value)!;
                _earliestStarts[first.Number] = Moment.Earliest(GetEarliestStart(first), row.Start);
                HasUniqueValues = false;
            }
        }

        foreach (var row in rows.Where(row => row.Written is not null && !row.MayHaveHappened))
        {
            TryIndex(row);
        }
    }

    public Key Key { get; }

    /// <summary>The operations, in order of invocation.</summary>
    public ImmutableArray<HistoryRow> Rows { get; }

    /// <summary>True if each written value identifies exactly one write.</summary>
    public bool HasUniqueValues { get; private set; } = true;

    public bool IsSet { get; }

    /// <summary>The writes, deletes and adds that may have taken effect.</summary>
    public IEnumerable<HistoryRow> Writes => Rows.Where(row => row.IsWrite && row.MayHaveHappened && row.Written is not null);

    /// <summary>The reads that succeeded.</summary>
    public IEnumerable<HistoryRow> Reads => Rows.Where(row => row.Kind == HistoryKind.Read && row.IsOk);

    /// <summary>Returns the first write that created a version, including failed writes, or null if none did.</summary>
    public HistoryRow? WriterOf(HistoryValue value) =>
        _usesDots && value.Dot is { } dot && _writesByDot.TryGetValue(dot, out var row) ? row : _writesByText.GetValueOrDefault(value.Text ?? TombstoneText);

    /// <summary>
    /// Returns true if the newer write supersedes the older write. A write without a context supersedes all writes
    /// acknowledged before it started.
    /// </summary>
    public static bool Replaces(HistoryRow newer, HistoryRow older) =>
        newer.Context is not null ? newer.Observes(older) : older.Precedes(newer);

    /// <summary>Pairs each write with its client's next one, unless that client read the key in between.</summary>
    internal IEnumerable<(HistoryRow Earlier, HistoryRow Later)> ListOwnOverwrites() =>
        from client in Writes.Concat(Reads).Where(row => row.Process is not null).GroupBy(row => row.Process)
        let rows = client.OrderBy(row => row.Start).ToList()
        from pair in rows.Zip(rows.Skip(1))
        where pair.First.IsWrite && pair.Second.IsWrite
        select pair;

    /// <summary>Returns the earliest start of any write of a value, given its <see cref="WriterOf"/>.</summary>
    internal Moment GetEarliestStart(HistoryRow firstWriter) =>
        _earliestStarts.TryGetValue(firstWriter.Number, out var start) ? start : firstWriter.Start;

    internal static bool ClockCoversWrite(VectorClock clock, HistoryRow write)
    {
        if (write.Written?.Dot is { } dot && clock.Covers(dot))
        {
            return true;
        }

        foreach (var other in write.OtherDots)
        {
            if (clock.Covers(other))
            {
                return true;
            }
        }

        return false;
    }

    // Index a version by its dot if all reads report dots and the write's dot is known. Otherwise, index it by its
    // text.
    private bool TryIndex(HistoryRow row)
    {
        var written = row.Written!.Value;
        if (!_usesDots || written.Dot is not { } dot)
        {
            return _writesByText.TryAdd(written.Text ?? TombstoneText, row);
        }

        foreach (var other in row.OtherDots)
        {
            _writesByDot.TryAdd(other, row);
        }

        return _writesByDot.TryAdd(dot, row);
    }
}
