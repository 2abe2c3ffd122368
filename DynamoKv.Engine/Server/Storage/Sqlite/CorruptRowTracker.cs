namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Tracks corrupted rows until they are rewritten, so that each is counted only once.</summary>
internal sealed class CorruptRowTracker
{
    private readonly HashSet<string> _unrepairedKeys = [];

    /// <summary>The total number of corrupted rows detected, including rows that have since been repaired.</summary>
    public long DetectedCount { get; private set; }

    public int UnrepairedCount => _unrepairedKeys.Count;

    public bool IsEmpty => _unrepairedKeys.Count == 0;

    /// <summary>The sorted keys of the unrepaired rows, excluding keys that are themselves corrupted.</summary>
    public IReadOnlyList<Key> UnrepairedKeys => IsEmpty
        ? []
        : [.. _unrepairedKeys.Select(hex => RowCodec.DecodeKeyOrNull(Convert.FromHexString(hex))).OfType<Key>().Order(Utf8KeyOrder.Instance)];

    public void MarkCorrupt(ReadOnlySpan<byte> key)
    {
        if (_unrepairedKeys.Add(Convert.ToHexString(key)))
        {
            DetectedCount++;
        }
    }

    public void MarkRepaired(Key key)
    {
        if (!IsEmpty)
        {
            _unrepairedKeys.Remove(Convert.ToHexString(Encoding.UTF8.GetBytes(key.Text)));
        }
    }
}
