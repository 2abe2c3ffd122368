// The background elements of the topology view: the two sides, the partition label and the racks.
using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The background of the topology view: two areas separated by the partition line.</summary>
/// <param name="AllowsDragging">Whether the user can drag nodes across the line.</param>
public sealed record TopologyBackground(TopologyBoardLayout Layout, bool IsPartitioned, bool AllowsDragging) : BoardItem("the ground", 0, 0, Layout.Width, Layout.Height)
{
    /// <inheritdoc/>
    public override bool IsBackground => true;
}

/// <summary>The position of the label on the partition line.</summary>
public sealed record TopologyPartitionLabel(TopologyBoardLayout Layout) : BoardItem(
    "the sign", Layout.IsStacked ? Layout.Width - LabelWidth : Layout.DividerPosition - (LabelWidth / 2),
    Layout.IsStacked ? Layout.DividerPosition - (LabelHeight / 2) : Layout.Height - LabelHeight - 2, LabelWidth,
    LabelHeight)
{
    private const double LabelWidth = 102;
    private const double LabelHeight = 26;
}

/// <summary>The rectangle that encloses a rack's nodes on one side of the partition line.</summary>
public sealed record TopologyRack(string Name, bool IsOnFarSide, double X, double Y, double Width, double Height)
    : BoardItem($"rack {Name} {(IsOnFarSide ? "beyond" : "here")}", X, Y, Width, Height)
{
    /// <inheritdoc/>
    public override bool IsBackground => true;
}
