using Blazor.Diagrams.Core.Models;

namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>The diagram library's model for a board link, which stays attached to both of its nodes.</summary>
internal sealed class BoardLinkModel(BoardLink link, NodeModel from, NodeModel to) : LinkModel(link.Id, from, to)
{
    public BoardLink Link { get; private set; } = link;

    /// <summary>The current path of the link, or null if its two ends touch.</summary>
    public BoardPath? Path
    {
        get
        {
            if (PathGeneratorResult?.FullPath is not { } path)
            {
                return null;
            }

            var (start, end) = (path.GetPointAtLength(0), path.GetPointAtLength(path.Length));
            return new BoardPath(Link, path.ToString(), start.X, start.Y, end.X, end.Y);
        }
    }

    public void Update(BoardLink link)
    {
        if (link != Link)
        {
            Link = link;
            Refresh();
        }
    }
}
