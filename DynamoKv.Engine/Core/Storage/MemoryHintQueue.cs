namespace DynamoKv.Engine.Storage;

/// <summary>The hints for one target, indexed by key and by age so that no query scans the queue.</summary>
internal sealed class MemoryHintQueue(NodeId target)
{
    private static readonly Comparer<Hint> OldestFirst = Comparer<Hint>.Create((left, right) =>
        left.KeptSince == right.KeptSince
            ? Utf8KeyOrder.Instance.Compare(left.Key, right.Key)
            : left.KeptSince.CompareTo(right.KeptSince));

    private readonly Dictionary<Key, Hint> _byKey = []; // Used only for lookups, never enumerated.
    private readonly SortedSet<Hint> _byAge = new(OldestFirst);
    private long _bytes, _diskBytes;

    public bool IsEmpty => _byKey.Count == 0;

    /// <summary>The queue's statistics. Valid only while the queue is not empty.</summary>
    public HintTarget Statistics => new(target, _byKey.Count, _bytes, _byAge.Min!.KeptSince) { DiskBytes = _diskBytes };

    public Hint? Read(Key key) => _byKey.GetValueOrDefault(key);

    public IEnumerable<Hint> GetOldest(int limit) => _byAge.Take(limit);

    /// <summary>Returns the positions after the given one, or all of them. The queue must not be empty.</summary>
    public IEnumerable<HintPosition> GetPositionsAfter(HintPosition? after)
    {
        var hints = _byAge;
        if (after is { } start)
        {
            var first = new Hint(target, start.Key, SiblingSet.Empty, start.KeptSince);
            hints = OldestFirst.Compare(first, _byAge.Max!) < 0 ? _byAge.GetViewBetween(first, _byAge.Max) : [];
        }

        return hints.Select(hint => new HintPosition(hint.KeptSince, hint.Key)).Where(position => position != after);
    }

    /// <summary>Replaces the hint for a key. A null hint removes the entry.</summary>
    public void Put(Key key, Hint? hint)
    {
        if (_byKey.Remove(key, out var before))
        {
            _byAge.Remove(before);
            _bytes -= before.Bytes;
            _diskBytes -= before.DiskBytes;
        }

        if (hint is not null)
        {
            _byKey.Add(key, hint);
            _byAge.Add(hint);
            _bytes += hint.Bytes;
            _diskBytes += hint.DiskBytes;
        }
    }
}
