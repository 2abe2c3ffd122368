namespace DynamoKv.Engine.Primitives;

/// <summary>Lists of nodes are equal when they name the same nodes in the same order.</summary>
internal sealed class NodeListComparer : IEqualityComparer<NodeId[]>
{
    public static NodeListComparer Instance { get; } = new();

    public bool Equals(NodeId[]? x, NodeId[]? y) => x.AsSpan().SequenceEqual(y);

    public int GetHashCode(NodeId[] obj)
    {
        var hash = 0;
        foreach (var node in obj)
        {
            hash = unchecked((hash * 397) + node.GetHashCode());
        }

        return hash;
    }
}
