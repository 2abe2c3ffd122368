namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Compares texts by their letters, and lists of nodes by the nodes: each is held once, whoever made it.</summary>
internal sealed class SameNames : IEqualityComparer<object>
{
    /// <inheritdoc/>
    public new bool Equals(object? left, object? right) =>
        ReferenceEquals(left, right) || (left is NodeId[] nodes ? right is NodeId[] others && NodeListComparer.Instance.Equals(nodes, others) : left is string text && text.Equals(right));

    /// <inheritdoc/>
    public int GetHashCode(object names) =>
        names is NodeId[] nodes ? NodeListComparer.Instance.GetHashCode(nodes) : names.GetHashCode();
}
