using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>A node in the ring diagram.</summary>
/// <param name="Share">The fraction of the ring for which the node is the first replica.</param>
/// <param name="PreferenceRank">The 1-based rank in the selected key's preference list, or null.</param>
public sealed record NodeMark(NodeView View, NodeStyle Style, int TokenCount, double Share, int? PreferenceRank)
{
    public RingMemberStatus MemberStatus { get; init; }

    /// <summary>True if the node's share differs from the mean by more than 15% (Dynamo paper, section 6).</summary>
    public bool IsOutOfBalance { get; init; }

    /// <summary>The node's share after the pending membership change, or null if no change is pending.</summary>
    public double? NextShare { get; init; }

    /// <summary>The node's versions and hints for the selected key. Empty if no key is selected.</summary>
    public ImmutableArray<StoredValueLabel> ValueLabels { get; init; } = [];

    /// <summary>The hints that the node holds, grouped by intended replica.</summary>
    public ImmutableArray<HintBacklog> Hints { get; init; } = [.. View.KeptHints];

    /// <summary>The nodes whose messages cannot reach this node because of a partition or a cut link.</summary>
    public ImmutableArray<NodeId> BlockedSenders { get; init; } = [];

    /// <summary>Notes on the node's card, such as "suspected by 1 of 4".</summary>
    public ImmutableArray<string> TagLines { get; init; } = [];

    /// <summary>The faults that leave the node running, such as "slow" or "clock -10 s".</summary>
    public ImmutableArray<string> Faults { get; init; } = [];

    public string? Rack { get; init; }

    /// <summary>The rack's name as a label, such as "rack east" or "rack-1". Null if the node has no rack.</summary>
    public string? RackLabel => Rack is null || Rack.StartsWith("rack", StringComparison.OrdinalIgnoreCase)
        ? Rack
        : TextTemplate.Format(RingText.InRack, Rack);

    /// <summary>The node's rack and faults, each after a comma.</summary>
    public string RackAndFaultsSuffix =>
        (Rack is null ? "" : ", " + RackLabel) + string.Concat(Faults.Select(fault => ", " + fault));

    public ReplicaFreshness Freshness { get; init; }

    /// <summary>True if the node has left the ring. Stopping such a node is not a failure.</summary>
    public bool HasDeparted { get; init; }

    /// <summary>True if the node is a replica of the selected key, or holds a version of it.</summary>
    public bool IsInvolved => PreferenceRank is not null || !ValueLabels.IsEmpty;

    /// <summary>True if the node has not reported yet, which does not mean that it is down.</summary>
    public bool IsUnasked => NodeConditionFormatter.IsAwaitingFirstStatus(View);

    public bool IsAbsent =>
        View.Condition != NodeCondition.Up && !NodeConditionFormatter.IsStarting(View) && !IsUnasked && !HasDeparted;

    public string ConditionLabel => HasDeparted && (View.Condition is NodeCondition.Down or NodeCondition.Silent)
        ? RingText.ConditionStopped
        : NodeConditionFormatter.GetLabel(View);

    /// <summary>The node's standing in the ring, after a comma. Empty for a regular member.</summary>
    public string StandingSuffix =>
        (RingMemberStatuses.Format(MemberStatus) is { } standing ? ", " + standing : "")
        + (HasDeparted ? ", " + RingText.Departed : "");

    public string ValueSummary => SiblingListFormatter.FormatStored(ValueLabels)
        + (Freshness == ReplicaFreshness.MissingSibling ? "; " + RingText.CardMissingSibling : "");

    public string HintSummary =>
        TextTemplate.FormatList(
            Hints.Select(hints => TextTemplate.Format(RingText.HintsFor, hints.Count, hints.Target)));

    public string Description => string.Concat(
        TextTemplate.Format(
            RunPageText.NodeLabel, View.Id, ConditionLabel, NodeConditionFormatter.FormatKeyCount(View)),
        StandingSuffix,
        RackAndFaultsSuffix,
        Hints.IsEmpty ? "" : ", " + HintSummary,
        ValueLabels.IsEmpty ? "" : ". " + TextTemplate.Format(RingText.Holds, ValueSummary),
        TagLines.IsEmpty ? "" : ". " + TextTemplate.Format(RingText.TagsLabel, View.Id, string.Join(' ', TagLines)));
}
