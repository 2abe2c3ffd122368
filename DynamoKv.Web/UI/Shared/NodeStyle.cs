namespace DynamoKv.Web.UI.Shared;

/// <summary>The color of a node, which always comes with its name. Colors repeat after twelve nodes.</summary>
/// <param name="Index">The node's index, which does not change when other nodes join.</param>
public readonly record struct NodeStyle(int Index)
{
    public const int HueCount = 12;

    public static NodeStyle ForNode(NodeView node) => new(node.Place);

    /// <summary>Returns a node's style. An unknown node gets the style of the next node to join.</summary>
    public static NodeStyle ForNode(ClusterSnapshot snapshot, NodeId node) =>
        snapshot.Nodes.TryGetValue(node, out var view) ? new(view.Place) : new(snapshot.Nodes.Count);

    /// <summary>The CSS class that sets the --hue variable.</summary>
    public string HueClass => $"hue-{Index % HueCount}";
}
