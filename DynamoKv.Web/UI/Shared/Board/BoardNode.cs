using Blazor.Diagrams.Core.Geometry;
using Blazor.Diagrams.Models;

namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>The diagram library's node model for a board item.</summary>
internal sealed class BoardNode : SvgNodeModel
{
    public BoardNode(BoardItem item)
        : base(item.Id, new(item.X, item.Y))
    {
        ControlledSize = true; // Otherwise links could not be drawn until the browser measured the node.
        Item = item;
        Size = new Size(item.Width, item.Height);
        Locked = !item.IsMovable;
    }

    public BoardItem Item { get; private set; }

    /// <summary>Updates the node from its item. A node that is being dragged keeps its position.</summary>
    public void Update(BoardItem item, bool isDragged)
    {
        var isMoved = !isDragged && (Position.X != item.X || Position.Y != item.Y || item.Width != Item.Width || item.Height != Item.Height);
        if (!isMoved && item == Item)
        {
            return;
        }

        Item = item;
        Locked = !item.IsMovable;
        Size = new Size(item.Width, item.Height);
        if (isMoved)
        {
            SetPosition(item.X, item.Y); // Also re-renders the node and its links.
        }
        else
        {
            Refresh();
        }
    }
}
