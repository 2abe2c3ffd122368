namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>
/// An item on a diagram board, re-rendered only when this record changes. The ID is unique on the board. X and Y locate
/// the top-left corner, in CSS pixels before zooming.
/// </summary>
public abstract record BoardItem(string Id, double X, double Y, double Width, double Height)
{
    /// <summary>True if the item is an area for other items, which is drawn beneath links and is not dragged.</summary>
    public virtual bool IsGroup => false;

    public bool IsMovable { get; init; }
}
