using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The position and display state of a node in the topology view.</summary>
/// <param name="X">The left edge of the disc.</param>
/// <param name="Y">The top edge of the disc.</param>
public sealed record TopologyNode(NodeId Node, double X, double Y, double Radius) : BoardItem(Node.Value, X, Y, 2 * Radius, 2 * Radius)
{
    public NodeStyle Style { get; init; }

    public NodeCondition Condition { get; init; }

    public string StatusText { get; init; } = string.Empty;

    public bool IsOnFarSide { get; init; }

    public bool IsSelected { get; init; }

    /// <summary>True if the current lesson step names the node.</summary>
    public bool IsNamed { get; init; }

    /// <summary>Says which peers mark a named node as down, or null if none do.</summary>
    public string? Suspicion { get; init; }

    /// <summary>The node's value for the selected key, or null if the node has none or no key is selected.</summary>
    public StoredValueLabel? Value { get; init; }

    public int HiddenVersionCount { get; init; }

    /// <summary>The node's rack (failure domain), or null if unknown.</summary>
    public string? Rack { get; init; }
}
