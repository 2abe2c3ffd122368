namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>
/// Determines which writes a key's final read reflects: the returned versions and all their ancestors. A delete's
/// ancestors also count, because its tombstone may have been reaped.
/// </summary>
internal sealed class FinalReadAnalysis
{
    private readonly HashSet<int> _reflectedRowNumbers = [];
    private readonly KeyRows _keyRows;
    private readonly LatestMoments _blindWriteStarts = new(); // Of the reflected writes that have no context.
    private readonly HashSet<Dot> _unread = [];
    private readonly HistoryRow[] _writes;
    private readonly Dictionary<int, int>? _ownOverwrites; // The row number of a write, and that of its replacement.

    // For each actor with an unread version, the reflected writes, starting with the greatest entry for that actor.
    private readonly Dictionary<VersionActor, SortedSet<HistoryRow>> _observers = [];
    private VectorClock _clock = VectorClock.Empty;

    private FinalReadAnalysis(KeyRows key, HistoryRow read, bool countsAbsentDeletes, bool allowsOwnOverwrites)
    {
        (_keyRows, FinalRead) = (key, read);
        _ownOverwrites = allowsOwnOverwrites
            ? key.ListOwnOverwrites().ToDictionary(pair => pair.Earlier.Number, pair => pair.Later.Number)
            : null;
        _writes = [.. key.Writes];
        foreach (var write in _writes.Where(write => !write.Unread.IsEmpty))
        {
            _unread.UnionWith(write.Unread);
        }

        foreach (var write in _writes.Where(IsUnread))
        {
            foreach (var dot in GetDots(write))
            {
                _observers.TryAdd(dot.Actor, CreateObserverSet(dot.Actor));
            }
        }

        ComputeReflectedWrites(countsAbsentDeletes);
    }

    public HistoryRow FinalRead { get; }

    /// <summary>True if the read returned a version whose write and context are both unknown.</summary>
    public bool HasUnknownVersion { get; private set; }

    /// <summary>Analyzes the last successful read. Returns null if there is none or it was too early.</summary>
    /// <param name="allowsOwnOverwrites">See <see cref="LostWrites.AllowsOwnOverwrites"/>.</param>
    public static FinalReadAnalysis? TryCreate(KeyRows key, Instant? quiescentFrom, bool allowsOwnOverwrites = false)
    {
        for (var index = key.Rows.Length - 1; index >= 0; index--)
        {
            var row = key.Rows[index];
            if (row is { IsWrite: false, IsOk: true })
            {
                return quiescentFrom is { } from && row.Invoked < from
                    ? null
                    : new FinalReadAnalysis(key, row, countsAbsentDeletes: true, allowsOwnOverwrites);
            }
        }

        return null;
    }

    /// <summary>Analyzes the versions on one disk. A delete counts only if the disk has its tombstone.</summary>
    public static FinalReadAnalysis OfDisk(KeyRows key, IEnumerable<Sibling> versions, VectorClock context)
    {
        var read = new HistoryRow
        {
            Number = 0,
            Operation = "",
            Kind = HistoryKind.Read,
            Key = key.Key,
            Seen = [.. versions.Select(one =>
                new HistoryValue(one.IsTombstone ? null : HistoryValueLabel.Create(one.Value), one.Dot))],
            Context = context,
            Invoked = Instant.Zero,
            Outcome = HistoryOutcome.Info,
        };
        return new FinalReadAnalysis(key, read, countsAbsentDeletes: false, allowsOwnOverwrites: false);
    }

    /// <summary>Returns true if the write completed before the read started, so the read must reflect it.</summary>
    public bool MustReflectWrite(HistoryRow write) => write.Precedes(FinalRead);

    public bool ReflectsWrite(HistoryRow write) => _reflectedRowNumbers.Contains(write.Number);

    private void ComputeReflectedWrites(bool countsAbsentDeletes)
    {
        foreach (var value in FinalRead.Seen)
        {
            if (_keyRows.WriterOf(value) is { } writer)
            {
                MarkReflected(writer);
            }
            else if (FinalRead.Context is { } context)
            {
                _clock = _clock.Merge(context);
            }
            else
            {
                HasUnknownVersion = true;
            }
        }

        // A value without a dot may have come from any write of that value.
        var values = FinalRead.Seen.Where(value => value.Dot is null).Select(value => value.Text).ToHashSet();
        foreach (var write in _writes.Where(row => !FinalRead.Precedes(row)))
        {
            if ((countsAbsentDeletes && write.RemovesValue) || values.Contains(write.Written!.Value.Text))
            {
                MarkReflected(write);
            }
        }

        while (AddSupersededWrites())
        {
        }
    }

    // Iterate from newest to oldest. Contexts refer to older writes, so one pass is usually enough.
    private bool AddSupersededWrites()
    {
        var before = _reflectedRowNumbers.Count;
        for (var index = _writes.Length - 1; index >= 0; index--)
        {
            var write = _writes[index];
            if (!_reflectedRowNumbers.Contains(write.Number)
                && (IsObserved(write) || _blindWriteStarts.FindAfter(write.End) is not null || IsOverwritten(write)))
            {
                MarkReflected(write);
            }
        }

        return _reflectedRowNumbers.Count > before;
    }

    private static SortedSet<HistoryRow> CreateObserverSet(VersionActor actor) => new(Comparer<HistoryRow>.Create(
        (left, right) => (right.Context![actor], right.Number).CompareTo((left.Context![actor], left.Number))));

    private static IEnumerable<Dot> GetDots(HistoryRow write) => write.OtherDots.Prepend(write.Written!.Value.Dot!.Value);

    private bool IsUnread(HistoryRow write) => write.Written?.Dot is { } dot && _unread.Contains(dot);

    private bool IsOverwritten(HistoryRow write) => _ownOverwrites is not null
        && _ownOverwrites.TryGetValue(write.Number, out var later) && _reflectedRowNumbers.Contains(later);

    private bool IsObserved(HistoryRow write) => KeyRows.ClockCoversWrite(_clock, write)
        && (!IsUnread(write) || GetDots(write).Any(dot =>
            _observers[dot.Actor].TakeWhile(other => other.Context!.Covers(dot)).Any(other => other.Observes(write))));

    private void MarkReflected(HistoryRow write)
    {
        if (!_reflectedRowNumbers.Add(write.Number))
        {
            return;
        }

        if (write.Context is { } context)
        {
            _clock = _clock.Merge(context);
            foreach (var observers in _observers.Values)
            {
                observers.Add(write);
            }
        }
        else
        {
            _blindWriteStarts.Add(write.Start, write);
        }
    }
}
