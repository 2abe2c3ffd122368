namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>A board link with its current SVG path data and the coordinates of the path's ends.</summary>
public sealed record BoardPath(
    BoardLink Link, string PathData, double StartX, double StartY, double EndX, double EndY);
