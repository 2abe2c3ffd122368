namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Maps node IDs to the indexes that scheduled events use in place of names.</summary>
internal sealed class NodeTable
{
    private const int MaxDisplayedNames = 10;
    private const int CacheSize = 256;

    private ImmutableArray<NodeId> _ids;
    private readonly Dictionary<NodeId, int> _indexes = [];
    private readonly int[] _indexesBySuffix = new int[CacheSize];

    /// <exception cref="ArgumentException">Two members have the same name.</exception>
    public NodeTable(ImmutableArray<RingMember> members)
    {
        _ids = [.. members.Select(member => member.Id)];
        for (var position = 0; position < _ids.Length; position++)
        {
            Register(_ids[position], position);
        }
    }

    /// <summary>Adds a node that starts during the run and returns its index.</summary>
    public int Add(NodeId node)
    {
        Register(node, _ids.Length);
        _ids = _ids.Add(node);
        return _ids.Length - 1;
    }

    public ImmutableArray<NodeId> Ids => _ids;

    public int Count => _ids.Length;

    public NodeId this[int position] => _ids[position];

    /// <summary>Returns the index of a node, which must be in the table.</summary>
    public int this[NodeId node] => FindCachedIndex(node) is var cached and >= 0 ? cached : _indexes[node];

    public bool TryFind(NodeId node, out int position)
    {
        position = FindCachedIndex(node);
        return position >= 0 || _indexes.TryGetValue(node, out position);
    }

    /// <summary>Returns the index of a node, or -1 for null, which means any node.</summary>
    public int GetIndexOrWildcard(NodeId? node) => node is { } named ? _indexes[named] : -1;

    public bool Contains(NodeId node) => node.Value is not null && TryFind(node, out _);

    /// <summary>Lists up to ten node names, for example "A, B, C".</summary>
    public override string ToString() =>
        string.Join(", ", _ids.Take(MaxDisplayedNames)) + (Count > MaxDisplayedNames ? $" and {Count - MaxDisplayedNames} more" : "");

    // Fast path: most lookups pass the original string instance, and names usually differ in their last characters.
    private int FindCachedIndex(NodeId node) =>
        node.Value is { } name && _indexesBySuffix[GetCacheSlot(name)] is var position && position < _ids.Length && ReferenceEquals(_ids[position].Value, name) ? position : -1;

    private static int GetCacheSlot(string name) => ((name.Length > 1 ? 10 * name[^2] : 0) + name[^1]) & (CacheSize - 1);

    private void Register(NodeId node, int position)
    {
        _indexes.Add(node, position);
        _indexesBySuffix[GetCacheSlot(node.Value)] = position;
    }
}
