// The rows of the State view's name-value tables.
namespace DynamoKv.Web.UI.Views.State;

/// <summary>A name and value that describe part of a node's state, listed under a group heading.</summary>
public readonly record struct NodeStateRow(string Group, string Name, string Value);

/// <summary>A node state row and whether the current event changed the row.</summary>
public readonly record struct DiffedStateRow(NodeStateRow Row, bool IsChanged)
{
    /// <summary>Marks the rows that are new or different since the previous event.</summary>
    public static IReadOnlyList<DiffedStateRow> MarkChanges(IReadOnlyList<NodeStateRow> current, IReadOnlyList<NodeStateRow> previous)
    {
        var known = previous.ToHashSet();
        return [.. current.Select(line => new DiffedStateRow(line, !known.Contains(line)))];
    }
}
