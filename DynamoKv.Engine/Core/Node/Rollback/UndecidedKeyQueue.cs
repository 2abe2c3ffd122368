namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Holds the keys that an audit must check again, with the replicas that did not respond.</summary>
internal sealed class UndecidedKeyQueue
{
    private const long MaxBytes = 64 << 20, OverheadPerKey = 128;

    private readonly Queue<(Key Key, ImmutableArray<NodeId> Pending)> _entries = [];
    private readonly SortedDictionary<NodeId, int> _keyCountByReplica = [];
    private long _bytes;

    public int Count => _entries.Count;

    public bool IsFull => _bytes >= MaxBytes;

    public IEnumerable<NodeId> AwaitedReplicas =>
        _keyCountByReplica.Where(entry => entry.Value > 0).Select(entry => entry.Key);

    public void Enqueue(AuditedKey audited)
    {
        _entries.Enqueue((audited.Key, [.. audited.Pending]));
        UpdateTotals(audited.Key, audited.Pending, 1);
    }

    public Key Dequeue()
    {
        var (key, pending) = _entries.Dequeue();
        UpdateTotals(key, pending, -1);
        return key;
    }

    private void UpdateTotals(Key key, IEnumerable<NodeId> pending, int change)
    {
        _bytes += change * (OverheadPerKey + (key.Text.Length * sizeof(char)));
        foreach (var replica in pending)
        {
            _keyCountByReplica[replica] = _keyCountByReplica.GetValueOrDefault(replica) + change;
        }
    }
}
