namespace DynamoKv.Engine.Node.Transfers;

/// <summary>A batch of orphaned rows, with the replicas that have not yet confirmed each row.</summary>
internal sealed class OrphanedRowPage
{
    private readonly SortedDictionary<Key, OrphanedRow> _orphans = [];

    public OrphanedRowPage(IReadOnlyList<TransferRow> rows, Func<Key, ImmutableArray<NodeId>> getPrimaries)
    {
        foreach (var row in rows)
        {
            _orphans[row.Key] = new OrphanedRow(row, [.. getPrimaries(row.Key)]);
        }
    }

    public bool IsEmpty => _orphans.Count == 0;

    public int AttemptCount { get; set; }

    public int Count => _orphans.Count;

    public ImmutableArray<Key> Keys => [.. _orphans.Keys];

    /// <summary>Groups the unconfirmed keys by replica, sorted by node ID.</summary>
    public IEnumerable<(NodeId Primary, ImmutableArray<OrphanedKey> Keys)> GetUnconfirmedKeysByReplica() =>
        from orphan in _orphans.Values
        from primary in orphan.UnconfirmedReplicas
        group new OrphanedKey(orphan.Row.Key, orphan.Row.Versions.Digest) by primary into replicaKeys
        orderby replicaKeys.Key
        select (replicaKeys.Key, replicaKeys.ToImmutableArray());

    public ImmutableArray<TransferRow> GetRows(ImmutableArray<Key> keys) =>
        [.. keys.Where(_orphans.ContainsKey).Select(key => _orphans[key].Row)];

    /// <summary>Records a replica's confirmations. A confirmation with a different digest is ignored.</summary>
    public void Acknowledge(NodeId primary, ImmutableArray<OrphanedKey> keys) => Record(primary, keys, isHeld: true);

    /// <summary>Stops waiting for a replica that refuses rows. The caller must then keep them on disk.</summary>
    public void Reject(NodeId primary, ImmutableArray<OrphanedKey> keys) => Record(primary, keys, isHeld: false);

    public int CountRejectedByAll() =>
        _orphans.Values.Count(orphan => orphan is { UnconfirmedReplicas.Count: 0, IsHeldByReplica: false });

    /// <summary>Reads rows again, so that a page that has waited brings back no replaced or removed version.</summary>
    /// <remarks>Confirmations of the earlier versions remain, so the caller must keep the rows on disk.</remarks>
    public void Refresh(ImmutableArray<Key> keys, Func<Key, SiblingSet?> read)
    {
        foreach (var key in keys.Where(_orphans.ContainsKey))
        {
            if (read(key) is { IsEmpty: false } stored)
            {
                _orphans[key] = _orphans[key] with { Row = new TransferRow(key, stored) };
            }
            else
            {
                _orphans.Remove(key);
            }
        }
    }

    /// <summary>Removes and returns the rows that wait for no replica.</summary>
    public ImmutableArray<TransferRow> RemoveConfirmed()
    {
        var confirmed = _orphans.Values.Where(orphan => orphan.UnconfirmedReplicas.Count == 0);
        ImmutableArray<TransferRow> finished = [.. confirmed.Select(orphan => orphan.Row)];
        foreach (var row in finished)
        {
            _orphans.Remove(row.Key);
        }

        return finished;
    }

    private void Record(NodeId primary, ImmutableArray<OrphanedKey> keys, bool isHeld)
    {
        foreach (var key in keys)
        {
            if (_orphans.TryGetValue(key.Key, out var orphan) && orphan.Row.Versions.Digest == key.Digest)
            {
                orphan.UnconfirmedReplicas.Remove(primary);
                orphan.IsHeldByReplica |= isHeld;
            }
        }
    }

    private sealed record OrphanedRow(TransferRow Row, SortedSet<NodeId> UnconfirmedReplicas)
    {
        public bool IsHeldByReplica { get; set; }
    }
}
