namespace DynamoKv.Web.Components.Ring;

/// <summary>How a node's condition is shown: an icon, a word and a class for its pattern.</summary>
public static class ConditionText
{
    /// <summary>The word.</summary>
    public static string Word(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => PlayText.ConditionUp,
        NodeCondition.Paused => PlayText.ConditionPaused,
        NodeCondition.Down => PlayText.ConditionDown,
        NodeCondition.Silent => PlayText.ConditionSilent,
        _ => PlayText.ConditionUnknown,
    };

    /// <summary>The word for a node.</summary>
    public static string Word(NodeView node) => IsStarting(node) ? RingText.Starting : IsAsked(node) ? RingText.Asking : Word(node.Condition);

    /// <summary>The icon for a node.</summary>
    public static string Icon(NodeView node) => IsStarting(node) ? "○" : IsAsked(node) ? "…" : Icon(node.Condition);

    /// <summary>The style sheet's class for a node.</summary>
    public static string Class(NodeView node) => IsStarting(node) ? "is-up" : Class(node.Condition);

    /// <summary>Whether a run has just begun: all nodes of a simulation start with it, and say so some milliseconds later.</summary>
    public static bool IsStarting(NodeView node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return node is { Condition: NodeCondition.Unknown, IsTraced: true, Told: null };
    }

    /// <summary>Whether it is a member of a real cluster that was found just now: it is being asked how it stands.</summary>
    public static bool IsAsked(NodeView node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return node is { Condition: NodeCondition.Unknown, IsTraced: false, Told: null };
    }

    /// <summary>The icon, as a character that every system font has.</summary>
    public static string Icon(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => "●",
        NodeCondition.Paused => "‖",
        NodeCondition.Down => "✕",
        NodeCondition.Silent => "…",
        _ => "?",
    };

    /// <summary>The style sheet's class.</summary>
    public static string Class(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => "is-up",
        NodeCondition.Paused => "is-paused",
        NodeCondition.Down => "is-down",
        NodeCondition.Silent => "is-silent",
        _ => "is-unknown",
    };

    /// <summary>"no keys" is "0 keys" here: a table column wants the number.</summary>
    public static string Keys(long count) => count == 1 ? PlayText.OneKey : TextTemplate.Fill(PlayText.ManyKeys, count);

    /// <summary>The keys of a node; of a real member without the deleted ones, as its own status counts them.</summary>
    public static string Keys(NodeView node)
    {
        ArgumentNullException.ThrowIfNull(node);
        return node.AreCountsKnown ? Keys(node.KeyCount - (node.Told?.Tombstones ?? 0)) : PlayText.KeysUnknown;
    }

    /// <summary>A number or a list of a node, or "unknown" where the node has never answered.</summary>
    public static string IfKnown(NodeView node, object fact)
    {
        ArgumentNullException.ThrowIfNull(node);
        return node.AreCountsKnown ? TextTemplate.Fill("{0:N0}", fact) : PlayText.ConditionUnknown;
    }
}
