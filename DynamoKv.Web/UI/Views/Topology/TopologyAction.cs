using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A network action offered in the topology view. An unavailable action is shown as disabled.</summary>
/// <param name="DisabledReason">The reason that the action is unavailable, or null if it is available.</param>
/// <param name="Actions">The scenario actions to apply, in order.</param>
public sealed record TopologyAction(string Name, string Tooltip, string? DisabledReason, ImmutableArray<ScenarioAction> Actions)
{
    public static ImmutableArray<TopologyAction> ForLink(TopologyLink link, ClusterSnapshot snapshot, bool isLive)
    {
        var (one, other) = (link.First, link.Second);
        var faults = snapshot.Faults.Values.Where(fault => AffectsLink(fault, one, other)).ToArray();
        var delay = Latency.Constant(NodeToolbarActions.LinkDelay);
        return
        [
            new(
                TopologyText.CutButton, TextTemplate.Format(TopologyText.CutHint, one, other), link.State == TopologyLinkState.Cut ? TopologyText.IsCut : null,
                [new PartitionAction(FaultActionFactory.CreateUniqueName(snapshot, "cut"), [[one], [other]])]),
            new(
                TextTemplate.Format(TopologyText.SlowButton, NodeToolbarActions.LinkDelay.TotalMilliseconds), TextTemplate.Format(TopologyText.SlowHint, one, other),
                isLive ? TopologyText.SlowLive : link.State == TopologyLinkState.Cut ? TopologyText.SlowCut : link.State == TopologyLinkState.Slow ? TopologyText.IsSlow : null,
                [
                    new LinkAction(FaultActionFactory.CreateUniqueName(snapshot, "slow"), one, other, delay, 0, 0),
                    new LinkAction(FaultActionFactory.CreateUniqueName(snapshot, "slow-back"), other, one, delay, 0, 0),
                ]),
            new(
                TopologyText.HealButton,
                faults.Length == 0 ? TopologyText.HealHint : TextTemplate.Format(TopologyText.HealsFaults, string.Join("; ", faults.Select(fault => fault.Description))),
                faults.Length == 0 ? TopologyText.NoFaults : null, [.. faults.Select(fault => new HealAction(fault.Id))]),
        ];
    }

    /// <summary>Creates the action that connects a node only to the nodes of another side.</summary>
    /// <param name="target">The index of the new side. The index after the last side starts another side.</param>
    public static TopologyAction CreateMoveAction(
        NodeId node, ImmutableArray<ImmutableArray<NodeId>> sides, int target, ClusterSnapshot snapshot)
    {
        ImmutableArray<ImmutableArray<NodeId>> moved =
        [
            .. sides.Add([]).Select((side, index) => index == target ? side.Add(node).Sort() : side.Remove(node))
                .Where(side => !side.IsEmpty),
        ];
        var (name, hint) = sides.Length > 1
            ? (TopologyText.MoveTo, TopologyText.MoveToHint)
            : (TopologyText.MoveAcross, TopologyText.MoveAcrossHint);

        // A node that has left is on no side, but it must not connect the sides while it runs.
        var groups = moved.SetItem(0, moved[0].AddRange(snapshot.Nodes.Keys.Except(moved.SelectMany(side => side))));
        ScenarioAction[] partition = moved.Length < 2 ? []
            : [new PartitionAction(FaultActionFactory.CreateUniqueName(snapshot, "partition"), groups)];

        // The new partition replaces the faults that formed the sides. It comes first, so no message slips through.
        ScenarioAction[] heals = sides.Length > 1 ? HealCuts(snapshot) : [];
        return new(
            TextTemplate.Format(name, target + 1), TextTemplate.Format(hint, node, target + 1),
            sides.Sum(side => side.Length) < 2 ? NodeToolText.NoOtherNodes : null, [.. partition, .. heals]);
    }

    /// <summary>Creates the action that heals every fault that blocks messages.</summary>
    public static TopologyAction CreateHealAction(ClusterSnapshot snapshot) =>
        new(TopologyText.HealButton, TopologyText.HealPartition, null, [.. HealCuts(snapshot)]);

    private static ScenarioAction[] HealCuts(ClusterSnapshot snapshot) =>
        [.. snapshot.Faults.Values.Where(fault => !fault.Barriers.IsEmpty).Select(fault => new HealAction(fault.Id))];

    private static bool AffectsLink(FaultView fault, NodeId one, NodeId other) =>
        fault.Barriers.Any(barrier => barrier.IsBetween(one, other) || barrier.IsBetween(other, one))
        || (fault.Link is { } link && (link.IsBetween(one, other) || link.IsBetween(other, one)));
}
