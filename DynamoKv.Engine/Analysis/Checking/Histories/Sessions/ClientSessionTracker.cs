namespace DynamoKv.Engine.Checking.Histories.Sessions;

/// <summary>Tracks which writes a client has issued or observed for a single key.</summary>
internal sealed class ClientSessionTracker(KeyRows key)
{
    private readonly List<HistoryRow> _writes = [];
    private readonly List<HistoryRow> _reads = [];
    private Dictionary<Dot, HistoryRow>? _firstReadsOfTombstones;
    private HistoryRow[]? _deletes;
    private VectorClock _readClock = VectorClock.Empty;
    private VectorClock _writeClock = VectorClock.Empty;

    public void RecordCompleted(HistoryRow row)
    {
        if (row.IsWrite)
        {
            _writes.Add(row);
            _writeClock = row.Written?.Dot is { } dot ? _writeClock.Including(dot) : _writeClock;
        }
        else if (row.Context is { } context)
        {
            _reads.Add(row);
            foreach (var value in row.Seen)
            {
                if (value is { IsTombstone: true, Dot: { } dot })
                {
                    (_firstReadsOfTombstones ??= []).TryAdd(dot, row);
                }
            }

            _readClock = _readClock.Merge(context);
        }
    }

    /// <summary>
    /// Finds a write that the context should include but does not, and the earlier operation that observed it. Checks
    /// the client's own writes if <paramref name="ownWrites"/> is true, and otherwise the writes it read. Returns null
    /// if nothing is missing.
    /// </summary>
    public (HistoryRow Earlier, HistoryRow Write)? FindMissingWrite(HistoryRow later, VectorClock context, bool ownWrites)
    {
        if (later.Unread.IsEmpty && context.Covers(ownWrites ? _writeClock : _readClock))
        {
            return null; // Fast path: most operations pass this clock comparison.
        }

        foreach (var write in ownWrites ? _writes : key.Writes)
        {
            if (later.Observes(write) || write.Written?.Dot is null || write.Number == later.Number)
            {
                continue;
            }

            var earlier = ownWrites ? write : KeyRows.ClockCoversWrite(_readClock, write) ? _reads.Find(read => read.Observes(write)) : null;
            if (earlier is not null && !MayHaveBeenReaped(write, later))
            {
                return (earlier, write);
            }
        }

        return null;
    }

    /// <summary>
    /// Finds a write whose value a read returns although an earlier read found it expired. An expired value keeps its
    /// dot, so the contexts do not show this.
    /// </summary>
    public (HistoryRow Earlier, HistoryRow Write)? FindUnexpiredWrite(HistoryRow later)
    {
        foreach (var value in later.Seen)
        {
            if (value is { IsTombstone: false, Dot: { } dot } && _firstReadsOfTombstones?.GetValueOrDefault(dot) is { } earlier
                && key.WriterOf(value) is { } write)
            {
                return (earlier, write);
            }
        }

        return null;
    }

    private bool MayHaveBeenReaped(HistoryRow write, HistoryRow later)
    {
        _deletes ??= [.. key.Writes.Where(row => row.Kind == HistoryKind.Delete)];
        foreach (var delete in _deletes)
        {
            var hides = !later.Precedes(delete) && (delete.Number == write.Number || KeyRows.Replaces(delete, write));
            if (hides && !later.Seen.Any(value => !value.IsTombstone && key.WriterOf(value) is { } writer && KeyRows.Replaces(delete, writer)))
            {
                return true;
            }
        }

        return false;
    }
}
