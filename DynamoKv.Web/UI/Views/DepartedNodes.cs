namespace DynamoKv.Web.UI.Views;

/// <summary>Tells which nodes have left the cluster. A snapshot keeps them, because their processes remain.</summary>
internal static class DepartedNodes
{
    public static bool Contains(NodeId node, Placement placement) =>
        placement.Former.Contains(node) && !placement.HasMember(node);

    /// <summary>Returns the nodes that have not departed, which are the ones that controls offer.</summary>
    /// <param name="run">The snapshot's run. Without it, no node counts as departed.</param>
    public static NodeView[] ListRemaining(IClusterLog? run, ClusterSnapshot snapshot)
    {
        var placement = run?.PlacementAt(snapshot.EventNumber);
        return [.. snapshot.Nodes.Values.Where(node => placement is null || !Contains(node.Id, placement))];
    }
}
