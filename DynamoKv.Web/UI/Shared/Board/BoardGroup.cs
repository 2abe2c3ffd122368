using Blazor.Diagrams.Core.Geometry;
using Blazor.Diagrams.Models;

namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>
/// The diagram library's group model for a board item. It has no children, because the library would stretch the group
/// around a node while the user drags that node to another group.
/// </summary>
internal sealed class BoardGroup : SvgGroupModel
{
    public BoardGroup(BoardItem item)
        : base([], padding: 0, autoSize: false)
    {
        Locked = true;
        Item = item;
        Size = new Size(item.Width, item.Height);
        SetPosition(item.X, item.Y);
    }

    public BoardItem Item { get; private set; }

    public void Update(BoardItem item)
    {
        if (item != Item)
        {
            Item = item;
            Size = new Size(item.Width, item.Height);
            SetPosition(item.X, item.Y); // Also re-renders the group and its links.
        }
    }
}
