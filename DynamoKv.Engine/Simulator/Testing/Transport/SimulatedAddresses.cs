namespace DynamoKv.Engine.Testing.Transport;

/// <summary>Converts between simulated nodes and their addresses. Node A is at http://a.simulated/.</summary>
internal static class SimulatedAddresses
{
    private const string Domain = ".simulated";

    public static Uri Of(NodeId node) => new($"http://{node.Value}{Domain}/");

    /// <summary>Returns the node at the address, or null if there is none. Host names ignore case.</summary>
    public static NodeId? Find(Uri address, IEnumerable<NodeId> nodes) => nodes
        .Where(node => address.Host.Equals(node.Value + Domain, StringComparison.OrdinalIgnoreCase))
        .Select(node => (NodeId?)node)
        .FirstOrDefault();
}
