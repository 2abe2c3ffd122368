using Blazor.Diagrams;
using Blazor.Diagrams.Core.Models;
using Blazor.Diagrams.Core.PathGenerators;
using Blazor.Diagrams.Options;

namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>Holds a board's items and links, matching updates by ID so that only changes are rendered.</summary>
internal sealed class BoardModel
{
    private readonly Dictionary<string, BoardNode> _nodes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, BoardGroup> _groups = new(StringComparer.Ordinal);
    private readonly Dictionary<string, BoardLinkModel> _links = new(StringComparer.Ordinal);
    private string? _draggedId;

    public BoardModel()
    {
        Diagram.RegisterComponent<BoardNode, BoardItemWidget>();
        Diagram.RegisterComponent<BoardGroup, BoardGroupWidget>();
        Diagram.RegisterComponent<BoardLinkModel, BoardLinkWidget>();
    }

    /// <summary>The underlying diagram. Default behaviors are off because the browser handles pointer input.</summary>
    public BlazorDiagram Diagram { get; } =
        new(new BlazorDiagramOptions { Links = { DefaultPathGenerator = new StraightPathGenerator() } }, registerDefaultBehaviors: false);

    /// <summary>The items beneath the links, in rendering order.</summary>
    public IReadOnlyList<BoardGroup> Groups { get; private set; } = [];

    /// <summary>The items above the links, in rendering order.</summary>
    public IReadOnlyList<BoardNode> ForegroundNodes { get; private set; } = [];

    public IReadOnlyList<BoardLinkModel> Links { get; private set; } = [];

    public void SetContents(IReadOnlyList<BoardItem> items, IReadOnlyList<BoardLink> links) => Diagram.Batch(() =>
    {
        var ids = items.Select(item => item.Id).ToArray();
        Remove(_nodes, [.. _nodes.Keys.Except(ids)], node => Diagram.Nodes.Remove(node));
        Remove(_groups, [.. _groups.Keys.Except(ids)], group => Diagram.Groups.Remove(group));
        Remove(_links, [.. _links.Keys.Except(links.Select(link => link.Id))], wire => Diagram.Links.Remove(wire));
        Groups = [.. items.Where(item => item.IsGroup).Select(AddOrUpdateGroup)];
        ForegroundNodes = [.. items.Where(item => !item.IsGroup).Select(AddOrUpdate)];
        Links = [.. links.Select(AddOrUpdate)];
    });

    public void Drag(string id, double x, double y)
    {
        if (_nodes.GetValueOrDefault(id) is { Locked: false } node)
        {
            _draggedId = id;
            node.SetPosition(x, y);
        }
    }

    /// <summary>Drops a dragged item. Returns false if the item was removed or is no longer movable.</summary>
    public bool TryDrop(string id, double x, double y)
    {
        Drag(id, x, y);
        _draggedId = null;
        return _nodes.GetValueOrDefault(id) is { Locked: false };
    }

    private static void Remove<T>(Dictionary<string, T> models, string[] removedIds, Action<T> remove)
    {
        foreach (var id in removedIds)
        {
            remove(models[id]);
            models.Remove(id);
        }
    }

    private NodeModel GetEnd(string id) => _groups.TryGetValue(id, out var group) ? group : _nodes[id];

    private BoardGroup AddOrUpdateGroup(BoardItem item)
    {
        if (_groups.TryGetValue(item.Id, out var group))
        {
            group.Update(item);
        }
        else
        {
            _groups.Add(item.Id, group = new BoardGroup(item));
            Diagram.Groups.Add(group);
        }

        return group;
    }

    private BoardNode AddOrUpdate(BoardItem item)
    {
        if (_nodes.TryGetValue(item.Id, out var node))
        {
            node.Update(item, isDragged: item.Id == _draggedId);
        }
        else
        {
            _nodes.Add(item.Id, node = new BoardNode(item));
            Diagram.Nodes.Add(node);
        }

        return node;
    }

    private BoardLinkModel AddOrUpdate(BoardLink link)
    {
        if (_links.TryGetValue(link.Id, out var wire) && wire.Diagram is not null)
        {
            wire.Update(link);
        }
        else
        {
            _links[link.Id] = wire = new BoardLinkModel(link, GetEnd(link.SourceId), GetEnd(link.TargetId));
            Diagram.Links.Add(wire);
        }

        return wire;
    }
}
