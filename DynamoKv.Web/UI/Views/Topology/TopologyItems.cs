// The items and lines of the topology diagram, apart from its nodes.
using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A side of a partition, a rack, or all nodes of a large cluster.</summary>
internal sealed record TopologyGroup(int Index, Bounds Box, string Title, string CssClass)
    : BoardItem(FormatId(Index), Box.X, Box.Y, Box.Width, Box.Height)
{
    public override bool IsGroup => true;

    public int NodeCount { get; init; }

    public int DownCount { get; init; }

    /// <summary>The dots whose roles and values are listed below the group's nodes.</summary>
    public ImmutableArray<TopologyNode> Holders { get; init; } = [];

    public SideVerdict? Verdict { get; init; }

    /// <summary>Returns an ID that no node can have, because a node's name has no spaces.</summary>
    public static string FormatId(int index) => $"group {index}";
}

/// <summary>What a side can do, in a long and a short wording.</summary>
internal sealed record SideVerdict(string Text, string BriefText, string Ink)
{
    /// <summary>What must happen before the side can serve requests, or null. It has a row of its own.</summary>
    public string? Condition { get; init; }

    public int RowCount => Condition is null ? 1 : 2;
}

/// <summary>The area onto which the user drags a node to start a partition.</summary>
internal sealed record TopologyDropZone(Bounds Box) : BoardItem("drop zone", Box.X, Box.Y, Box.Width, Box.Height)
{
    public override bool IsGroup => true;
}

/// <summary>The label of a line.</summary>
/// <param name="Anchor">The point of the line that the label refers to.</param>
internal sealed record TopologyLabel(string WireId, Bounds Box, Point Anchor, string Text, string Ink)
    : BoardItem($"label {WireId}", Box.X, Box.Y, Box.Width, Box.Height);

/// <summary>The button that heals a partition.</summary>
internal sealed record TopologyHealButton(Bounds Box) : BoardItem("heal button", Box.X, Box.Y, Box.Width, Box.Height);

/// <summary>A line between two nodes or two groups.</summary>
internal sealed record TopologyWire(string Id, string SourceId, string TargetId, string Description, string CssClass)
    : BoardLink(Id, SourceId, TargetId)
{
    /// <summary>The state of a link between nodes. Null for a line between groups, which cannot be selected.</summary>
    public TopologyLinkState? State { get; init; }

    /// <summary>The route of a link between sides, or null for a straight line between the two ends.</summary>
    public WireRoute? Route { get; init; }

    public LinkCaption? Caption { get; init; }

    public bool IsSelected { get; init; }
}
