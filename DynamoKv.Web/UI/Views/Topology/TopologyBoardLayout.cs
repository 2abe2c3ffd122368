using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>
/// Divides the topology board into two sides, which are stacked on a narrow board. Each node has a reserved position on
/// both sides, so moving one node never displaces another.
/// </summary>
/// <param name="RackCount">The number of racks, or 0 if no racks are configured.</param>
public sealed record TopologyBoardLayout(double Width, double Height, int NodeCount, int RackCount)
{
    /// <summary>Up to this many nodes are arranged in a circle; larger clusters use rows.</summary>
    public const int MaxNodesInCircle = 8;

    private const double NearSideFraction = 0.62;
    private const double MaxNodeRadius = 26;
    private const double EdgeMargin = 10;
    private const double HintLabelMargin = 30; // Leaves space for a hint label, which is wider than the disc.
    private const double CaptionHeight = 20;

    /// <summary>The board size that is assumed until the browser reports the actual size.</summary>
    public static BoardSize DefaultSize { get; } = new(640, 440);

    public bool IsStacked => Width < 1.15 * Height;

    /// <summary>The dividing line's x coordinate, or its y coordinate if the sides are stacked.</summary>
    public double DividerPosition => NearSideFraction * (IsStacked ? Height : Width);

    public double NodeRadius => NodeCount <= MaxNodesInCircle && RackCount == 0 ? MaxNodeRadius : Math.Clamp(0.2 * Math.Sqrt((1 - NearSideFraction) * Width * Height / NodeCount), 3, MaxNodeRadius);

    public bool IsOnFarSide(double x, double y) => (IsStacked ? y : x) > DividerPosition;

    /// <summary>Returns the center of a node's default position on the given side.</summary>
    public (double X, double Y) GetNodeCenter(TopologySlot slot, bool isOnFarSide)
    {
        var (left, top, width, height) = GetSideBounds(isOnFarSide);
        if (NodeCount > MaxNodesInCircle + RackCount)
        {
            var (x, y) = GetGridPosition(slot, width, RackCount > 0 ? 0.7 * height / RackCount : height);
            return (left + x, top + y + (slot.Rack * height / Math.Max(1, RackCount)));
        }

        var isUpright = height > width;
        var (fraction, (reachX, reachY), (asideX, asideY)) = RackCount == 0
            ? ((double)slot.Index / NodeCount, (0d, 0d), (0d, 0d))
            : ((double)slot.Rack / RackCount, GetOffsetInRack(slot with { Index = 0 }, isUpright), GetOffsetInRack(slot, isUpright));
        var angle = (2 * Math.PI * fraction) - (Math.PI / 2);
        return (
            left + (width / 2) + (Math.Max(0, (width / 2) - Math.Abs(reachX)) * Math.Cos(angle)) + asideX,
            top + (height / 2) + (Math.Max(0, (height / 2) - Math.Abs(reachY)) * Math.Sin(angle)) + asideY);
    }

    /// <summary>
    /// Returns a node's offset from the center of its rack. Three or more nodes are staggered so that links do not pass
    /// through a node.
    /// </summary>
    private (double X, double Y) GetOffsetInRack(TopologySlot slot, bool isUpright)
    {
        var along = (slot.Index - ((slot.GroupSize - 1) / 2.0)) * ((2 * NodeRadius) + (isUpright ? CaptionHeight : EdgeMargin));
        var aside = slot.GroupSize < 3 ? 0 : (slot.Index % 2 == 0 ? -0.7 : 0.7) * NodeRadius;
        return isUpright ? (aside, along) : (along, aside);
    }

    public (double X, double Y) ClampToBoard(double x, double y) =>
        (Math.Clamp(x, NodeRadius + HintLabelMargin, Width - NodeRadius - HintLabelMargin), Math.Clamp(y, NodeRadius + EdgeMargin, Height - NodeRadius - CaptionHeight));

    /// <summary>Arranges nodes in staggered rows, so that a link between two nodes does not cross a third.</summary>
    private static (double X, double Y) GetGridPosition(TopologySlot slot, double width, double height)
    {
        var columns = Math.Max(1, (int)Math.Round(Math.Sqrt(slot.GroupSize * width / height)));
        var (column, row, rows) = (slot.Index % columns, slot.Index / columns, (int)Math.Ceiling((double)slot.GroupSize / columns));
        return (width * (column + 0.5) / columns, height * (row + (column % 2 == 0 ? 0.35 : 0.65)) / rows);
    }

    /// <summary>Returns the rectangle that contains the node centers on one side of the line.</summary>
    private (double Left, double Top, double Width, double Height) GetSideBounds(bool isOnFarSide)
    {
        var (from, to) = isOnFarSide ? (DividerPosition, IsStacked ? Height : Width) : (0, DividerPosition);
        var (left, top, right, bottom) = IsStacked ? (0d, from, Width, to) : (from, 0d, to, Height);
        var (rim, head) = (NodeRadius + HintLabelMargin, NodeRadius + EdgeMargin + CaptionHeight);
        return (left + rim, top + head, Math.Max(1, right - left - (2 * rim)), Math.Max(1, bottom - top - head - NodeRadius - CaptionHeight));
    }
}
