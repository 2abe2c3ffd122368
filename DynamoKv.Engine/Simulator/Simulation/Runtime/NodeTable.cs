namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>Names the scenario's members by their position, which events carry instead of names.</summary>
internal sealed class NodeTable
{
    private const int MaxNames = 10;
    private const int Slots = 256;

    private ImmutableArray<NodeId> _ids;
    private readonly Dictionary<NodeId, int> _positions = [];
    private readonly int[] _byEnd = new int[Slots];

    /// <exception cref="ArgumentException">When two members have one name.</exception>
    public NodeTable(ImmutableArray<RingMember> members)
    {
        _ids = [.. members.Select(member => member.Id)];
        for (var position = 0; position < _ids.Length; position++)
        {
            Note(_ids[position], position);
        }
    }

    /// <summary>Adds a node that starts during the run; gives its position.</summary>
    public int Add(NodeId node)
    {
        Note(node, _ids.Length);
        _ids = _ids.Add(node);
        return _ids.Length - 1;
    }

    /// <summary>How many nodes there are.</summary>
    public int Count => _ids.Length;

    /// <summary>The name at a position.</summary>
    public NodeId this[int position] => _ids[position];

    /// <summary>The position of a name that is known to be a member's.</summary>
    public int this[NodeId node] => Seen(node) is var seen and >= 0 ? seen : _positions[node];

    /// <summary>The position of a name that may be nobody's.</summary>
    public bool TryFind(NodeId node, out int position)
    {
        position = Seen(node);
        return position >= 0 || _positions.TryGetValue(node, out position);
    }

    /// <summary>The position of a name; -1 for null, which stands for any node.</summary>
    public int PositionOrAny(NodeId? node) => node is { } named ? _positions[named] : -1;

    /// <summary>Whether a name is a member's.</summary>
    public bool Contains(NodeId node) => node.Value is not null && TryFind(node, out _);

    /// <summary>"A, B, C", at most ten names.</summary>
    public override string ToString() =>
        string.Join(", ", _ids.Take(MaxNames)) + (Count > MaxNames ? $" and {Count - MaxNames} more" : "");

    // Nearly every name that is asked for is the very text that a member was named with, and names differ at their ends.
    private int Seen(NodeId node) =>
        node.Value is { } name && _byEnd[SlotOf(name)] is var position && position < _ids.Length && ReferenceEquals(_ids[position].Value, name) ? position : -1;

    private static int SlotOf(string name) => ((name.Length > 1 ? 10 * name[^2] : 0) + name[^1]) & (Slots - 1);

    private void Note(NodeId node, int position)
    {
        _positions.Add(node, position);
        _byEnd[SlotOf(node.Value)] = position;
    }
}
