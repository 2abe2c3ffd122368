namespace DynamoKv.Web.UI.Shared;

/// <summary>Provides the label, icon and CSS class for a node's status, such as up, down or paused.</summary>
public static class NodeConditionFormatter
{
    public static string GetLabel(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => RunPageText.ConditionUp,
        NodeCondition.Paused => RunPageText.ConditionPaused,
        NodeCondition.Down => RunPageText.ConditionDown,
        NodeCondition.Silent => RunPageText.ConditionUnreachable,
        _ => RunPageText.ConditionUnknown,
    };

    public static string GetLabel(NodeView node) => IsStarting(node) ? ControlText.Starting : IsAwaitingFirstStatus(node) ? ControlText.Polling : GetLabel(node.Condition);

    public static string GetIcon(NodeView node) => IsStarting(node) ? "○" : IsAwaitingFirstStatus(node) ? "…" : GetIcon(node.Condition);

    public static string GetCssClass(NodeView node) => IsStarting(node) ? "is-up" : GetCssClass(node.Condition);

    /// <summary>Returns true for a simulated node that has not yet logged its first startup.</summary>
    public static bool IsStarting(NodeView node) =>
        node is { Condition: NodeCondition.Unknown, IsTraced: true, Told: null };

    /// <summary>True for a newly discovered member of a real cluster that has not reported its status.</summary>
    public static bool IsAwaitingFirstStatus(NodeView node) =>
        node is { Condition: NodeCondition.Unknown, IsTraced: false, Told: null };

    /// <summary>Returns the icon for a condition, using characters available in every system font.</summary>
    public static string GetIcon(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => "●",
        NodeCondition.Paused => "‖",
        NodeCondition.Down => "✕",
        NodeCondition.Silent => "…",
        _ => "?",
    };

    public static string GetCssClass(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => "is-up",
        NodeCondition.Paused => "is-paused",
        NodeCondition.Down => "is-down",
        NodeCondition.Silent => "is-silent",
        _ => "is-unknown",
    };

    /// <summary>Formats zero as "0 keys" so that table columns always show a number.</summary>
    public static string FormatKeyCount(long count) => count == 1 ? RunPageText.OneKey : TextTemplate.Format(RunPageText.ManyKeys, count);

    /// <summary>Formats a node's key count. For a real node, the count excludes tombstones.</summary>
    public static string FormatKeyCount(NodeView node) =>
        node.AreCountsKnown ? FormatKeyCount(node.KeyCount - (node.Told?.Tombstones ?? 0)) : RunPageText.KeysUnknown;

    /// <summary>Formats a node's value, or returns "unknown" if the node has never responded.</summary>
    public static string FormatIfKnown(NodeView node, object value) =>
        node.AreCountsKnown ? TextTemplate.Format("{0:N0}", value) : RunPageText.ConditionUnknown;
}
