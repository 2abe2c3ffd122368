using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Views.Nodes;

/// <summary>Builds the actions for the node toolbar. Unavailable actions are disabled with a reason.</summary>
public static class NodeToolbarActions
{
    public static TimeSpan LinkDelay { get; } = TimeSpan.FromMilliseconds(100);

    public static ImmutableArray<NodeActionOption> ForNode(NodeView node, ViewContext context) =>
        [.. ForNode(node, context.Snapshot).Select(option => option with
        {
            DisabledReason = GetRestriction(option.Action, context)
                ?? (option.Action is PartitionAction ? DescribeDeparture(node, context) : null)
                ?? option.DisabledReason,
        })];

    /// <summary>Returns the actions without regard to the user's permissions.</summary>
    public static ImmutableArray<NodeActionOption> ForNode(NodeView node, ClusterSnapshot snapshot) =>
    [
        .. FaultActionFactory.ForNode(node).Where(choice => choice.Action is not CrashAction { Loss: CrashLoss.Disk }),
        new NodeActionOption(
            NodeToolText.Isolate, TextTemplate.Format(NodeToolText.IsolateHint, node.Id),
            FaultActionFactory.CreatePartition(snapshot, ImmutableHashSet.Create(node.Id)),
            snapshot.Nodes.Count < 2 ? NodeToolText.NoOtherNodes : IsIsolated(node.Id, snapshot)
                ? TextTemplate.Format(NodeToolText.IsIsolated, node.Id)
                : null),
        new NodeActionOption(
            NodeToolText.Heal, NodeToolText.HealHint, new HealAction(GetLastFaultId(snapshot) ?? string.Empty),
            snapshot.Faults.IsEmpty ? FaultText.NoActiveFaults : null),
    ];

    /// <summary>Returns why the user may not apply an action to the run, or null if the user may.</summary>
    public static string? GetRestriction(ScenarioAction action, ViewContext context) =>
        (action is CrashAction or RestartAction or PauseAction or ResumeAction
            ? context.ProcessControlDisabledReason
            : null) ?? context.FaultsDisabledReason;

    public static ImmutableArray<NodeActionOption> ForLink(NodeView node, NodeId? other, ViewContext context)
    {
        var target = other ?? node.Id;
        var reason = context.FaultsDisabledReason ?? DescribeDeparture(node, context)
            ?? (other is null ? NodeToolText.NoOtherNodes : null);
        var cut = context.Snapshot.IsCut(node.Id, target) ? TextTemplate.Format(NodeToolText.IsCut, target, node.Id) : null;
        return
        [
            new(NodeToolText.Cut, TextTemplate.Format(NodeToolText.CutHint, target, node.Id), new CutAction(FaultActionFactory.CreateUniqueName(context.Snapshot, "cut"), node.Id, [target]),
                reason ?? cut),
            new(
                TextTemplate.Format(NodeToolText.Slow, LinkDelay.TotalMilliseconds), TextTemplate.Format(NodeToolText.SlowHint, node.Id, target),
                new LinkAction(FaultActionFactory.CreateUniqueName(context.Snapshot, "link"), node.Id, target, Latency.Constant(LinkDelay), 0, 0), reason),
        ];
    }

    /// <summary>Returns why a departed node takes no requests or network faults, or null for any other node.</summary>
    internal static string? DescribeDeparture(NodeView node, ViewContext context) =>
        DepartedNodes.Contains(node.Id, context.Session.PlacementAt(context.Cursor))
            ? TextTemplate.Format(FaultText.HasDeparted, node.Id)
            : null;

    private static bool IsIsolated(NodeId node, ClusterSnapshot snapshot) =>
        snapshot.Nodes.Keys.Where(other => other != node).All(other => snapshot.IsCut(node, other) && snapshot.IsCut(other, node));

    private static string? GetLastFaultId(ClusterSnapshot snapshot) =>
        snapshot.Faults.Values.OrderBy(fault => fault.Since).LastOrDefault()?.Id;
}
