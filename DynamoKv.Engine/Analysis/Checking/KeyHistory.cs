namespace DynamoKv.Engine.Checking;

/// <summary>All writes to one key, and which of those writes each node stores.</summary>
internal sealed class KeyHistory(Key key)
{
    private readonly List<LedgerWrite> _writes = [];
    private readonly Dictionary<Dot, LedgerWrite> _writesByDot = [];
    private readonly SortedDictionary<NodeId, ReplicaKeyState> _replicaStates = [];

    public Key Key => key;

    /// <summary>The writes, in the order in which they were first stored.</summary>
    public IReadOnlyList<LedgerWrite> Writes => _writes;

    /// <summary>The state of every node that has ever stored the key, sorted by node ID.</summary>
    public IReadOnlyDictionary<NodeId, ReplicaKeyState> ReplicaStates => _replicaStates;

    public IssuedContextRegistry IssuedContexts { get; } = new();

    public WriteSet AcknowledgedWrites { get; } = new();

    /// <summary>The garbage-collected tombstones and all writes that they superseded.</summary>
    public WriteSet ReapedWrites { get; } = new();

    public LedgerWrite? FindWrite(Dot dot) => _writesByDot.GetValueOrDefault(dot);

    public LedgerWrite AddWrite(Sibling version, OperationId? operation, WriteSet past, long eventNumber)
    {
        var write = new LedgerWrite(_writes.Count, version, operation, past, eventNumber);
        _writes.Add(write);
        _writesByDot.Add(version.Dot, write);
        return write;
    }

    public ReplicaKeyState GetReplicaState(NodeId node)
    {
        if (!_replicaStates.TryGetValue(node, out var replicaState))
        {
            _replicaStates.Add(node, replicaState = new ReplicaKeyState());
        }

        return replicaState;
    }

    /// <summary>Returns the given versions and all of their ancestors.</summary>
    public WriteSet GetCausalClosure(SiblingSet versions)
    {
        var closure = new WriteSet();
        AddClosure(closure, versions);
        return closure;
    }

    /// <summary>Returns the writes in a node's row and hints, including their ancestors.</summary>
    public WriteSet GetWritesOnNode(NodeId node)
    {
        var replicaState = GetReplicaState(node);
        var held = GetCausalClosure(replicaState.Row);
        foreach (var hint in replicaState.Hints.Values)
        {
            AddClosure(held, hint);
        }

        return held;
    }

    /// <summary>Returns the writes in the rows and hints on all nodes, including their ancestors.</summary>
    public WriteSet GetWritesOnAnyNode()
    {
        var held = new WriteSet();
        foreach (var node in _replicaStates.Keys)
        {
            held.UnionWith(GetWritesOnNode(node));
        }

        return held;
    }

    /// <summary>Returns true if a node, and no other, has a write in its row or hints.</summary>
    public bool IsOnlyOn(NodeId node, LedgerWrite write) =>
        _replicaStates.Keys.All(holder => GetWritesOnNode(holder).Contains(write.Index) == (holder == node));

    private void AddClosure(WriteSet closure, SiblingSet versions)
    {
        foreach (var sibling in versions.Siblings)
        {
            if (FindWrite(sibling.Dot) is { } write)
            {
                closure.Add(write.Index);
                closure.UnionWith(write.CausalPast);
            }
        }
    }
}
