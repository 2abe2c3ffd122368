namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Tracks the writes and hints that had not reached every replica when the last fault ended. The backlog can drain even
/// while clients keep writing.
/// </summary>
internal sealed class ReplicationBacklog
{
    private readonly VersionRules _rules;
    private readonly SortedDictionary<Key, SiblingSet> _pendingKeys;
    // This set is sorted before use, so its order cannot affect determinism.
    private readonly HashSet<(NodeId Keeper, NodeId Target, Key Key)> _pendingHints;
    private readonly List<Key> _changedKeys = [];
    private bool _mustCheckAllKeys = true;

    private ReplicationBacklog(VersionRules rules, SortedDictionary<Key, SiblingSet> keys, IObservedCluster run) =>
        (_rules, _pendingKeys, _pendingHints) = (rules, keys, CollectHints(run));

    public static ReplicationBacklog Capture(IObservedCluster run)
    {
        var rules = run.Scenario.Node.VersionRules;
        var held = new SortedDictionary<Key, SiblingSet>();
        foreach (var node in run.Nodes)
        {
            foreach (var (key, versions) in run.Rows(node).Select(row => (row.Key, row.Value)).Concat(run.Hints(node).Select(hint => (hint.Key, hint.Versions))))
            {
                held[key] = held.TryGetValue(key, out var known) ? rules.Merge(known, versions) : versions;
            }
        }

        return new ReplicationBacklog(rules, held, run);
    }

    /// <summary>Records what a log event changed, so that <see cref="Drain"/> checks only those keys.</summary>
    public void Record(LogEntry entry)
    {
        _changedKeys.AddRange(StorageEvents.GetChangedKeys(entry).AsSpan());
        _mustCheckAllKeys |= entry.What is TraceEvent.PlacementChanged or TraceEvent.QuorumChanged;
        if (StorageEvents.GetRemovedHint(entry) is { } hint && entry.Node is { } keeper)
        {
            _pendingHints.Remove((keeper, hint.Target, hint.Key));
        }
    }

    /// <summary>Removes the keys that are now replicated or superseded. Returns true if nothing remains.</summary>
    public bool Drain(IObservedCluster run)
    {
        foreach (var key in _mustCheckAllKeys ? [.. _pendingKeys.Keys] : _changedKeys)
        {
            if (_pendingKeys.TryGetValue(key, out var held) && FindLaggingReplica(run, key, held) is null)
            {
                _pendingKeys.Remove(key);
            }
        }

        _changedKeys.Clear();
        _mustCheckAllKeys = false;
        return _pendingKeys.Count == 0 && _pendingHints.Count == 0;
    }

    /// <summary>Describes the first remaining item, or returns null if the backlog is empty.</summary>
    public Divergence? DescribeFirst(IObservedCluster run)
    {
        foreach (var (key, held) in _pendingKeys)
        {
            if (FindLaggingReplica(run, key, held) is { } lagging)
            {
                return new Divergence(
                    $"{lagging} was still missing a write to '{key}' that was made before the last fault ended.",
                    key, run.Nodes);
            }
        }

        return _pendingHints.Count == 0 ? null : DescribePendingHint(_pendingHints.Order().First());
    }

    private static Divergence DescribePendingHint((NodeId Keeper, NodeId Target, Key Key) hint) =>
        new($"{hint.Keeper} still held a hint for {hint.Target} (key '{hint.Key}') that was stored before the last fault ended.", hint.Key, [hint.Keeper]);

    private static HashSet<(NodeId Keeper, NodeId Target, Key Key)> CollectHints(IObservedCluster run) =>
        [.. run.Nodes.SelectMany(node => run.Hints(node).Select(hint => (node, hint.Target, hint.Key)))];

    // Identical replicas count as caught up, even if they have all removed the version.
    private NodeId? FindLaggingReplica(IObservedCluster run, Key key, SiblingSet versions)
    {
        NodeId? lagging = null;
        SiblingSet? first = null;
        var areEqual = true;
        foreach (var primary in StoreInspector.GetPrimaryReplicas(run, key))
        {
            var own = run.Nodes.Contains(primary) ? run.ReadRow(primary, key) : SiblingSet.Empty;
            first ??= own;
            areEqual &= own.Equals(first);
            lagging ??= _rules.Merge(own, versions).Equals(own) ? null : primary;
        }

        return areEqual ? null : lagging;
    }
}
