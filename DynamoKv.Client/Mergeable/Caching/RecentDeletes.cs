namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Remembers a client's latest deletes, including those of keys that are not cached.</summary>
/// <remarks>It has its own limit, so that deleting many keys does not evict the actors.</remarks>
internal sealed class RecentDeletes(TimeProvider time)
{
    private const int MaxBytes = 4 << 20;
    private const int EntryBytes = 512;
    private const int BytesPerTokenCharacter = 8;

    private readonly Dictionary<string, ConfirmedDelete> _latest = [];
    private readonly Queue<(string Key, ConfirmedDelete Delete, int Bytes)> _oldestFirst = [];
    private int _bytes;

    public ConfirmedDelete? Find(string key) => _latest.GetValueOrDefault(key);

    /// <summary>Adds a delete, and returns it combined with the earlier deletes of the key.</summary>
    public ConfirmedDelete Add(string key, long number, KeyContext? deleted)
    {
        var (earlier, versions) = (Find(key), ObservedVersions.Decode(deleted));
        var delete = _latest[key] = new ConfirmedDelete(
            Math.Max(number, earlier?.Number ?? 0), earlier?.Versions?.Including(versions) ?? versions, time);
        var bytes = EntryBytes + (sizeof(char) * key.Length) + (BytesPerTokenCharacter * (deleted?.Token?.Length ?? 0));
        _oldestFirst.Enqueue((key, delete, bytes));
        _bytes += bytes;
        while (_bytes > MaxBytes)
        {
            var oldest = _oldestFirst.Dequeue();
            _bytes -= oldest.Bytes;
            if (Find(oldest.Key) == oldest.Delete)
            {
                _latest.Remove(oldest.Key);
            }
        }

        return delete;
    }
}
