namespace DynamoKv.Engine.Storage;

/// <summary>The hints for one target, by key and by age. No question walks through more of them than it is given.</summary>
internal sealed class MemoryHintQueue(NodeId target)
{
    private static readonly Comparer<Hint> OldestFirst = Comparer<Hint>.Create((left, right) =>
        left.KeptSince == right.KeptSince
            ? Utf8KeyOrder.Instance.Compare(left.Key, right.Key)
            : left.KeptSince.CompareTo(right.KeptSince));

    private readonly Dictionary<Key, Hint> _byKey = []; // looked up only
    private readonly SortedSet<Hint> _byAge = new(OldestFirst);
    private long _bytes;

    public bool IsEmpty => _byKey.Count == 0;

    /// <summary>Only of a queue that is not empty.</summary>
    public HintTarget Counts => new(target, _byKey.Count, _bytes, _byAge.Min!.KeptSince);

    public Hint? Read(Key key) => _byKey.GetValueOrDefault(key);

    public IEnumerable<Hint> Oldest(int limit) => _byAge.Take(limit);

    /// <summary>Replaces the hint of a key; null removes it.</summary>
    public void Put(Key key, Hint? hint)
    {
        if (_byKey.Remove(key, out var before))
        {
            _byAge.Remove(before);
            _bytes -= before.Bytes;
        }

        if (hint is not null)
        {
            _byKey.Add(key, hint);
            _byAge.Add(hint);
            _bytes += hint.Bytes;
        }
    }
}
