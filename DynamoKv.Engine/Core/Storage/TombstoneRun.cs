namespace DynamoKv.Engine.Storage;

/// <summary>A key range of a store in which only the written keys can have a live row.</summary>
/// <param name="after">The exclusive start of the range, or null for the start of the store.</param>
/// <param name="last">The last key of the range.</param>
internal sealed class TombstoneRun(Key? after, Key last)
{
    private readonly SortedSet<Key> _writtenKeys = new(Utf8KeyOrder.Instance);

    public Key Last { get; set; } = last;

    public int WrittenKeyCount => _writtenKeys.Count;

    public bool Contains(Key key) => Compare(key, Last) <= 0 && Compare(after, key) < 0;

    /// <summary>Returns true if a scan after the given key starts within the range.</summary>
    public bool Follows(Key? position) => Compare(after, position) <= 0 && Compare(position, Last) < 0;

    /// <summary>Returns the keys that a scan must read although it skips the range, in order.</summary>
    public IEnumerable<Key> GetWrittenKeys(Key? position) => _writtenKeys.SkipWhile(key => Compare(key, position) <= 0);

    public void AddWrittenKey(Key key) => _writtenKeys.Add(key);

    /// <summary>Drops a key that was just read and has no live row.</summary>
    public void RemoveWrittenKey(Key key) => _writtenKeys.Remove(key);

    private static int Compare(Key? left, Key? right) => left is { } first && right is { } second
        ? Utf8KeyOrder.Instance.Compare(first, second)
        : left.HasValue.CompareTo(right.HasValue);
}
